import { chmodSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { readFacts } from '../../src/host/facts.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteThatRuns } from './site.js'

let tempDir: string
beforeEach(() => (tempDir = privateDirectory('asks-')))
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

/** Returns the results of commands on a host whose service is in the given state. */
const runCommands = async (
  shell: readonly string[],
  commands: readonly (readonly string[])[],
  { state = 'active', timeoutMs = 20_000 } = {},
) => {
  const bin = join(tempDir, 'stub')
  mkdirSync(bin)
  writeFileSync(
    join(bin, 'systemctl'),
    `#!/bin/sh\necho LoadState=loaded\necho MainPID=0\necho ActiveState=${state}\necho SubState=x\n`,
  )
  chmodSync(join(bin, 'systemctl'), 0o755)
  const env = {
    ...process.env,
    PATH: `${bin}:${process.env['PATH']}`,
    ETCDCTL_ENDPOINTS: 'elsewhere',
    https_proxy: 'http://proxy',
  }
  const places = { caDir: tempDir, dataDir: tempDir, walDir: '' }
  const found = await readFacts(
    siteThatRuns(localSession(shell, env), { ...places, serviceName: 'etcd', serviceUser: 'root' }),
    {
      ports: [],
      commands: commands.map((argv) => ({ argv: ['etcdctl', ...argv], timeoutMs })),
    },
  )
  expect(found.host.service.activeState).toBe(state)
  return found.results
}

describe.each(SHELLS)('etcdctl commands sent along with the host facts, under $name', ({ argv: shell }) => {
  it("get their arguments unchanged, without the host's environment variables", async () => {
    const words = [
      'a b',
      "c'd",
      '$HOME',
      '`id`',
      '',
      '"x"',
      '\\',
      ...Array.from({ length: 9 }, (_, n) => `w${n}`),
    ]
    const [first, second, ...more] = await runCommands(shell, [
      ['/bin/sh', '-c', 'printf "%s|" "$@"', 'x', ...words],
      ['/bin/sh', '-c', 'env'],
    ])
    expect(first).toEqual({ code: 0, stdout: `${words.join('|')}|`, stderr: '' })
    expect(second?.stdout).toContain('ETCDCTL_API=3')
    expect(second?.stdout).not.toMatch(/ETCDCTL_ENDPOINTS|proxy/)
    expect(more).toEqual([])
  })

  it('all run even if one fails, and each returns its own output', async () => {
    const failing = ['/bin/sh', '-c', 'echo out; echo err >&2; exit 5']
    expect(await runCommands(shell, [failing, ['/bin/echo', 'b']])).toEqual([
      { code: 5, stdout: 'out', stderr: 'err' },
      { code: 0, stdout: 'b', stderr: '' },
    ])
  })

  it('report a timeout', async () => {
    const [late] = await runCommands(shell, [['/bin/sleep', '30']], { timeoutMs: 300 })
    expect(late).toMatchObject({
      code: 124,
      stderr: expect.stringMatching(/no answer within 300 ms/) as string,
    })
  })

  it('do not run if the service is not active', async () => {
    expect(await runCommands(shell, [['/bin/echo', 'a']], { state: 'activating' })).toEqual([])
  })
})
