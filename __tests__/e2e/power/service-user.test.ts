import { expect, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { HOSTS } from '../smoke/runs.js'
import { finding, findingsOf } from '../support/findings.js'
import { powerCluster } from './cluster.js'
import { cutPower, usePowerLab } from './disks.js'

const lab = usePowerLab()

/** useradd writes the user first, and then blocks on a FIFO in place of its temporary group file. */
const STOP_USERADD_HALFWAY = `set -e
mkfifo /etc/group+
setsid -f useradd --system --user-group etcd </dev/null >/dev/null 2>&1
timeout 30 sh -c 'until grep -q ^etcd: /etc/shadow; do sleep 0.1; done'
sync /etc`

const ADVICE = 'groupadd --system etcd'

test('after a power loss during useradd, the advised command lets the deploy finish', async () => {
  for (const host of HOSTS) await lab().on(host, STOP_USERADD_HALFWAY)
  await cutPower(lab(), HOSTS)
  for (const host of HOSTS) await lab().on(host, 'rm /etc/group+')
  const cluster = await powerCluster(lab(), HOSTS)
  const refused = await run(cluster.inputsFor('deploy'), cluster.options)
  expect(findingsOf(refused)).toEqual(
    HOSTS.map((host) => finding('group-missing', cluster.name(host), ADVICE)),
  )

  for (const host of HOSTS) await lab().on(host, ADVICE)
  await cluster.survive('deploy')
})
