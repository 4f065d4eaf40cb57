/** Support for tests of `users` and `authentication`. */
import { randomBytes } from 'node:crypto'
import type { Lab } from '../../../lab/lab.js'

/** Returns a password that no file of the repository has, with characters that a shell would read. */
export const newPassword = (): string => `${randomBytes(8).toString('hex')}'$x"\\:=#`

/** A shell command that lists the leftovers of enabling or disabling authentication on a host. */
export const LEFT_OF_SWITCH =
  'ls -d /var/lib/etcd-deploy/*/authentication /var/lib/etcd-deploy/*/users 2>/dev/null; ' +
  'systemctl list-units --all --plain --no-legend "etcd-deploy-*"'

/** Checks whether authentication is on, by a made-up login. `etcdctl` is a command line on the first host. */
export const authenticationIsOn = async (lab: Lab, etcdctl: string): Promise<boolean> => {
  const said = await lab.on(1, `${etcdctl} --dial-timeout=10s --user=nobody:nothing member list 2>&1 || :`)
  if (!/started|authentication failed/.test(said)) throw new Error(said)
  return said.includes('authentication failed')
}
