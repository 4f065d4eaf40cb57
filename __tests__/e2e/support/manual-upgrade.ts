import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Lab } from '../../../lab/lab.js'

/** Replaces a member's binary and starts the member without the action. The member may fail to start. */
export const upgradeManually = async (lab: Lab, host: number, version: string): Promise<void> => {
  const { file } = lab.mirror.archives[version]!
  const home = join(lab.dir, `hosts/${host}/root/root`)
  await promisify(execFile)('tar', ['-xzf', file, '-C', home, '--strip-components=1', '--no-same-owner'])
  await lab.on(
    host,
    'systemctl stop etcd; rm /opt/kube/bin/etcd; install -m 755 /root/etcd /opt/kube/bin/etcd; systemctl start etcd || true',
  )
}
