import { spawnSync } from 'node:child_process'
import { chmodSync, cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { pathOf } from '../workflows/workflow.js'

const IS_ROOT = process.getuid?.() === 0
const NO_SUDO = 'you are not root, and sudo failed (not in the sudoers file)'
const REASON = IS_ROOT ? 'root lacks CAP_SYS_ADMIN and CAP_NET_ADMIN' : NO_SUDO
const CAPABILITIES = '-sys_admin,-net_admin'
const UNPRIVILEGED = IS_ROOT ? ['setpriv', '--bounding-set', CAPABILITIES, '--inh-caps', CAPABILITIES] : []

const directory = mkdtempSync(join(tmpdir(), 'no-hosts-'))
const cache = join(directory, 'cache')
chmodSync(directory, 0o755)
writeFileSync(join(directory, 'sudo'), '#!/bin/sh\necho not in the sudoers file >&2\nexit 1\n')
chmodSync(join(directory, 'sudo'), 0o755)
// script/setup must not reinstall the packages while other tests use them.
writeFileSync(join(directory, 'npm'), '#!/bin/sh\n', { mode: 0o755 })
afterAll(() => rmSync(directory, { recursive: true }))

/** Runs a command, after optional variable assignments, with an empty cache and a sudo that refuses. */
const execute = (...command: readonly string[]) =>
  spawnSync('env', command, {
    cwd: pathOf('.'),
    encoding: 'utf8',
    env: { PATH: `${directory}:${process.env['PATH']}`, ETCD_DEPLOY_LAB_DIR: cache },
  })

describe('on a machine where hosts cannot boot', () => {
  it.each(['lab/lab check', 'lab/lab up 1', 'script/setup', 'script/bench'])(
    '%s fails with the reason before it downloads anything',
    (command) => {
      const { status, stderr } = execute(...UNPRIVILEGED, ...command.split(' '))
      expect(stderr).toContain(`hosts cannot boot on this machine: ${REASON}`)
      expect(status).toBe(1)
      expect(existsSync(cache)).toBe(false)
    },
  )

  it('lab/lab reports that sudo refused an ordinary user', () => {
    // Another user may be unable to read the checkout.
    for (const path of ['lab/lab', 'lab/lib'])
      cpSync(pathOf(path), join(directory, path), { recursive: true })
    execute('chmod', '-R', 'a+rX', directory)
    const asUser = IS_ROOT ? ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'] : []
    expect(execute(...asUser, join(directory, 'lab/lab'), 'check').stderr).toContain(NO_SUDO)
  })

  it.each([
    ['script/test --full compat', 0],
    ['script/test --full compat --strict', 1],
    ['GITHUB_ACTIONS=true script/test --full compat', 1],
  ])('%s reports the skipped tests and exits with %i', (command, failed) => {
    const { status, stdout } = execute(...UNPRIVILEGED, 'env', ...command.split(' '))
    expect(stdout).toMatch(/^compat .* SKIPPED/m)
    expect(stdout).toContain(`were skipped. Hosts cannot boot on this machine: ${REASON}`)
    expect(stdout).toContain(`\n0 passed, ${failed} failed, 1 skipped\n`)
    expect(status).toBe(failed)
  })
})
