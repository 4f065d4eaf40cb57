import { execFileSync } from 'node:child_process'
import { labUp } from '../lab.js'
import type { Presenter } from './presenter.js'
import { NEW_VERSION, OLD_VERSION } from './versions.js'

const HOSTS = [1, 2, 3]

/** Shows a deploy, a gated rolling upgrade and a health check on lab hosts, and leaves the cluster running. */
export const demoOnHosts = async (show: Presenter, labName: string): Promise<void> => {
  // labUp would do this too, but without showing its progress.
  execFileSync('script/setup', { stdio: 'inherit' })

  show.step('Boot three blank hosts (containers with systemd and sshd)')
  const lab = await labUp(labName, HOSTS.length, [OLD_VERSION, NEW_VERSION])
  await lab.command('reset', ...HOSTS.map(String))
  const hosts = HOSTS.map((number) => `${lab.hosts[number - 1]?.address} name=etcd-${number}`)
  show.print(...hosts)
  const initial = { ...(await lab.inputs(HOSTS, OLD_VERSION)), hosts: hosts.join('\n') }
  const upgraded = { ...(await lab.inputs(HOSTS, NEW_VERSION)), hosts: hosts.join('\n') }

  show.step(`Deploy etcd ${OLD_VERSION} with mTLS over SSH`)
  await show.action(initial, { expand: /health/i })

  show.step('Deploy again with the same inputs')
  await show.action(initial, { outputs: ['changed'] })

  show.step(`Plan an upgrade to ${NEW_VERSION}`)
  const plan = await show.action({ ...upgraded, operation: 'plan' }, { outputs: ['plan-digest'] })

  show.step('Approve that plan with expect-plan, and upgrade one member at a time')
  await show.action(
    { ...upgraded, 'expect-plan': plan['plan-digest']! },
    { expand: /^Roll/, outputs: ['version'] },
  )

  show.step('Check health and read the latencies in milliseconds')
  await show.action({ ...upgraded, operation: 'health' }, { outputs: ['healthy', 'latencies'] })

  show.finish(
    'The cluster is still running.',
    `  Inspect a member:  lab/lab --lab ${labName} exec 1 -- systemctl status etcd`,
    `  Remove the hosts:  lab/lab --lab ${labName} down`,
  )
}
