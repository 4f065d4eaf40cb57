import { readFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { clientCertificate } from '../__tests__/e2e/support/openssl.js'
import { startWriter } from '../__tests__/e2e/support/writers.js'
import type { Lab } from '../lab/lab.js'
import { shownLog } from '../lab/runner.js'
import { type Bundle, type Bundles, inTurn } from './bundles.js'
import { timed } from './cases.js'
import { etcdctlFor, type Floor, floorOf } from './floor.js'
import type { Change, Changed } from './result.js'

/**
 * etcd refuses membership changes until all members have been connected for 5 s (HealthInterval in
 * api/membership/cluster_opts.go).
 */
export const SETTLED_MS = 5500

/** The membership changes to measure, and the lab to measure them in. */
export interface ChangesOptions {
  readonly lab: Lab
  readonly bundles: Bundles
  readonly version: string
  readonly rounds: number
  readonly changes: readonly Change[]
}

/** Starting with three members, host 4 is added and removed again, and then host 3 loses its disk. */
const MEMBERS = [1, 2, 3]
const FOURTH = 4
const WIPED = 3

/** The fourth host's line in `hosts` for each change. */
const FOURTH_IS = { add: 'in', remove: 'out', repair: 'absent' } as const

/** The host whose unit the manual procedure edits. */
const CHANGED: Readonly<Record<Change, number>> = { add: FOURTH, remove: FOURTH, repair: WIPED }

const UNIT = '/etc/systemd/system/etcd.service'
const KEPT_UNIT = '/root/etcd.service'
export const RESTORE_UNIT = `[ ! -e ${KEPT_UNIT} ] || { mv ${KEPT_UNIT} ${UNIT}; systemctl daemon-reload; }`

export const WIPE = 'systemctl stop etcd; rm -rf /var/lib/etcd/member'

/**
 * Measures each change with the action and manually, alternating on the same hosts. Calls `say` for each
 * round.
 */
export const measureChanges = async (
  { lab, bundles, version, rounds, changes }: ChangesOptions,
  say: () => void,
): Promise<readonly Changed[]> => {
  if (changes.length === 0) return []
  const address = (host: number): string => lab.hosts[host - 1]?.address ?? ''
  const deploy = async (fourth: 'in' | 'out' | 'absent', bundle: Bundle = 'ours') => {
    const line = { in: [address(FOURTH)], out: [`${address(FOURTH)} leave`], absent: [] }[fourth]
    const hosts = [...MEMBERS.map(address), ...line].join('\n')
    const more = { hosts, 'allow-even-members': 'true', soak: '0s', snapshot: 'never' }
    return bundles.act({ ...(await lab.inputs([...MEMBERS, FOURTH], version)), ...more }, bundle)
  }
  const floor = floorOf(lab, FOURTH)
  const byHand = handsOn(floor, address)

  // Not measured: this fills the runner's cache, and installs the files and units that a manual join needs.
  await lab.command('reset', 'all')
  await deploy('absent')
  await deploy('in')
  await deploy('out')
  const { 'client-cert': cert = '', 'client-key': key = '' } = await clientCertificate(lab)
  const tls = { ca: await readFile(lab.ca.certFile, 'utf8'), cert, key }
  /** Writes to the two unaffected members during `work`, and returns the longest write gap. */
  const gapDuring = async (work: () => Promise<void>): Promise<number> => {
    const writer = startWriter({ prefix: 'bench/', addresses: [1, 2].map(address), tls, everyMs: 10 })
    await work()
    return Math.round((await writer.stop()).longestGap.ms)
  }

  const found = changes.map((change) => ({
    change,
    ours: [] as number[],
    against: [] as number[],
    floor: [] as number[],
    gaps: [] as number[],
    floorGaps: [] as number[],
    againstGaps: [] as number[],
    peakMib: { ours: [] as number[], against: [] as number[] },
  }))
  for (let round = 0; round < rounds; round++) {
    for (const hands of ['floor', ...inTurn(bundles.measured, round)] as const) {
      // Always run all three changes in order, because each starts from the result of the previous one.
      for (const change of ['add', 'remove', 'repair'] as const) {
        const to = found.find((one) => one.change === change)
        if (change === 'repair') await floor.on(WIPED, WIPE)
        await sleep(SETTLED_MS)
        if (hands === 'floor') {
          const gap = await gapDuring(async () => {
            // Runs even if this change is not being measured.
            const tookMs = await timed(byHand[change])
            to?.floor.push(tookMs)
          })
          to?.floorGaps.push(gap)
          // Restore the unit, so that the action does not see the manual edits as drift.
          await floor.on(CHANGED[change], RESTORE_UNIT)
          continue
        }
        const gap = await gapDuring(async () => {
          const result = await deploy(FOURTH_IS[change], hands)
          if (result.outputs['changed'] !== 'true') throw new Error(shownLog(result))
          to?.[hands].push(result.tookMs)
          to?.peakMib[hands].push(result.peakMib)
        })
        to?.[hands === 'ours' ? 'gaps' : 'againstGaps'].push(gap)
      }
    }
    say()
  }
  return found
}

/** The manual procedures, without any checks: etcdctl on the first host, systemctl on the changed host. */
export const handsOn = (
  floor: Floor,
  address: (host: number) => string,
): Readonly<Record<Change, () => Promise<void>>> => {
  const urlOf = (host: number): string => `https://${address(host)}:2380`
  const toolFor = (host: number): string => etcdctlFor([address(host)])
  const idOf = (host: number): string =>
    `$(${toolFor(1)} member list | grep -F ${urlOf(host)}, | cut -d, -f1)`
  /** Retries until etcd accepts the command. The timeout makes the benchmark fail instead of hanging. */
  const untilDone = (args: string, by = 1): Promise<string> =>
    floor.on(1, `timeout 60 bash -c 'until ${toolFor(by)} ${args}; do sleep 0.2; done'`)
  const join = async (host: number): Promise<void> => {
    await untilDone(`member add new --learner --peer-urls=${urlOf(host)}`)
    // Unedited, a unit that bootstrapped the cluster would bootstrap a new one instead of joining.
    await floor.on(
      host,
      `cp -p ${UNIT} ${KEPT_UNIT}; sed -i -e /^AssertPathExists=/d -e s/cluster-state=new/cluster-state=existing/ ${UNIT}; ` +
        'systemctl daemon-reload; systemctl enable -q etcd; systemctl start --no-block etcd',
    )
    await untilDone(`member promote ${idOf(host)}`)
    await untilDone('endpoint health', host)
  }
  const remove = async (host: number): Promise<void> => {
    await untilDone(`member remove ${idOf(host)}`)
  }
  return {
    add: () => join(FOURTH),
    remove: async () => {
      await remove(FOURTH)
      await floor.on(FOURTH, 'systemctl disable -q --now etcd; rm -rf /var/lib/etcd/member')
    },
    repair: async () => {
      await remove(WIPED)
      await join(WIPED)
    },
  }
}
