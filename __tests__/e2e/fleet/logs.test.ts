import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { adopt } from '../support/adopted.js'
import { inShell } from '../support/in-shell.js'
import { e2eLab, VERSION } from '../support/lab.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'

const LINE = /^\d{4}-\d\d-\d\dT[\d:.]{12}Z \S+ /

const linesOf = (stdout: string): readonly string[] => stdout.split('\n').slice(0, -1)
const namesIn = (stdout: string) => [...new Set(linesOf(stdout).map((line) => line.split(' ')[1]))].sort()

describe('the logs subcommand', () => {
  let at: RunningCluster
  beforeAll(async () => {
    at = await runningCluster(3, VERSION)
  })
  afterAll(() => at.leave())

  const typed = async (lines: string, more = {}) => inShell(await at.inputs(VERSION, more), lines)
  /** Logs the output of a shell command as etcd's service. */
  const logOn = (host: number, command: string) =>
    at.lab.on(
      host,
      `group=$(systemctl show -p ControlGroup --value etcd)
      for file in /sys/fs/cgroup$group/cgroup.procs /sys/fs/cgroup/*$group/cgroup.procs; do
        [ ! -f "$file" ] || echo $$ >"$file"
      done
      { ${command}; sleep 0.3; } | systemd-cat -t test; journalctl --sync`,
    )
  const readers = async () =>
    (await at.onAll("grep -las 'output=short-[u]nix' /proc/[0-9]*/cmdline || true")).filter(Boolean)

  test('prints the last lines of all members in time order', async () => {
    const result = await typed('etcd-deploy logs')
    expect(result).toMatchObject({ code: 0, stderr: '' })
    const lines = linesOf(result.stdout)
    expect(lines.filter((line) => !LINE.test(line))).toEqual([])
    expect(namesIn(result.stdout)).toEqual(at.hosts.map(at.name))
    const times = lines.map((line) => line.split(' ')[0])
    expect(times).toEqual(times.toSorted())
    expect(lines.length).toBeLessThanOrEqual(300)
    expect(result.stdout).toContain('ready to serve client requests')
  })

  test('selects lines by member, number and time', async () => {
    const chosen = await typed(`etcd-deploy logs -n 2 --member ${at.name(3)},${at.addresses[0]}`)
    expect([namesIn(chosen.stdout), linesOf(chosen.stdout).length]).toEqual([[at.name(1), at.name(3)], 4])
    await logOn(2, 'echo before; sleep 1')
    const since = new Date().toISOString()
    await logOn(2, 'seq -f after-%g 150')
    const { stdout } = await typed(`etcd-deploy logs --since ${since}`)
    expect(stdout.match(/test\[\d+\]: .*/g)).toHaveLength(150)
    const unknown = await typed('etcd-deploy logs --member other')
    expect(unknown).toMatchObject({ code: 1, stdout: '', stderr: expect.stringContaining(at.name(1)) })
    expect(await typed('etcd-deploy logs --since soon')).toMatchObject({ code: 2, stdout: '' })
  })

  test("shows hosts' control sequences and workflow commands as text, and hides secrets", async () => {
    await logOn(1, String.raw`printf 'a\033]0;b\007\r::error::c ##[group]d the-password\n'`)
    const login = { 'etcd-user': 'root', 'etcd-password': 'the-password' }
    const { stdout } = await typed('etcd-deploy logs --since 1m', login)
    expect(stdout).toContain('a{U+001B}]0;b{U+0007}{U+000D}::error::c ##{U+005B}group]d ***')
  })

  test('follows new lines without repeating any, and Ctrl-C ends journalctl on the hosts', async () => {
    await logOn(1, 'echo mark-0')
    const result = typed(`set -m; etcd-deploy logs --follow >seen 2>&1 & pid=$!
      until grep -q mark-3 seen; do kill -0 $pid; sleep 0.2; done
      kill -INT $pid; wait $pid || echo $?; grep -oE 'mark-.|^(Warning|Error).*' seen`)
    const followers = () => at.onAll("grep -las 'journalctl.*--[f]ollow' /proc/[0-9]*/cmdline || true")
    await expect.poll(followers, { timeout: 60_000, interval: 500 }).not.toContain('')
    for (const host of at.hosts) await logOn(host, `echo mark-${host}`)
    expect((await result).stdout).toBe('130\nmark-0\nmark-1\nmark-2\nmark-3\n')
    await expect.poll(readers, { timeout: 20_000 }).toEqual([])
  })

  test('ends quietly when its reader leaves, and leaves no journalctl on the hosts', async () => {
    await logOn(3, 'seq -f %01000g 3000')
    const result = await typed('etcd-deploy logs --since 1h --follow | head -n 1; exit ${PIPESTATUS[0]}')
    expect(result).toEqual({ code: 141, stdout: expect.stringMatching(LINE), stderr: '' })
    await expect.poll(readers, { timeout: 20_000 }).toEqual([])
  })

  test('works while etcd is down, and names a host that is missing', async () => {
    await at.onAll('systemctl stop etcd')
    await at.lab.command('kill', '2')
    onTestFinished(async () => {
      // The boot waits for etcd, which needs a quorum.
      for (const host of [1, 3]) await at.lab.on(host, 'systemctl start --no-block etcd')
      await at.lab.command('boot', '2')
    })
    const result = await typed('etcd-deploy logs -n 5')
    expect([result.code, namesIn(result.stdout)]).toEqual([1, [at.name(1), at.name(3)]])
    expect(result.stdout).toMatch(/systemd\[1\]: Stopped/)
    expect(result.stderr).toMatch(/^Warning: .*annot connect over SSH/)
    expect(result.stderr).toContain(`he log lacks lines of ${at.name(2)}.`)
    expect(await typed(`etcd-deploy logs --member ${at.name(1)}`)).toMatchObject({ code: 0, stderr: '' })
  })
})

test('logs finds the service and the names of adopted members, whether they run or not', async () => {
  const cluster = await adopt(await e2eLab(), 'config-file')
  const names = [...(await cluster.etcdctl('member', 'list')).matchAll(/started, ([^,]+)/g)].map(
    ([, name]) => name!,
  )
  const running = await inShell(cluster.inputs, 'etcd-deploy logs')
  expect([running.code, namesIn(running.stdout)]).toEqual([0, names.toSorted()])
  await cluster.stop()
  const stopped = await inShell(cluster.inputs, `etcd-deploy logs --member ${names[1]}`)
  expect([stopped.code, namesIn(stopped.stdout)]).toEqual([0, [names[1]]])
})
