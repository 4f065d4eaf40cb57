/** If changing an input changes what a run writes to a host, it changes the plan digest. */
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import type { Observed } from '../../src/cluster/observed.js'
import { INPUT_NAMES, type InputName } from '../../src/inputs/table.js'
import { planRun } from '../../src/plan/make-plan.js'
import { planRestore, withRestoreTarget } from '../../src/plan/restore/restore.js'
import { digestOrigin } from '../../src/plan/steps/digest-origin.js'
import { planDigest } from '../../src/plan/steps/digest.js'
import { fillUnsetInputs } from '../../src/plan/unset-inputs/retained-inputs.js'
import { deploy, problemsIn, readWith, type Texts } from '../inputs/setting.js'
import { issueForMembers } from '../pki/issue-for-members.js'
import { authorityOf } from '../pki/members.js'
import { makeCa } from '../pki/openssl.js'
import { type Made, situation } from '../plan/adopted/plain-cluster.js'
import { changed, cluster, running } from '../plan/change/fixtures.js'
import { observeWith } from '../plan/members/interrupted.js'
import { rows, observedCluster } from '../plan/members/fixtures.js'
import { lost, waits, withoutQuorum } from '../plan/recovery/fixtures.js'
import * as restore from '../plan/restore/fixtures.js'
import { writesOfRun } from '../plan/steps/writes.js'
import * as w from '../plan/fixtures.js'

