import { expect, test } from 'vitest'
import { HOSTS } from '../smoke/runs.js'
import { powerCluster } from './cluster.js'
import { cutPower, usePowerLab } from './disks.js'

const lab = usePowerLab()

/**
 * This is how 1.1.0 ran useradd. It writes the user first, and then blocks on a FIFO in place of its temporary
 * group file.
 */
const STOP_USERADD_HALFWAY = `set -e
mkfifo /etc/group+
setsid -f useradd --system --no-create-home --home-dir /nonexistent --user-group etcd </dev/null >/dev/null 2>&1
timeout 30 sh -c 'until grep -q ^etcd: /etc/shadow; do sleep 0.1; done'
sync /etc`

test('a deploy completes the service user after a power loss during useradd', async () => {
  for (const host of HOSTS) await lab().on(host, STOP_USERADD_HALFWAY)
  await cutPower(lab(), HOSTS)
  for (const host of HOSTS) await lab().on(host, 'rm /etc/group+')
  const cluster = await powerCluster(lab(), HOSTS)
  expect((await cluster.go('plan')).log).toContain('the user etcd has no group yet')

  await cluster.survive('deploy')
  for (const host of HOSTS) expect((await lab().on(host, 'id -gn etcd')).trim()).toBe('etcd')
})
