/** The action reads another tool's environment files and specifiers as systemd does. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { adopt } from '../support/adopted.js'
import { kindsOf } from '../support/findings.js'
import { blankHosts, e2eLab } from '../support/lab.js'

const SUITES = ['TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256', 'TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256']
/** Each must mean to the action what it means to systemd, or the variable would seem to be edited. */
const SPECIFIERS = [...'nNpPjJiIfHlqmbvaowWBMAyYhugUGCELStTVd'].map((letter) => `%${letter}`).join(' ')
const CHANGE = { 'etcd-args': '--max-wals=7', 'allow-downtime': 'true' }

let lab: Lab
beforeAll(async () => {
  lab = await e2eLab(1)
})
afterAll(() => blankHosts(lab, [1]))

test('line continuations, spaces around = and systemd specifiers are not reported as edits, but a real edit is', async () => {
  const cluster = await adopt(lab, 'by-hand', [1])
  await lab.on(
    1,
    `cat >/etc/etcd/$(uname -n).env <<'END'
ETCD_CIPHER_SUITES="${SUITES.join(',\\\n')}"
ETCD_SNAPSHOT_COUNT = 20000
END
echo ETCD_MAX_SNAPSHOTS=6 >/etc/etcd/$(uname -r).env
sed -i -e 's|^User=etcd|&\\nEnvironmentFile=/etc/etcd/%H.env\\nEnvironmentFile=/etc/etcd/%v.env|' \\
  -e 's|^Restart=|Environment="ETCD_NOTE=${SPECIFIERS}"\\n&|' \\
  -e 's|/etc/etcd/certs|%E/etcd/certs|' /etc/systemd/system/etcd3.service
systemctl daemon-reload; systemctl restart etcd3`,
  )
  await cluster.succeed('deploy', CHANGE)
  expect(await lab.on(1, 'cat /etc/systemd/system/etcd3.service.d/*.conf')).toContain('%E/etcd/certs')
  expect((await cluster.succeed('plan', CHANGE)).outputs['plan-kind']).toBe('none')

  await lab.on(1, 'sed -i s/20000/30000/ /etc/etcd/$(uname -n).env')
  const edited = await cluster.refusal('plan', { ...CHANGE, 'etcd-args': '--max-wals=8' })
  expect(kindsOf(edited)).toEqual(['edited-since-start'])
  expect(edited.failure).toMatch(/ETCD_SNAPSHOT_COUNT \(\/etc\/etcd\/\S+\.env, line 3\)/)

  // A stopped member has no process to read the expanded paths from.
  await lab.on(1, 'systemctl stop etcd3')
  await cluster.succeed('deploy')
}, 300_000)
