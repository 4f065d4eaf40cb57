import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { partsOf } from '../support/findings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { makeToolCache, shownLog } from '../support/shape.js'

/** A compromised blank host, whose replies try to control the runner or to exhaust its CPU. */
let lab: Lab
let cache: Awaited<ReturnType<typeof makeToolCache>>

beforeAll(async () => {
  lab = await e2eLab()
  cache = await makeToolCache()
  await resetHosts(lab, [1])
})
afterAll(async () => {
  await lab?.on(1, 'rm -f /etc/systemd/system/etcd.service; systemctl daemon-reload')
  await cache?.remove()
})

const plan = async () =>
  run(
    { ...(await lab.inputs([1], VERSION)), operation: 'plan', 'cluster-token': 'etcd-cluster-0' },
    cache.options,
  )

test('control characters in a unit file cannot inject log lines or workflow commands', async () => {
  const steering = '/srv/x\\r::error::steered\\r##[error]z\\033[2J\\r::stop-commands::w'
  await lab.on(
    1,
    `printf '[Service]\\nExecStart=/opt/kube/bin/etcd "--data-dir=${steering}"\\n' >/etc/systemd/system/etcd.service; systemctl daemon-reload`,
  )
  const result = await plan()
  const log = shownLog(result)
  expect(log).toContain('steered')
  expect(log).not.toContain('\u001b')
  for (const line of log.split(/[\r\n]/))
    expect(line).not.toMatch(/^\s*(::error::steered|##\[|::stop-commands)/)
  expect(result.summary).not.toContain('\u001b')
  expect(result.summary).not.toContain('\r')
})

test('a unit file with very long runs of spaces does not stall a run', async () => {
  const blanks = `$(head -c 200000 /dev/zero | tr "\\\\0" " ")`
  await lab.on(
    1,
    `b="${blanks}"; printf '%s\\n' '[Service]' "Environment=A=$b\\\\" "$b" "ExecStart=/bin/true$b--x" "Description=$b." >/etc/systemd/system/etcd.service; ` +
      'systemctl daemon-reload',
  )
  expect(Number(await lab.on(1, 'stat -c %s /etc/systemd/system/etcd.service'))).toBeGreaterThan(800_000)
  const result = await plan()
  expect(partsOf(result)).toContain('Inspect the hosts')
  expect(result.exitCode).not.toBeNull()
  // A slow parser takes more than a minute here.
  expect(result.tookMs).toBeLessThan(25_000)
})
