/** @module-tag long */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { brokenSafety } from '../../invariants/outside.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { e2eLab, VERSION } from '../support/lab.js'
import { attend } from '../support/roll-watch.js'
import { passed, shownLog } from '../support/shape.js'

let cluster: RunningCluster

beforeAll(async () => {
  await e2eLab(7)
  cluster = await runningCluster(1, VERSION)
})
afterAll(() => cluster?.leave())

/** Members by host number. A dead host is omitted from `hosts`. */
const STEPS: readonly (readonly [
  what: string,
  stay: readonly number[],
  leave: readonly number[],
  dead?: number,
])[] = [
  ['1 -> 3', [1, 2, 3], []],
  ['3 -> 5', [1, 2, 3, 4, 5], []],
  ['a dead host of 5, another one in its place', [1, 2, 3, 4, 6], [], 5],
  ['5 -> 7', [1, 2, 3, 4, 5, 6, 7], []],
  ['7 -> 3', [5, 6, 7], [1, 2, 3, 4]],
]

test('members grow to seven and shrink to three, and no write fails', { timeout: 1_200_000 }, async () => {
  const { lab, client, options } = cluster
  const address = (host: number): string => lab.hosts[host - 1]!.address
  let before: readonly number[] = [1]
  for (const [what, stay, leave, dead] of STEPS) {
    if (dead !== undefined) await lab.on(dead, 'systemctl disable -q --now etcd; rm -rf /var/lib/etcd/*')
    const hosts = [...stay.map(address), ...leave.map((host) => `${address(host)} leave`)].join('\n')
    const inputs = await cluster.inputs(VERSION, { hosts, prune: String(dead !== undefined) })
    const by = stay.filter((host) => before.includes(host) && host !== dead).map(address)
    const seen = await attend({ addresses: by, client }, () => run(inputs, options), { answerMs: 2000 })
    const { free, result } = seen
    passed(result)
    expect(result.outputs['members'], what).toContain(address(stay.at(-1)!))
    expect(free.failed, shownLog(result)).toEqual([])
    expect(brokenSafety(seen), what).toEqual([])
    before = stay
  }
})
