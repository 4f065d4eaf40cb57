import { fetchBinaries } from '../lab.js'
import { withLoopbackCluster } from './loopback-cluster.js'
import type { Presenter } from './presenter.js'
import { NEW_VERSION } from './versions.js'

/** Shows a passing and a failing health check without hosts or root. */
export const demoOnLoopback = async (show: Presenter): Promise<void> => {
  const binaries = fetchBinaries(NEW_VERSION)
  // The action downloads etcdctl unless it finds one on PATH.
  process.env['PATH'] = `${binaries}:/usr/bin:/bin`

  show.step(`Start three etcd ${NEW_VERSION} members with mTLS on loopback`)
  await withLoopbackCluster(binaries, async ({ members, inputs }) => {
    show.print(...members.map(({ name, endpoint }) => `${name}  ${endpoint}`))
    const health = { ...inputs, operation: 'health' }

    show.step('Check health and read the latencies in milliseconds')
    const { leader } = await show.action(health, { outputs: ['healthy', 'latencies'] })

    const follower = members.findLast(({ name }) => name !== leader)!
    show.step(`Stop ${follower.name} and check again (this check is expected to fail)`)
    await follower.stop()
    await show.action({ ...health, 'health-timeout': '5s' }, { exitCode: 1, outputs: ['healthy'] })
    show.print('The action exited with 1, which fails the job in a workflow.')
  })

  show.finish(
    'The cluster has been removed.',
    'The SSH deploy and the rolling upgrade were not shown. To see them, run script/demo on Debian or Ubuntu',
    'with root access, in a virtual machine or a privileged container if necessary.',
  )
}
