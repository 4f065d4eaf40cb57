import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { makeToolCache, shownLog } from '../support/shape.js'
import { SSHD_ANEW } from './sshd.js'

const HOSTS = [1, 2, 3]

let lab: Lab
let cache: Awaited<ReturnType<typeof makeToolCache>>
beforeAll(async () => {
  lab = await e2eLab()
  cache = await makeToolCache()
})
afterAll(async () => {
  await resetHosts(lab)
  await Promise.all([...HOSTS, 4].map((host) => lab.on(host, SSHD_ANEW)))
  await cache.remove()
})

const sshd = (host: number, sessions: number, forwarding: string): Promise<string> =>
  lab.on(
    host,
    `printf '%s\\n' 'MaxSessions ${sessions}' 'AllowTcpForwarding ${forwarding}' >/etc/ssh/sshd_config.d/00-sessions.conf && ${SSHD_ANEW}`,
  )
const ctl = async (words: string): Promise<string> => (await lab.on(1, `${etcdctl(lab, 1)} ${words}`)).trim()

/** Deploys a cluster, takes a snapshot, and restores first a key from it and then the whole cluster. */
const deployAndRestore = async (more: Readonly<Record<string, string>>): Promise<void> => {
  const inputs = { ...(await lab.inputs(HOSTS, VERSION)), ...more }
  const succeed = async (asked: Readonly<Record<string, string>>): Promise<RunResult> => {
    const result = await run({ ...inputs, ...asked }, cache.options)
    expect(result.exitCode, shownLog(result)).toBe(0)
    return result
  }
  const confirm = (await succeed({})).outputs['cluster-id']!
  await ctl('put /kept/a 1')
  await succeed({ operation: 'backup', 'snapshot-verify': 'restore' })
  await ctl('del /kept/a')
  await succeed({ operation: 'restore-keys', 'restore-from': 'latest', 'restore-keys': '/kept/' })
  expect(await ctl('get --print-value-only /kept/a')).toBe('1')
  await ctl('put /kept/a 2')
  await succeed({ operation: 'restore', 'restore-from': 'latest', confirm })
  expect(await ctl('get --print-value-only /kept/a')).toBe('1')
}

test('deploy and restore work through a jump host, on hosts that allow 1, 2 and 3 SSH sessions', async () => {
  await resetHosts(lab)
  await Promise.all([sshd(1, 1, 'yes'), sshd(2, 2, 'no'), sshd(3, 3, 'yes'), sshd(4, 0, 'yes')])
  const jump = lab.hosts[3]!.address
  await deployAndRestore({ 'ssh-jump': jump })
  const logins = await lab.on(1, 'journalctl -u ssh -o cat --no-pager | grep "Accepted publickey"')
  const sources = [...logins.matchAll(/ from (\S+) port/g)].map(([, from]) => from)
  expect(new Set(sources)).toEqual(new Set([jump]))
  expect(sources.length).toBeGreaterThan(4)
})

test.for([
  [1, 'no'],
  [2, 'yes'],
  [3, 'no'],
] as const)(
  'deploy and restore work if all hosts have MaxSessions %i and AllowTcpForwarding %s',
  { tags: ['long'] },
  async ([sessions, forwarding]) => {
    await resetHosts(lab)
    await Promise.all(HOSTS.map((host) => sshd(host, sessions, forwarding)))
    await deployAndRestore({})
  },
)
