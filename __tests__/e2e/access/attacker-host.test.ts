import { readFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult, start } from '../../../lab/runner.js'
import { lastStartJournal, serviceJournal } from '../../../src/host/service.js'
import { openAllSessions } from '../../../src/ssh/session.js'
import { desiredOf } from '../../etcd/desired.fixture.js'
import { siteOf } from '../../host/site.js'
import { finding, findingsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { failed, refused } from '../support/refusal.js'
import { makeToolCache, passed } from '../support/shape.js'

/**
 * Host 1 runs a member and host 2 is blank. Two unprivileged users play the attacker: etcd (a compromised
 * service) and mallory (a local account).
 */
let lab: Lab
let cache: Awaited<ReturnType<typeof makeToolCache>>
let changes = 0

const INPUTS = {
  'data-dir': '/srv/etcd/data',
  'wal-dir': '/srv/log/wal',
  version: VERSION,
  soak: '0s',
  'allow-downtime': 'true',
}
const inputs = async (host: number, more: Readonly<Record<string, string>> = {}) => ({
  ...(await lab.inputs([host], VERSION)),
  ...INPUTS,
  ...more,
})
/** Returns a different setting on each call, so that the member is restarted. */
const change = (): Record<string, string> => ({ 'etcd-args': `--snapshot-count=${20_000 + 100 * ++changes}` })
const as = (user: string, line: string, host = 1): Promise<string> =>
  lab.on(host, `setpriv --reuid=${user} --regid=${user} --clear-groups sh -c '${line}'`)
const started = (): Promise<string> => lab.on(1, 'systemctl show -p ExecMainStartTimestampMonotonic etcd')
/** Runs a command as `user`, and keeps its shell alive until the tests end. */
const keepAs = (user: string, name: string, line: string): Promise<string> =>
  lab.on(
    1,
    `systemd-run --quiet --uid=${user} --unit=${name} sh -c '${line}; touch /tmp/${name}; exec sleep 1000'`,
  )
const until = (line: string, timeout = 60_000): Promise<void> =>
  expect.poll(() => lab.on(1, `${line} && echo yes || true`), { timeout, interval: 200 }).toContain('yes')
const bothRefused = async (host: number, more: Readonly<Record<string, string>>): Promise<RunResult> => {
  const deploy = await refused(lab, await inputs(host, more), [1, 2])
  const plan = await run(await inputs(host, { ...more, operation: 'plan' }), cache.options)
  expect([plan.exitCode, plan.outputs['failure']]).toEqual([1, deploy.failure])
  return deploy
}
const unsafe = (host: number, ...facts: readonly string[]): unknown =>
  finding('unsafe-directory', `etcd-${lab.hosts[host - 1]!.address}`, ...facts)

beforeAll(async () => {
  lab = await e2eLab()
  await blankHosts(lab)
  cache = await makeToolCache()
  for (const host of [1, 2]) await lab.on(host, 'id mallory 2>/dev/null || useradd --system mallory')
  passed(await run(await inputs(1), cache.options))
})
afterAll(async () => {
  await lab?.on(1, 'systemctl stop lock-run lock-state 2>/dev/null; userdel mallory; true')
  await lab?.on(2, 'userdel mallory; true')
  await cache?.remove()
})

test('the etcd user cannot replace its own directories, and a wal-dir inside data-dir is refused before connecting', async () => {
  await expect(as('etcd', 'mv /srv/etcd/data /srv/etcd/away')).rejects.toThrow(/Permission denied/)
  await expect(as('etcd', 'ln -s /etc/systemd/system /srv/log/planted')).rejects.toThrow(/Permission denied/)
  const nested = await inputs(1, {
    'wal-dir': '/srv/etcd/data/wal',
    'ssh-known-hosts': 'nobody ssh-ed25519 AAAA',
  })
  expect(failed(await run(nested, cache.options)).failure).toContain(
    'wal-dir "/srv/etcd/data/wal" is inside data-dir',
  )
})

test('a bootstrap refuses data-dir and wal-dir paths where an unprivileged user planted a symlink', async () => {
  await lab.on(2, 'id etcd 2>/dev/null || useradd --system --user-group etcd; mkdir -p /srv/etcd /srv/log')
  await lab.on(2, 'chown etcd: /srv/etcd; chgrp mallory /srv/log; chmod 775 /srv/log')
  await as('etcd', 'ln -s /etc/systemd/system /srv/etcd/data', 2)
  await as('mallory', 'ln -s /etc/ssh /srv/log/wal', 2)
  const findings = findingsOf(await bothRefused(2, {}))
  expect(findings).toContainEqual(
    unsafe(2, '/srv/etcd,', 'data-dir /srv/etcd/data', 'drwxr-xr-x, owner etcd'),
  )
  expect(findings).toContainEqual(unsafe(2, '/srv/log,', 'wal-dir /srv/log/wal', 'drwxrwxr-x, owner root'))
})

test('a rolling change refuses paths that other users can modify, and the advised fixes do not restart etcd', async () => {
  const before = await started()
  // If this test fails half-way, the others still find directories that only root can change.
  const opened = '/srv/etcd /srv/log /opt/kube /etc/kubernetes/ssl /var/lib/etcd-deploy /var/backups/etcd'
  onTestFinished(async () => void (await lab.on(1, `chmod go-w ${opened}; chown root ${opened}`)))
  await lab.on(
    1,
    'chown etcd: /srv/etcd; chmod 1777 /srv/log; chgrp mallory /opt/kube; chmod 2775 /opt/kube; chown mallory /etc/kubernetes/ssl; ' +
      'chown mallory /var/lib/etcd-deploy; mkdir -p /var/backups/etcd; chown mallory /var/backups/etcd; ' +
      'mkdir /home/mallory; chown mallory /home/mallory',
  )
  await as('mallory', 'ln -s /etc/systemd/system /var/backups/etcd/.etcd-deploy-snapshot-1')
  const more = { ...change(), snapshot: 'always' }
  const result = await bothRefused(1, more)
  for (const facts of [
    ['/srv/etcd,', 'data-dir /srv/etcd/data', 'drwxr-xr-x, owner etcd'],
    ['/srv/log,', 'wal-dir /srv/log/wal', 'drwxrwxrwt, owner root'],
    ['/opt/kube,', 'bin-dir /opt/kube/bin', 'drwxrwsr-x, owner root'],
    ['ca-dir /etc/kubernetes/ssl', 'drwxr-xr-x, owner mallory'],
    ['/var/lib/etcd-deploy,', 'state directory'],
    ['snapshot-dir /var/backups/etcd', 'drwxr-xr-x, owner mallory'],
  ])
    expect(findingsOf(result)).toContainEqual(unsafe(1, ...facts))
  const failure = result.outputs['failure'] ?? ''
  const advised = [...failure.matchAll(/chmod a\+x,go-w (\S+) && chown root \1/g)].map(([line]) => line)
  expect(advised).toHaveLength(5)
  for (const line of advised) await lab.on(1, line)
  // No fix is advised for a sticky, world-writable directory.
  await lab.on(1, 'chmod 755 /srv/log')
  expect(await started()).toBe(before)
  passed(await run(await inputs(1, more), cache.options))
  expect(await lab.on(1, 'stat -c "%a %U" /etc/systemd/system; ls /etc/systemd/system/etcd.service')).toBe(
    '755 root\n/etc/systemd/system/etcd.service\n',
  )
})

test("a local user's file locks cannot block a deploy or a rollback, and a failed rollback is retried", async () => {
  await lab.on(1, 'chmod 755 /var/lib/etcd-deploy /var/lib/etcd-deploy/etcd; rm -f /tmp/lock-state')
  await keepAs('mallory', 'lock-state', 'exec 9</var/lib/etcd-deploy/etcd; flock 9')
  await until('[ -e /tmp/lock-state ]')
  passed(await run(await inputs(1, change()), cache.options))
  expect(
    await lab.on(
      1,
      'stat -c %a /run/etcd-deploy /run/etcd-deploy/etcd.lock /var/lib/etcd-deploy /var/lib/etcd-deploy/etcd',
    ),
  ).toBe('700\n600\n700\n700\n')

  const text = await lab.on(1, 'cat /etc/systemd/system/etcd.service')
  const dying = await start(await inputs(1, { ...change(), soak: '10m' }), { ...cache.options, post: false })
  await until(
    '[ -e /var/lib/etcd-deploy/etcd/previous/swapped ] && [ ! -e /etc/kubernetes/ssl/.etcd.pem.etcd-deploy-roll ]',
  )
  await sleep(1000)
  dying.signal('SIGKILL')
  await dying.done.catch(() => undefined)
  // A directory in place of ca.pem makes the rollback fail for now.
  await lab.on(1, 'cd /etc/kubernetes/ssl && mv ca.pem /root/ca.pem && mkdir ca.pem')
  await lab.on(1, '! systemctl start etcd-deploy-revert-etcd')
  await until('systemctl is-active --quiet etcd-deploy-revert-etcd-again')
  expect(await lab.on(1, 'ls /var/lib/etcd-deploy/etcd')).toContain('previous')
  await lab.on(1, 'cd /etc/kubernetes/ssl && rmdir ca.pem')
  await until('[ ! -e /var/lib/etcd-deploy/etcd/previous ] && systemctl is-active --quiet etcd')
  expect(await lab.on(1, 'cat /etc/systemd/system/etcd.service')).toBe(text)
  await until('! systemctl is-active --quiet etcd-deploy-revert-etcd-again')
  passed(await run(await inputs(1, { operation: 'health' }), cache.options))
})

test('journal entries that a local user forged are not shown as output of etcd or systemd', async () => {
  const id = (await lab.on(1, 'systemctl show -p InvocationID --value etcd')).trim()
  const pid = (await lab.on(1, 'systemctl show -p MainPID --value etcd')).trim()
  const forged = [
    `INVOCATION_ID=${id}`,
    'UNIT=etcd.service',
    `_SYSTEMD_INVOCATION_ID=${id}`,
    '_SYSTEMD_UNIT=etcd.service',
    '_PID=1',
    '_UID=0',
    `OBJECT_PID=${pid}`,
    'COREDUMP_UNIT=etcd.service',
    'SYSLOG_IDENTIFIER=systemd',
    'MESSAGE=etcd.service: Main process exited, code=exited, status=1/FORGED',
  ]
  await lab.on(
    1,
    `printf '%s\\n' ${forged.map((field) => `'${field}'`).join(' ')} >/tmp/forged; chmod 644 /tmp/forged`,
  )
  await as('mallory', 'logger --journald=/tmp/forged')
  await as(
    'mallory',
    'echo FORGED | systemd-cat -t etcd; logger -t systemd FORGED; logger -t etcd --id=1 FORGED',
  )
  const [session] = await openAllSessions([desiredOf({ addresses: [lab.hosts[0]!.address] }).members[0]!], {
    auth: { privateKey: await readFile(lab.ssh.keyFile, 'utf8') },
    knownHosts: await readFile(lab.ssh.knownHostsFile, 'utf8'),
    hostKeyChecking: 'strict',
    jumps: [],
  })
  try {
    // Confirm that the forged entries reached the journal.
    await expect
      .poll(() => lab.on(1, 'journalctl --sync; journalctl -b _UID=$(id -u mallory) -o cat'))
      .toContain('1/FORGED')
    expect(await lab.on(1, `journalctl -b INVOCATION_ID=${id} -o cat`)).toContain('1/FORGED')
    for (const shown of [
      await lastStartJournal(siteOf(session!, { serviceName: 'etcd' })),
      await serviceJournal(siteOf(session!, { serviceName: 'etcd' }), 200),
    ]) {
      expect(shown).toContain('ready to serve')
      expect(shown).toContain('systemd[1]')
      expect(shown).not.toContain('FORGED')
    }
  } finally {
    await session!.close()
  }
})
