import { openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { brokenSafety } from '../../invariants/outside.js'
import { outsideClient } from './running-cluster.js'
import { disturbed, killing, recorded } from './kill-at.js'
import { resetHosts, VERSION } from './lab.js'
import { etcdctl } from './roll-faults.js'
import { LEFT, notReached, type Victims } from './roll-kill.js'
import { attend } from './roll-watch.js'
import { secondAddress } from './second-address.js'
import { makeToolCache } from './shape.js'

/** A requested change: the lines of `hosts`, and the host numbers of the members afterwards. */
interface Asked {
  readonly lines: readonly string[]
  readonly members: readonly number[]
  /** The members that stay up during the change. */
  readonly others: readonly number[]
  readonly more?: Readonly<Record<string, string>>
}

interface LabHosts {
  readonly lab: Lab
  readonly address: (host: number) => string
}

/** Makes a host blank again. */
const BLANK =
  'systemctl disable -q --now etcd 2>/dev/null; rm -rf /opt/kube /etc/kubernetes /etc/systemd/system/etcd.service* /var/lib/etcd /var/lib/etcd-deploy; ' +
  'systemctl daemon-reload; systemctl reset-failed; ! id -u etcd >/dev/null 2>&1 || userdel etcd'

/**
 * Makes this member the leader, so that every run reaches the same kill points. `by` is a host with a member,
 * and `addresses` are the members' client addresses.
 */
const lead = async (lab: Lab, by: number, name: string, addresses: readonly string[]): Promise<void> => {
  const ask = etcdctl(lab, by)
  const all = ask.replace(/--endpoints=\S+/, `--endpoints=${addresses.map((one) => `https://${one}:2379`)}`)
  // The command fails if that member already leads.
  await lab.on(
    by,
    `id=$(${ask} member list | grep ' ${name},' | cut -d, -f1); ${all} move-leader $id || true`,
  )
}

/** Repeatable membership changes. Each call of the returned function prepares the hosts for the next run. */
const CHANGES = {
  /** Adds a member on a blank host, and removes another one. */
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
} as const satisfies Readonly<Record<string, (place: LabHosts) => () => Promise<Asked>>>

export type MemberChange = keyof typeof CHANGES
export const MEMBER_CHANGES = Object.keys(CHANGES) as readonly MemberChange[]

/** Sets up three members on four hosts, and repeats one kind of change on them while clients write. */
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
    // Set from the start: a first change that also renewed certificates would have kill points that no other
    // run reaches.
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

  /** Runs the change again, and returns the problems that remain. */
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
        // Several kinds of change run in parallel on few cores.
        { answerMs: 2000, calm: 3 },
      )
      // A member that is down cannot be read back. The problems already found explain that better.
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
