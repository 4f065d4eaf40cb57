/** An alias in ~/.ssh/config exists only on this machine, so a member cannot advertise it. */
import { isLoopbackAddress } from '../cluster/addresses.js'
import { defaultMemberName, isIpAddress, type Member } from '../cluster/member.js'
import type { InitEnvironment } from './request.js'

/**
 * If a new member's address is an SSH alias, returns the member with the alias's `HostName` as its address,
 * and the alias as its default name. Otherwise returns it unchanged. `all` is every member of the cluster.
 */
export const withoutSshAlias = async (
  member: Member,
  all: readonly Member[],
  { findRoute, dialog }: Pick<InitEnvironment, 'findRoute' | 'dialog'>,
): Promise<Member> => {
  const { address: alias, ssh } = member
  // A HostName on loopback, or one that several hosts share, is a forwarded port instead of the host itself.
  const isForwarded = isLoopbackAddress(ssh.host) || all.filter((one) => one.ssh.host === ssh.host).length > 1
  if (isIpAddress(alias) || alias === ssh.host || isForwarded) return member
  // With a proxy command, the lookup skips the jump hosts, which do not matter here.
  const texts: Readonly<Record<string, string>> = { hosts: alias, 'ssh-proxy-command': 'unused' }
  const route = await findRoute?.((input) => texts[input] ?? '')
  if (route?.hops.at(-1)?.target.host !== ssh.host) return member
  dialog.print(`${alias} is an SSH alias, so its member will advertise ${ssh.host}.`)
  return {
    ...member,
    address: ssh.host,
    name: member.name === defaultMemberName(alias) ? alias : member.name,
  }
}
