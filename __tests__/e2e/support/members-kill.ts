import { openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { brokenSafety } from '../../invariants/outside.js'
import { outsideClient } from './cluster-at-work.js'
import { disturbed, killing, recorded } from './kill-at.js'
import { resetHosts, VERSION } from './lab.js'
import { etcdctl } from './roll-faults.js'
import { LEFT, notReached, type Victims } from './roll-kill.js'
import { attend } from './roll-watch.js'
import { secondAddress } from './second-address.js'
import { makeToolCache } from './shape.js'

/** What a run is asked for: lines of `hosts` for members by their numbers, and who is a member afterwards. */
interface Asked {
  readonly lines: readonly string[]
  readonly members: readonly number[]
  /** Those to which nothing is done. */
  readonly others: readonly number[]
  readonly more?: Readonly<Record<string, string>>
}

interface Place {
  readonly lab: Lab
  readonly address: (host: number) => string
}

/** As a host was before anybody deployed to it. */
const BLANK =
  'systemctl disable -q --now etcd 2>/dev/null; rm -rf /opt/kube /etc/kubernetes /etc/systemd/system/etcd.service* /var/lib/etcd /var/lib/etcd-deploy; ' +
  'systemctl daemon-reload; systemctl reset-failed; ! id -u etcd >/dev/null 2>&1 || userdel etcd'

/** Has this member lead, so that every run comes to the same points. `by`: a host with a member; `addresses`: where members answer. */
const lead = async (lab: Lab, by: number, name: string, addresses: readonly string[]): Promise<void> => {
  const ask = etcdctl(lab, by)
  const all = ask.replace(/--endpoints=\S+/, `--endpoints=${addresses.map((one) => `https://${one}:2379`)}`)
  // It refuses where that one leads already.
  await lab.on(
    by,
    `id=$(${ask} member list | grep ' ${name},' | cut -d, -f1); ${all} move-leader $id || true`,
  )
}

/** What can be done to members again and again: each call makes the hosts ready for the next time. */
const CHANGES = {
  /** A member comes, on a blank host, and another one goes. */
  'add and remove': ({ lab, address }) => {
    let [members, spare] = [[1, 2, 3], 4]
    return async () => {
      const [first = 0, ...others] = members
      await lab.on(spare, BLANK)
      await lead(lab, first, `etcd-${address(first)}`, members.map(address))
      ;[members, spare] = [[...others, spare], first]
      return { lines: [...members.map(address), `${address(first)} leave`], members, others }
    }
  },
  'replace a wiped one': ({ lab, address }) => {
    const members = [1, 2, 3]
    return async () => {
      await lab.on(3, 'systemctl stop etcd; rm -rf /var/lib/etcd/member')
      return { lines: members.map(address), members, others: [1, 2] }
    }
  },
  'move to another address': ({ lab, address }) => {
    const [old, other] = [address(3), secondAddress(address(3))]
    let now = old
    return async () => {
      await lab.on(3, `ip addr replace ${other}/24 dev eth0`)
      await lead(lab, 1, `etcd-${old}`, [address(1), address(2), now])
      now = now === old ? other : old
      return {
        lines: [address(1), address(2), `${now} name=etcd-${old} ssh=${old}`],
        members: [1, 2, 3],
        others: [1, 2],
      }
    }
  },
  'move the log': ({ address }) => {
    let dir = ''
    return () => {
      dir = dir === '' ? '/srv/log' : ''
      const members = [1, 2, 3]
      const more = { 'move-data': 'true', 'wal-dir': dir || 'none' }
      return Promise.resolve({ lines: members.map(address), members, others: members, more })
    }
  },
} as const satisfies Readonly<Record<string, (place: Place) => () => Promise<Asked>>>

export type MemberChange = keyof typeof CHANGES
export const MEMBER_CHANGES = Object.keys(CHANGES) as readonly MemberChange[]

/** Four hosts, three members on them, and one kind of change that is done to them again and again while others write. */
export const memberVictims = async (
  lab: Lab,
  change: MemberChange,
): Promise<Pick<Victims, 'record' | 'kill' | 'close'>> => {
  const hosts = [1, 2, 3, 4]
  await resetHosts(lab, hosts)
  const { options, remove } = await makeToolCache()
  const client = await outsideClient(lab)
  const address = (host: number): string => lab.hosts[host - 1]!.address
  const inputs = async ({ lines, more }: Pick<Asked, 'lines' | 'more'>) => ({
    ...(await lab.inputs([1, 2, 3], VERSION)),
    // From the beginning: a first change that renewed certificates too would have points that no other one comes to.
    'certificate-sans': `${address(3)}\n${secondAddress(address(3))}`,
    hosts: lines.join('\n'),
    soak: '0s',
    snapshot: 'never',
    ...more,
  })
  const founded = await run(await inputs({ lines: [1, 2, 3].map(address) }), options)
  if (founded.exitCode !== 0) throw new Error(founded.outputs['failure'])
  const gates = await openGates(lab, hosts)
  const next: () => Promise<Asked> = CHANGES[change]({ lab, address })

  /** What is not as asked, once the run after it has ended. */
  const wrong = async (asked: Asked): Promise<readonly string[]> => {
    const again = await run(await inputs(asked), options)
    if (again.exitCode !== 0) return [`the next run failed: ${again.outputs['failure']}`]
    const third = await run(await inputs(asked), options)
    const [by = 1] = asked.others
    const rows = (await lab.on(by, `${etcdctl(lab, by)} member list`)).trim().split('\n')
    const votes = rows.filter((row) => row.includes(' started, ') && row.endsWith(' false'))
    const gone = hosts.filter((host) => !asked.members.includes(host))
    const serving = await Promise.all(
      gone.map((host) => lab.on(host, '! systemctl is-active -q etcd || echo serves')),
    )
    const left = await Promise.all(asked.members.map((host) => lab.on(host, LEFT)))
    return [
      ...(third.outputs['changed'] === 'false' ? [] : ['the run after the next one has changed something']),
      ...(rows.length === 3 && votes.length === 3 ? [] : [`members: ${rows.join('; ')}`]),
      ...[...serving, ...left].filter((said) => said.trim() !== '').map((said) => `left: ${said.trim()}`),
    ]
  }

  return {
    record: async () => {
      const asked = await next()
      return recorded(gates, async () => run(await inputs(asked), options))
    },
    kill: async (at) => {
      const { command, turn, ...point } = at
      const asked = await next()
      let died = false
      let found: readonly string[] = []
      const attended = attend(
        { addresses: asked.others.map(address), client },
        async () => {
          const disturbance = { command, turn, act: killing(point) }
          const ended = await disturbed(gates, await inputs(asked), disturbance, { ...options, post: false })
          died = ended.signal === 'SIGKILL'
          gates.decide(() => 'run')
          found = await wrong(asked)
        },
        // Several kinds are tried side by side, on few cores.
        { answerMs: 2000, calm: 3 },
      )
      // A member that is down cannot be read back, and what is wrong says more than that.
      const broken = await attended.then(brokenSafety, (error: unknown) => {
        if (found.length === 0) throw error
        return []
      })
      const endured = { healedAfterS: undefined, problems: [...found, ...broken] }
      return died ? endured : notReached(at, endured)
    },
    close: async () => {
      await gates.close()
      await remove()
    },
  }
}
