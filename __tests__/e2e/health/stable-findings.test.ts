/** Alerts are keyed by `kind` and `member`, so these must not change while a fault lasts. */
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect } from 'vitest'
import { shownLog } from '../support/shape.js'
import { delaySyncs, DISK_INJECTIONS } from './disk-injections.js'
import { type Injected, type Injections, onEachRelease, type Target } from './fault-suite.js'
import { DISK_FAULTS, type Fault, NETWORK_FAULTS, SERVICE_FAULTS } from './fault-table.js'
import type { Checked } from './modes.js'
import { NETWORK_INJECTIONS } from './network-injections.js'
import { followAdvice, printedCommand } from './printed-command.js'
import { SERVICE_INJECTIONS } from './service-injections.js'

const CHECKS = 10

/** A failing check mostly waits for timeouts, so the checks overlap. */
const START_EVERY_MS = 2000

interface Scenario extends Pick<Fault, 'title' | 'root'> {
  readonly inject: (target: Target) => Promise<Injected>
  /** Each check adds load, which would change a fault that slows down the whole cluster. */
  readonly isSequential?: true
  readonly inputs?: Readonly<Record<string, string>>
  /** Kinds that come and go on the leader, whose requests wait only if both followers are in a sync. */
  readonly leaderSymptoms?: readonly string[]
}

const scenarios = <Id extends string>(
  faults: Readonly<Record<Id, Fault>>,
  injections: Injections<Id>,
  ids: readonly NoInfer<Id>[],
): readonly Scenario[] => ids.map((id) => ({ ...faults[id], inject: injections[id] }))

const SCENARIOS: readonly Scenario[] = [
  ...scenarios(SERVICE_FAULTS, SERVICE_INJECTIONS, [
    'stopped',
    'lostQuorum',
    'frozen',
    'fewDescriptors',
    'clockSkew',
  ]),
  ...scenarios(DISK_FAULTS, DISK_INJECTIONS, ['slowDisk', 'hungDisk', 'noSpace']),
  ...scenarios(NETWORK_FAULTS, NETWORK_INJECTIONS, ['peerPortClosed', 'partitioned']),
  {
    title: 'Disk syncs take 700 ms on both followers, with max-latency',
    root: { errors: ['latency'], warnings: ['slow-disk'] },
    inject: (target) =>
      delaySyncs(target, [target.follower, target.otherFollower], {
        byMs: 700,
        forMs: 5000,
        answerMs: 30_000,
      }),
    isSequential: true,
    inputs: { 'max-latency': '500ms' },
    leaderSymptoms: ['latency', 'slow-requests'],
  },
]

const alertKey = ({ findings }: Checked, ignored: readonly string[]): string =>
  [...new Set(findings.map(({ kind, member }) => `${kind}:${member}`))]
    .filter((key) => !ignored.includes(key))
    .sort()
    .join(' ')

const checkRepeatedly = async (
  { check }: Target,
  { inputs, isSequential }: Scenario,
): Promise<readonly Checked[]> => {
  const checks: Promise<Checked>[] = []
  for (let number = 0; number < CHECKS; number++) {
    const checking = check(number % 2 === 0 ? 'root' : 'status', inputs)
    checks.push(checking)
    await (isSequential ? checking : Promise.race([checking, sleep(START_EVERY_MS)]))
  }
  return Promise.all(checks)
}

describe('ten runs of health and status report the same kinds and members', { tags: ['long'] }, () =>
  onEachRelease((test) => {
    for (const scenario of SCENARIOS)
      test(scenario.title, async (target) => {
        const { fix } = await scenario.inject(target)
        // A fault without manual steps is repaired by the command that the CLI prints.
        const repair = fix ?? (async () => followAdvice(target, await printedCommand(target)))
        const checks = await checkRepeatedly(target, scenario).finally(repair)
        const leader = `etcd-${target.lab.hosts[target.leader - 1]!.address}`
        const symptoms = (scenario.leaderSymptoms ?? []).map((kind) => `${kind}:${leader}`)
        const keys = checks.map((checked) => alertKey(checked, symptoms))
        const logs = [...new Set(keys)].map((key) => shownLog(checks[keys.indexOf(key)]!.result))
        expect(keys, [...keys, ...logs].join('\n')).toEqual(keys.map(() => keys[0]))
        const { errors = [], warnings = [] } = scenario.root
        expect(checks[0]!.findings.map(({ kind }) => kind)).toEqual(
          expect.arrayContaining([...errors, ...warnings]),
        )
      })
  }),
)
