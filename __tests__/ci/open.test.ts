import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { openCi } from '../../src/ci/open.js'
import type { Ci, System } from '../../src/ci/port.js'

describe('the log and output adapter for the detected CI system', () => {
  let dir: string
  let written: string
  beforeEach(async () => {
    dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-open-'))
    written = ''
  })
  afterEach(async () => {
    process.exitCode = undefined
    await rm(dir, { recursive: true })
  })

  const open = (system: System, env: NodeJS.ProcessEnv = {}, isTTY = false): Promise<Ci> => {
    const stdout = {
      isTTY,
      columns: 9,
      write: (text: string) => (written += text),
    } as unknown as NodeJS.WriteStream
    return openCi(system, {
      redact: (text) => text.replaceAll('hunter22', '***'),
      env,
      stdout,
      stderr: stdout,
      directory: dir,
    })
  }

  const cases: readonly [
    name: string,
    system: System,
    env: NodeJS.ProcessEnv,
    isTTY: boolean,
    log: string,
  ][] = [
    ['prints plain lines on Woodpecker', 'woodpecker', {}, true, '*** going on\n'],
    ['prints plain lines without a terminal', 'command-line', {}, false, '*** going on\n'],
    ['prints plain lines on a dumb terminal', 'command-line', { TERM: 'dumb' }, true, '*** going on\n'],
    ['uses one progress line on a terminal', 'command-line', { TERM: 'xterm' }, true, '\r\x1b[2K*** goin'],
  ]
  it.each(cases)('%s', async (_, system, env, isTTY, log) => {
    const ci = await open(system, env, isTTY)
    ci.progress('hunter22 going on')
    expect(written).toBe(log)
  })

  it("uses GitLab's sections and dotenv format", async () => {
    const ci = await open('gitlab')
    await ci.group('A', async () => ci.showHeading?.())
    ci.output('members', '[{"a":1}]')
    ci.output('failure', 'no key below /app/$SYS')
    expect(written).toContain(':etcd_deploy_1\r\x1b[0KA\n')
    expect(await readFile(join(dir, 'etcd-deploy.env'), 'utf8')).toBe(
      'ETCD_DEPLOY_OUTPUT_MEMBERS=[{"a":1}]\nETCD_DEPLOY_OUTPUT_FAILURE=no key below /app/$$SYS\n',
    )
  })

  it.each(['woodpecker', 'command-line'] as const)('writes outputs in shell format on %s', async (system) => {
    const ci = await open(system)
    ci.output('members', '[{"a":1}]')
    expect(await readFile(join(dir, 'etcd-deploy.env'), 'utf8')).toBe(
      `ETCD_DEPLOY_OUTPUT_MEMBERS='[{"a":1}]'\n`,
    )
  })

  it.each([
    [{}, ''],
    [{ ETCD_DEPLOY_DEBUG: 'true' }, 'debug: deep\n'],
    [{ CI_DEBUG_TRACE: 'true' }, 'debug: deep\n'],
  ])('with the environment %j prints "%s" for a debug message', async (env, log) => {
    const ci = await open('gitlab', env)
    ci.debug('deep')
    expect(written).toBe(log)
  })

  it('sets the exit code to 1 on failure', async () => {
    const ci = await open('gitlab')
    ci.fail('no')
    expect(process.exitCode).toBe(1)
  })
})