const page = readFileSync(new URL('../../docs/develop/digest-inputs.md', import.meta.url), 'utf8')
const EXCLUDED = [...page.matchAll(/^\| (`[^|]+)\|/gm)].flatMap(([, cell]) => cell!.match(/[\w-]+/g)!)

const CAS = [w.testCa, w.otherCa, makeCa({ key: 'P-256', subject: '/CN=third' })]

/** Values to try for each input that the digest covers. */
const VALUES: Partial<Record<InputName, readonly string[]>> = {
  operation: ['backup'],
  hosts: ['10.0.0.1\n10.0.0.2\n10.0.0.3 peer=10.1.0.3', '10.0.0.1\n10.0.0.2\n10.0.0.3 listen=0.0.0.0'],
  prune: ['true'],
  'ca-cert': CAS.slice(1).map(({ certPem }) => certPem),
  'ca-rotation': ['finish'],
  'stop-after': ['1', 'all-but-one'],
  users: ['{"app":{"read":["/a/"]}}', '{"app":{"read":["/b/"]}}'],
  authentication: ['true'],
  'certificate-mode': ['shared'],
  'certificate-subject': ['CN=root', 'O=other,CN=etcd'],
  'certificate-sans': ['a.example', 'b.example'],
  'certificate-key': ['rsa-2048', 'ecdsa-p384'],
  'certificate-days': ['365'],
  'renew-before': ['90d'],
  version: ['3.6.15', '3.6.99'],
  'download-base-url': ['https://mirror.example'],
  'archive-sha256': ['a'.repeat(64), 'b'.repeat(64)],
  layout: ['own'],
  tls: ['both', 'only'],
  'bin-dir': ['/opt/etcd/bin'],
  'ca-dir': ['/etc/etcd/pki'],
  'data-dir': ['/data/etcd'],
  'wal-dir': ['/data/wal'],
  'move-data': ['true'],
  'service-name': ['etcd-main'],
  'service-user': ['keeper'],
  hardening: ['false'],
  'client-port': ['2479'],
  'peer-port': ['2480'],
  'cluster-token': ['other'],
  'local-http-listener': ['true'],
  'metrics-urls': ['http://{address}:9379'],
  'keep-proxy': ['true'],
  'etcd-args': ['--max-txn-ops=256', '--max-txn-ops=512'],
  'systemd-settings': ['Nice=-5', 'Nice=-6'],
  'reboot-when': ['always'],
  snapshot: ['always', 'never'],
  'snapshot-dir': ['/srv/snapshots'],
  'snapshot-keep': ['1', '5'],
  'restore-leases': ['revoke'],
  'cancel-restore': ['true'],
  'defrag-threshold': ['1% 1MiB'],
  'recover-space': ['true'],
  'force-new-cluster': [w.names[0]!],
}

/** These select files or keys on hosts, which the plan lists. They are tested with their planners. */
const TESTED_ELSEWHERE = [
  'restore-from',
  'restore-keys',
  'restore-overwrite',
  'remove-data',
  'remove-old-data',
]

type Hosts = (asked: Desired) => readonly [Desired, Observed]

const own =
  (observed: Observed): Hosts =>
  (asked) => [fillUnsetInputs(asked, observed), observeWith(asked, observed)]
const adopted =
  (made: Made): Hosts =>
  (asked) =>
    situation(asked, made)

const serving = (more = {}): Observed => {
  const facts = { dbSize: 2 ** 26, dbSizeInUse: 2 ** 25, raft: { term: '2', index: '9' } }
  const statuses = cluster.statuses!.map((status) => ({ ...status, ...facts }))
  const boot = {
    isShuttingDown: false,
    missing: [],
    fleeting: [],
    services: [],
    route: { from: '10.0.0.99', to: '10.0.0.1' },
  }
  const boots = w.names.map((member) => ({
    member,
    bootId: member,
    ...boot,
    need: { answer: 'no', reason: '' } as const,
  }))
  return changed({}, { cluster: { ...cluster, statuses, ...more }, boots })
}

const expiring = await issueForMembers({
  authority: authorityOf(w.testCa, w.now),
  receivers: w.members,
  members: w.members,
  certificates: { ...w.desired.certificates, days: 60 },
  now: w.now,
})
const expiresSoon = w.files({ certificate: w.publicFile(expiring.get(w.names[0]!)!.certificatePem) })

const SCENARIOS: Record<string, readonly [Hosts, Texts?]> = {
  'a new cluster': [own(w.freshState), { version: '3.6.99' }],
  'a running cluster': [own(changed({ 0: expiresSoon }))],
  'a renewal': [own(changed({})), { 'certificate-sans': 'c.example' }],
  'an upgrade': [own(running('3.6.13', '3.6.13', '3.6.13')), { version: '3.6.14' }],
  'a CA rotation with an upgrade': [own(changed({})), { 'ca-cert': w.otherCa.certPem, version: '3.6.15' }],
  'a new member': [own(observedCluster(rows.slice(0, 2), w.bareHost))],
  'an unlisted member': [own(changed({})), { hosts: '10.0.0.1\n10.0.0.2', 'allow-even-members': 'true' }],
  'a data move': [own(changed({})), { 'data-dir': '/srv/etcd' }],
  'a lost quorum': [own(withoutQuorum(waits, lost, lost)), { confirm: cluster.clusterId }],
  'an interrupted restore': [
    own(changed({ 0: () => ({ restoring: true, unfinishedRestore: restore.record('begun') }) })),
  ],
  'an adopted cluster': [adopted({ clients: 'https', peers: 'https' }), { 'certificate-sans': 'c.example' }],
  'a switch to TLS': [adopted({ form: 'config file' }), { tls: 'both' }],
  'a backup': [own(serving()), { operation: 'backup' }],
  'a defragmentation': [own(serving()), { operation: 'defrag' }],
  'a full database': [
    own(serving({ alarms: [{ memberId: rows[0]!.id, alarm: 'NOSPACE' }] })),
    { operation: 'defrag' },
  ],
  'a reboot': [own(serving()), { operation: 'reboot' }],
  'a restore to blank hosts': [own(w.freshState), { operation: 'restore', 'restore-from': 'latest' }],
}

const planOf = (asked: Desired, observed: Observed) => {
  if (asked.restore === undefined) return planRun(asked, observed, { now: w.now })
  const seen = withRestoreTarget(
    { ...restore.situation(), desired: asked, restoreRequest: asked.restore, observed },
    { version: asked.release.version || '3.6.14', token: 'token' },
  )
  return { plan: planRestore(seen, restore.proven, w.now), target: seen.desired }
}

const REFUSED = { digest: '', origin: '', writes: '' }

const textsOf = (scenario: string, more: Texts): Texts => {
  const [, inputs] = SCENARIOS[scenario]!
  const base = {
    hosts: '10.0.0.1\n10.0.0.2\n10.0.0.3',
    'ca-cert': w.testCa.certPem,
    'allow-downtime': 'true',
  }
  const given = { ...deploy, ...base, ...inputs, ...more }
  return {
    ...given,
    'ca-key': CAS.find(({ certPem }) => certPem === given['ca-cert'])!.keyPem,
    ...more,
  }
}

const outcomeOf = (scenario: string, more: Texts) => {
  const [[hosts], texts] = [SCENARIOS[scenario]!, textsOf(scenario, more)]
  if (problemsIn(texts).length > 0) return REFUSED
  const { request, desired: given } = readWith(texts)
  const [asked, observed] = hosts(given)
  const { plan, target } = planOf(asked, observed)
  if (plan.kind === 'blocked') return REFUSED
  const writes = JSON.stringify(writesOfRun(plan, target, asked, observed), undefined, 1)
  const origin = JSON.stringify(digestOrigin(request, '1.0.0'))
  return { digest: planDigest(plan, target, { runDesired: asked, hosts: observed.hosts }), origin, writes }
}

const baselines = new Map<string, typeof REFUSED>()

/** Checks the property for all values of one input, and returns whether any of them changes the writes. */
const checkInput = (input: InputName, scenario: string, others: Texts = {}): boolean => {
  const key = JSON.stringify([scenario, others])
  if (!baselines.has(key)) baselines.set(key, outcomeOf(scenario, others))
  const outcomes = [
    baselines.get(key)!,
    ...VALUES[input]!.map((value) => outcomeOf(scenario, { ...others, [input]: value })),
  ]
  for (const { digest, origin, writes } of outcomes) {
    expect(writes, `${input} in ${scenario}`).toBe(outcomes.find((other) => other.digest === digest)!.writes)
    // Otherwise, a refusal would blame the cluster for a change of this input.
    const sameOrigin = outcomes.find((other) => other.origin === origin)!
    expect(digest, `digest-origin.ts must cover ${input}`).toBe(sameOrigin.digest)
  }
  return outcomes.some(({ writes }) => writes !== '' && writes !== outcomes[0]!.writes)
}

const COVERED = Object.keys(VALUES) as InputName[]

it('the plan digest covers every input, except those listed in docs/develop/digest-inputs.md', () =>
  expect([...COVERED, ...TESTED_ELSEWHERE, ...EXCLUDED].sort()).toEqual(INPUT_NAMES.toSorted()))

it.each(COVERED)('the plan digest changes if the input %s changes what a run writes', (input) =>
  expect(Object.keys(SCENARIOS).filter((scenario) => checkInput(input, scenario))).not.toEqual([]),
)

it.each(Object.keys(SCENARIOS))(
  'the plan digest of %s changes whenever a random combination of inputs changes what a run writes',
  async (scenario) => {
    const scenarios = Object.keys(SCENARIOS)
    // Each scenario gets other combinations.
    const seed = fc.readConfigureGlobal().seed! + scenarios.indexOf(scenario)
    const anyInput = fc.constantFrom(...COVERED)
    const anySetting = anyInput.chain((input) =>
      fc.tuple(fc.constant(input), fc.constantFrom(...VALUES[input]!)),
    )
    await fc.assert(
      fc.property(
        anyInput,
        fc.array(anySetting, { minLength: 1, maxLength: 3 }),
        (input, others) => void checkInput(input, scenario, Object.fromEntries(others)),
      ),
      { numRuns: Math.ceil(150 / scenarios.length), seed },
    )
  },
)

it.each(['a new cluster', 'a renewal', 'a CA rotation with an upgrade', 'a new member', 'a switch to TLS'])(
  'the plan digest of %s does not depend on credentials, timeouts or hooks',
  (scenario) => {
    const { digest, origin } = outcomeOf(scenario, {})
    const planning = {
      operation: 'plan',
      'ca-key': '',
      'ssh-user': 'reader',
      soak: '1s',
      'before-member': 'true',
      'ssh-port': '2222',
      'health-timeout': '5m',
      'allow-downgrade': 'true',
      'snapshot-verify': 'restore',
    }
    expect(digest).not.toBe('')
    expect(outcomeOf(scenario, planning)).toMatchObject({ digest, origin })
  },
)
