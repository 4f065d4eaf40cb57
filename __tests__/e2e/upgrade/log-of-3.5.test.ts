import { copyFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { fetchBinaries } from '../../../lab/lab.js'
import { adopt } from '../support/adopted.js'
import { blankHosts, e2eLab, EARLY_37, LATEST, missingIn } from '../support/lab.js'

const [V35, V36] = LATEST
const HOSTS = [1, 2, 3]

test(
  'a cluster that another tool has upgraded to 3.6 starts on 3.7, although its log has entries of 3.5',
  { timeout: 10 * 60_000 },
  async ({ skip }) => {
    const lab = await e2eLab()
    skip(missingIn(lab, [V35, V36, EARLY_37]).length > 0)
    const cluster = await adopt(lab, 'kubespray', HOSTS, V35)
    try {
      for (const host of HOSTS) {
        for (const tool of ['etcd', 'etcdctl', 'etcdutl']) {
          const path = join(lab.dir, `hosts/${host}/root/usr/local/bin`, tool)
          await rm(path)
          await copyFile(join(fetchBinaries(V36), tool), path)
        }
        await lab.on(host, 'systemctl restart etcd')
      }
      const { outputs, log } = await cluster.succeed('deploy', { version: EARLY_37 })
      expect(log).toContain('every member has saved a raft snapshot')
      const endpoints = JSON.parse(outputs['endpoints']!) as readonly { version: string }[]
      expect(endpoints.map(({ version }) => version)).toEqual(HOSTS.map(() => EARLY_37))
    } finally {
      await blankHosts(lab, HOSTS)
    }
  },
)
