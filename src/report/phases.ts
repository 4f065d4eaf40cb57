import type { MemberPhase } from './outcome.js'

const PHASE_DESCRIPTIONS: Readonly<Record<MemberPhase['phase'], string>> = {
  preparation: 'preparing the change',
  'earlier run': 'confirming or rolling back the change of an earlier run',
  gate: 'checking that all others are healthy before it is stopped',
  'before-member': 'running before-member',
  'hand over': 'transferring leadership',
  arm: 'starting the rollback timer',
  swap: 'replacing its files',
  restart: 'restarting',
  reboot: 'rebooting its host',
  defragment: 'defragmenting its database',
  add: 'being added as a learner',
  start: 'being started for the first time',
  'catch up': 'catching up with the leader',
  promote: 'being promoted to a voter',
  remove: 'being removed from the member list',
  move: 'being moved',
  prove: 'checking with new connections that its new certificate is accepted',
  join: 'waiting for it to become healthy',
  soak: 'checking that it stays healthy',
  'compare health': 'checking that its restart caused no new problem',
  confirm: 'confirming',
  'gate after': 'checking that all are healthy',
  'after-member': 'running after-member',
  'other services': 'waiting for the services that stopped with it',
  revert: 'being rolled back',
  look: 'checking all members',
  choose: 'waiting until it is safe to continue with the next member',
  'compare data': "comparing the members' data",
  'whole cluster': 'waiting until the whole cluster is healthy',
}

/** Returns a text such as "etcd-2: restarting". */
export const describePhase = ({ member, phase }: MemberPhase): string =>
  `${member === '' ? '' : `${member}: `}${PHASE_DESCRIPTIONS[phase]}`
