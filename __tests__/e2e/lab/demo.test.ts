import { execFile, spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { NEW_VERSION } from '../../../lab/demo/versions.js'
import { pathOf } from '../../workflows/workflow.js'
import { blankHosts, e2eLab } from '../support/lab.js'

const execute = promisify(execFile)
const DEMO = pathOf('script/demo')
const THREE_LATENCIES = /outputs\.latencies: \{(?:"https:[^"]+":[\d.]+,?){3}\}/
const WORKFLOW_COMMAND = /^\s*::/m

test('the demo deploys, upgrades and checks a cluster on hosts', async () => {
  const lab = await e2eLab()
  await blankHosts(lab)
  const { stdout } = await execute(DEMO, { env: { ...process.env, DEMO_LAB: lab.lab } })
  expect(stdout).toContain('outputs.changed: false')
  expect(stdout.match(/etcd-\d: .*healthy again/g)).toHaveLength(3)
  expect(stdout).toContain(`outputs.version: ${NEW_VERSION}`)
  expect(stdout).toMatch(THREE_LATENCIES)
  expect(stdout).not.toMatch(WORKFLOW_COMMAND)
  expect(await lab.on(1, 'systemctl is-active etcd')).toBe('active\n')
})

describe('the demo in an unprivileged container', () => {
  let cache: string
  beforeAll(async () => {
    cache = mkdtempSync(join(tmpdir(), 'demo-cache-'))
    const { mirror } = await e2eLab()
    cpSync(join(mirror.dir, `v${NEW_VERSION}`), join(cache, `mirror/v${NEW_VERSION}`), { recursive: true })
  })
  afterAll(() => rmSync(cache, { recursive: true }))

  const startDemo = () =>
    execute('setpriv', ['--bounding-set', '-sys_admin,-net_admin', '--inh-caps', '-all', DEMO], {
      env: { ...process.env, ETCD_DEPLOY_LAB_DIR: cache, TMPDIR: cache },
    })
  const leftovers = (): readonly string[] => [
    ...readdirSync(cache).filter((name) => name.startsWith('etcd-deploy-demo-')),
    ...(spawnSync('pgrep', ['-af', `^${cache}/.*/etcd `], { encoding: 'utf8' }).stdout.match(/.+/g) ?? []),
  ]

  test('shows a passing and a failing health check on loopback, without a base system', async () => {
    const { stdout } = await startDemo()
    expect(stdout).toContain('Hosts cannot boot on this machine: root lacks CAP_SYS_ADMIN')
    expect(stdout).toMatch(THREE_LATENCIES)
    expect(stdout).toMatch(/outputs\.healthy: true.*Stop etcd-\d.*Error: .*outputs\.healthy: false/s)
    expect(stdout).toContain('The SSH deploy and the rolling upgrade were not shown.')
    expect(stdout).not.toMatch(WORKFLOW_COMMAND)
    expect(readdirSync(cache)).not.toContain('base')
    expect(leftovers()).toEqual([])
  })

  test('removes its members and their data when it is terminated', async () => {
    const demo = startDemo()
    await expect.poll(leftovers, { timeout: 60_000 }).toHaveLength(4)
    demo.child.kill('SIGTERM')
    await expect(demo).rejects.toMatchObject({ code: 143 })
    await expect.poll(leftovers, { timeout: 10_000 }).toEqual([])
  })
})
