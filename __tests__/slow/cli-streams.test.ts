import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, it, onTestFinished } from 'vitest'
import { NODE } from '../../lab/node-binary.js'
import { OUTPUT_NAMES } from '../../src/report/outputs.js'
import { quote } from '../../src/ssh/shell.js'
import { startServer } from '../ssh/server.js'
import { homeWith } from '../terminal/home.js'
import { pathOf } from '../workflows/workflow.js'

/** Runs `status` against a host that accepts the default key, and then refuses every command. */
const statusWithDefaultKey = async (args: readonly string[], variables = {}, operation = 'status') => {
  const server = await startServer({ refuseExec: true, forwarding: 'prohibited' })
  onTestFinished(() => server.close())
  const { home } = homeWith({ '.ssh/id_ed25519': server.userKey, '.ssh/known_hosts': server.knownHosts })
  const all = [operation, '--hosts=127.0.0.1', `--ssh-port=${server.port}`, '--health-timeout=1s', ...args]
  const options = { cwd: home, env: { PATH: process.env['PATH'], HOME: home, ...variables } }
  const streams = await new Promise<{ stdout: string; stderr: string; exitCode: unknown }>((resolve) => {
    execFile(NODE, [pathOf('dist/index.js'), ...all], options, (error, stdout, stderr) =>
      resolve({ stdout, stderr, exitCode: error?.code }),
    )
  })
  return { ...streams, usedKey: server.attempts.includes('signature') }
}

it('the CLI uses the default SSH key for --hosts, and reports that on standard error', async () => {
  const { stdout, stderr, usedKey } = await statusWithDefaultKey([])
  expect(usedKey, stderr).toBe(true)
  expect(stderr).toContain('Using SSH keys from ~/.ssh/id_ed25519.\nHost keys are checked against')
  expect(stdout).not.toMatch(/keys|so far/)
})

it('the CLI does not use the default SSH key in CI, or instead of an empty flag', async () => {
  expect((await statusWithDefaultKey([], { CI: 'true' })).usedKey).toBe(false)
  expect((await statusWithDefaultKey(['--ssh-private-key='])).usedKey).toBe(false)
})

it.each(['status', 'health', 'diagnose', 'plan', 'backup', 'snapshots', 'defrag', 'restart', 'plan-destroy'])(
  'etcd-deploy %s exits with 2 if the host needs an SSH key and none is set',
  async (operation) => {
    const { exitCode, stderr } = await statusWithDefaultKey([], { CI: 'true' }, operation)
    expect(exitCode, stderr).toBe(2)
    expect((await statusWithDefaultKey([], {}, operation)).exitCode).toBe(1)
  },
)

it('the CLI prints every output with --json', async () => {
  const { stdout } = await statusWithDefaultKey(['--json'])
  const { outputs } = JSON.parse(stdout) as { outputs: Record<string, string> }
  expect(Object.keys(outputs).sort()).toEqual([...OUTPUT_NAMES].sort())
  expect(outputs['healthy']).toBe('false')
})

it("the CLI hides a secret in a command's error in the report of --json", async () => {
  const secret = 'correcthorsebattery'
  const { stdout, stderr } = await statusWithDefaultKey(
    ['--json', `--ssh-proxy-command=echo denied for ${secret} >&2; false %h`],
    { ETCD_DEPLOY_SUDO_PASSWORD: secret },
  )
  expect(stdout).toContain('denied for ***')
  expect(stdout + stderr).not.toContain(secret)
})

it('the CLI prompts at the terminal even if both output streams are piped', async () => {
  const program = `const { askYesOrNo, processPrompt } = require('./src/terminal/question.ts')
    askYesOrNo(processPrompt(), 'Go on?').then((answer) => console.log('answer', answer))`
  const line = `${quote(process.execPath)} --import tsx -e ${quote(program)} 2>&1 | cat`
  const child = spawn('script', ['-qec', line, '/dev/null'], {
    cwd: pathOf('.'),
    env: { PATH: process.env['PATH'] },
  })
  onTestFinished(() => void child.kill())
  let screen = ''
  child.stdout.on('data', (chunk: Buffer) => {
    const wasAsked = screen.includes('[y/N]')
    screen += chunk.toString()
    if (!wasAsked && screen.includes('[y/N]')) child.stdin.write('y\r')
  })
  await once(child, 'close')
  expect(screen).toContain('answer true')
})
