import { expect } from 'vitest'
import { kindsOf } from '../../support/findings.js'
import { failed } from '../../support/refusal.js'
import { passed } from '../../support/shape.js'
import { oneMemberLife, virtualMachine } from './one-member.js'

const machine = virtualMachine('selinux')
const { lab, on, go, step } = machine

step('SELinux is enforcing', async () => {
  expect(await on('getenforce')).toBe('Enforcing')
})

step('a deploy is refused if the clock is an hour behind', async () => {
  await lab().command('clock', '1', '-1h')
  expect(kindsOf(failed(await go('deploy')))).toEqual(['clock-skew'])
  // The rest runs with a skew that is tolerated. A certificate that began at the runner's time would not be
  // valid yet.
  await lab().command('clock', '1', '-3s')
})

oneMemberLife(machine)

step('authentication is enabled by a login that needs a password for sudo', async () => {
  await lab().command('user', '1', 'deployer')
  await on(`set -e; echo deployer:hunter2 | chpasswd; restorecon -R /home/deployer
echo 'deployer ALL=(ALL) ALL' >/etc/sudoers.d/deployer`)
  const login = { 'ssh-user': 'deployer', 'sudo-password': 'hunter2' }
  passed(await go('deploy', { ...login, users: 'monitor: { root: true }', authentication: 'true' }))
})

step('SELinux has denied nothing to etcd or to the action', async () => {
  expect(await on('getenforce')).toBe('Enforcing')
  const audit = await on('journalctl --no-pager -o cat _TRANSPORT=audit')
  const denials = audit.match(/avc: +denied.*/g) ?? []
  // Debian's policy denies some accesses of udev and systemd-tmpfiles at every boot, which shows that the log
  // works.
  expect(denials).not.toEqual([])
  expect(denials.filter((line) => !/ scontext=\w+:\w+:(?:udev|systemd_tmpfiles)_t:/.test(line))).toEqual([])
})
