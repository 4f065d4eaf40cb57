import { describe, expect, it } from 'vitest'
import { type Desired, type EtcdFlag, RETAINED_INPUTS } from '../../../src/cluster/desired.js'
import type { V2Keys } from '../../../src/cluster/keys/v2-keys.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planRestore, preflightFindings } from '../../../src/plan/restore/restore.js'
import { fillUnsetInputs } from '../../../src/plan/unset-inputs/retained-inputs.js'
import { findingsOf, readyOf } from '../acts.js'
import { running } from '../change/fixtures.js'
import { expectWording, finding, mentioning } from '../findings.js'
import { interrupted, proven, situation, snapshot } from '../restore/fixtures.js'
import * as w from '../fixtures.js'

const RUNS = '3.5.30'
const TALLY = { keys: 3, names: ['/flag', '/service'], moreNames: 0 }
const KEYS = '3 keys of the v2 API (/flag, /service)'
const LISTED: V2Keys = { enabledOn: w.names, listed: TALLY }
const EMPTY: V2Keys = { enabledOn: w.names, listed: { keys: 0, names: ['/service'], moreNames: 0 } }
const DENIED: V2Keys = { enabledOn: w.names, error: 'Insufficient credentials' }
const OFF: V2Keys = { enabledOn: [], stored: TALLY }
const IN_DATABASE: V2Keys = { ...LISTED, areInDatabase: true }
const v2Flag = (value: string): EtcdFlag => ({ name: 'enable-v2', value })

const asking = (args: readonly EtcdFlag[], more: Partial<Desired> = {}): Desired => ({
  ...w.desired,
  release: { ...w.desired.release, version: RUNS },
  etcd: { ...w.desired.etcd, args },
  ...more,
})

/** A healthy cluster of this action that serves the v2 API. */
const serving = (v2Keys: V2Keys): Observed => {
  const { hosts, cluster } = running(RUNS, RUNS, RUNS)
  const statuses = cluster!.statuses!.map((status) => ({ ...status, raft: { term: '2', index: '9' } }))
  const withApi = hosts.map((host, index) => {
    const text = wantedUnit(asking([v2Flag('true')]), w.members[index]!)
    const process = { ...host.process!, argv: parseExecStart(text)! }
    return { ...host, process, service: { ...host.service, unit: w.publicFile(text) } }
  })
  return w.observedState(withApi, { cluster: { ...cluster!, statuses }, v2Keys })
}
const planOf = (desired: Desired, observed: Observed) => makePlan(desired, observed, { now: w.now })
const aboutV2 = (sentences: readonly string[] = []) =>
  sentences.filter((one) => one.includes('keys of the v2'))

describe('the warning that a snapshot omits v2 keys', () => {
  const always = { snapshot: { ...w.desired.snapshot, when: 'always' } } as const
  const plans = (v2Keys: V2Keys) =>
    [
      asking([], { operation: 'backup' }),
      asking([v2Flag('true'), { name: 'snapshot-count', value: '5000' }], always),
    ].map((desired) => aboutV2(readyOf(planOf(desired, serving(v2Keys))).warnings))

  it.each<[string, V2Keys, readonly string[]]>([
    ['keys that could be listed', LISTED, [KEYS, '/v2/keys/']],
    ['a large v2 store', { ...LISTED, listed: { ...TALLY, moreNames: 90 } }, ['/service and 90 more']],
    ['keys that need a login', DENIED, ['could not be listed', 'Insufficient credentials']],
    ['a store whose v2 API is disabled', OFF, [KEYS, '--enable-v2=true']],
  ])('describes %s', (_, v2Keys, facts) => {
    expect(plans(v2Keys)).toEqual([[mentioning(...facts)], [mentioning(...facts)]])
  })

  it('is omitted if the v2 store is empty or is kept in the database', () => {
    expect([EMPTY, IN_DATABASE].flatMap(plans).flat()).toEqual([])
  })
})

describe('a restore that drops v2 keys', () => {
  const { cluster } = serving(LISTED)
  const evaluate = (v2Keys: V2Keys, base = situation(), isUp = true) => {
    const seen = { ...base, observed: { ...base.observed, v2Keys, cluster: isUp ? cluster : undefined } }
    return {
      findings: preflightFindings(seen, snapshot, w.now).filter(({ kind }) => kind === 'v2-keys-dropped'),
      warnings: aboutV2(readyOf(planRestore(seen, proven, w.now)).warnings),
    }
  }

  it('is refused for keys that were listed or may exist behind a login', async () => {
    const findings = [LISTED, DENIED].flatMap((v2Keys) => evaluate(v2Keys).findings)
    expect(findings).toHaveLength(2)
    await expectWording('v2-restore', findings)
  })

  it.each<[string, Parameters<typeof evaluate>, string]>([
    ['with allow-v2-loss', [LISTED, situation({ desired: { allowV2Loss: true } })], KEYS],
    ['after an interruption', [LISTED, interrupted(['begun'], { all: w.runningHost })], KEYS],
    ['for a cluster that is down', [{ enabledOn: w.names }, situation(), false], 'could not be listed'],
    ['for a cluster without a quorum', [DENIED, situation(), false], 'could not be listed'],
    ['for a cluster whose v2 API is disabled', [OFF], KEYS],
  ])('only warns %s', (_, given, fact) => {
    expect(evaluate(...given)).toEqual({ findings: [], warnings: [mentioning(fact, 'member.removed-')] })
  })

  it.each([EMPTY, IN_DATABASE])('causes no refusal or warning if no key is lost', (v2Keys) => {
    expect(evaluate(v2Keys)).toEqual({ findings: [], warnings: [] })
  })
})

describe('a deploy that disables the v2 API', () => {
  const refused = (fact: string) => [finding('v2-switched-off', w.names.join(', '), fact)]

  it.each<[string, readonly EtcdFlag[], V2Keys, string]>([
    ['by a flag', [v2Flag('false')], LISTED, KEYS],
    ['by omitting the flag', [], LISTED, KEYS],
    ['while its keys are in the database', [], IN_DATABASE, KEYS],
    ['while its keys cannot be listed', [], DENIED, 'Insufficient credentials'],
  ])('%s needs allow-v2-loss', (_, args, v2Keys, fact) => {
    expect(findingsOf(planOf(asking(args), serving(v2Keys)))).toEqual(refused(fact))
    const allowed = readyOf(planOf(asking(args, { allowV2Loss: true }), serving(v2Keys)))
    expect(allowed.clientEffects).toEqual([mentioning(...w.names, fact)])
  })

  it('has the expected wording for its refusal', () =>
    expectWording('v2-deploy', findingsOf(planOf(asking([]), serving(LISTED)))))

  it('needs no allow-v2-loss if there are no v2 keys', () => {
    expect(readyOf(planOf(asking([]), serving(EMPTY))).clientEffects).toBeUndefined()
  })

  it('is refused from the start if a later step disables it', () => {
    const observed = serving(LISTED)
    const [first, second, third] = w.members
    const roll = { ...w.desired.roll, allowDowntime: true }
    const two = asking([], { members: [first!, second!], leaving: [third!], roll })
    expect(planOf(two, observed)).toMatchObject({
      summary: mentioning('step 2'),
      findings: [{ kind: 'v2-switched-off' }],
    })
  })

  it('by layout: own needs allow-v2-loss, unless the flag is inherited', () => {
    const observed = serving(LISTED)
    const hosts = observed.hosts.map((host, index): HostObserved => {
      const { name, clientUrl, peerUrl } = w.members[index]!
      const urls = `--listen-client-urls https://127.0.0.1:2379,${clientUrl} --advertise-client-urls ${clientUrl} --listen-peer-urls ${peerUrl}`
      const unitText = `[Service]\nExecStart=/usr/bin/etcd --name ${name} --data-dir /var/lib/etcd ${urls} --enable-v2\n`
      return {
        ...host,
        service: { ...host.service, unit: w.publicFile(unitText) },
        process: { ...host.process!, argv: parseExecStart(unitText)! },
        destination: w.bareHost(w.members[index]!),
        adopted: {
          layout: { ...w.desired.layout, binDir: '/usr/bin', caDir: '/tls' },
          units: [{ path: '/etc/systemd/system/etcd.service', unitText }],
          program: { path: '/usr/bin/etcd', version: RUNS },
          override: {},
          peerCaPem: w.testCa.certPem,
        },
      }
    })
    const theirs = { ...observed, hosts }
    const plan = (args: readonly EtcdFlag[]) =>
      planOf(
        fillUnsetInputs(asking(args, { migrateLayout: true, unsetInputs: RETAINED_INPUTS }), theirs),
        theirs,
      )
    expect(findingsOf(plan([v2Flag('false')]))).toEqual(refused(KEYS))
    expect(findingsOf(plan([]))).toEqual([])
  })
})
