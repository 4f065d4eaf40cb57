/** Which inputs each operation uses. The help and the completions of shells are made from this table. */
import { type Operation, operationAndMode, OPERATIONS, type OperationWord } from '../cluster/operations.js'
import { INPUT_NAMES, type InputName } from '../inputs/table.js'

const startingWith = (prefix: string): readonly InputName[] =>
  INPUT_NAMES.filter((name) => name.startsWith(prefix))

/** How hosts are reached, and which etcd on them is meant. */
const ON_HOSTS: readonly InputName[] = [
  'cluster',
  'config',
  'hosts',
  ...startingWith('ssh-'),
  'bin-dir',
  'ca-dir',
  'data-dir',
  'wal-dir',
  'service-name',
  'service-user',
  'client-port',
  'peer-port',
  'summary',
]

const LOGIN: readonly InputName[] = ['etcd-user', 'etcd-password']
const CLIENT: readonly InputName[] = ['ca-cert', 'client-cert', 'client-key']
const SIGNER: readonly InputName[] = ['ca-cert', 'ca-key', 'ca-sign-command']
const RELEASE: readonly InputName[] = ['version', 'download-base-url', 'archive', 'archive-sha256']
const HOOKS: readonly InputName[] = ['before-member', 'after-member']
const VERDICT: readonly InputName[] = ['health-timeout', 'max-latency']
const APPROVAL: readonly InputName[] = ['expect-cluster-id', 'expect-plan']
const IN_TURN: readonly InputName[] = ['allow-downtime', 'soak', 'max-write-gap', 'canary', ...HOOKS]

const NEW_SNAPSHOT: readonly InputName[] = [
  'snapshot-dir',
  'snapshot-keep',
  'snapshot-download',
  'snapshot-encrypt-to',
  'snapshot-verify',
]

const OLD_SNAPSHOT: readonly InputName[] = [
  'snapshot-dir',
  'restore-from',
  'snapshot-identity',
  'allow-unhashed-snapshot',
  'restore-leases',
]

/** What a member is made of, in a deploy and in a restore. */
const MEMBERS: readonly InputName[] = [
  ...SIGNER,
  ...RELEASE,
  'allow-even-members',
  'certificate-mode',
  'certificate-subject',
  'certificate-sans',
  'certificate-key',
  'certificate-days',
  'renew-before',
  'hardening',
  'local-http-listener',
  'metrics-urls',
  'keep-proxy',
  'etcd-args',
  'max-fsync',
  'snapshot',
  'allow-v2-loss',
  'confirm',
  'gone-members',
]

/** The inputs of an operation, and of its plan. */
export interface InputsUsed {
  /** Those that say what it does. Its help explains them. */
  readonly own: readonly InputName[]
  /** Those that say how it reaches the cluster and its tools. Its help only names them. */
  readonly access: readonly InputName[]
}

const USED: Readonly<Record<Operation, InputsUsed>> = {
  deploy: {
    own: [
      ...MEMBERS,
      ...NEW_SNAPSHOT,
      ...IN_TURN,
      ...VERDICT,
      ...APPROVAL,
      'prune',
      'ca-rotation',
      'users',
      'user-passwords',
      'authentication',
      'client-certificates',
      'layout',
      'tls',
      'move-data',
      'allow-downgrade',
      'cluster-token',
      'cluster-state',
      'cancel-restore',
      'force-new-cluster',
    ],
    access: [...ON_HOSTS, ...LOGIN, ...CLIENT],
  },
  health: {
    own: [
      ...VERDICT,
      'fail-on',
      'expect-cluster-id',
      'commit-probe',
      'max-snapshot-age',
      'client-certificates',
    ],
    access: [...ON_HOSTS, ...LOGIN, ...CLIENT, ...SIGNER, ...RELEASE, 'renew-before', 'snapshot-dir'],
  },
  status: {
    own: ['max-latency', 'fail-on', 'expect-cluster-id', 'commit-probe', 'max-snapshot-age'],
    access: [...ON_HOSTS, ...LOGIN, ...CLIENT, ...RELEASE, 'renew-before', 'snapshot-dir'],
  },
  diagnose: { own: ['expect-cluster-id'], access: [...ON_HOSTS, ...LOGIN] },
  backup: {
    own: [...NEW_SNAPSHOT, ...APPROVAL, 'remove-old-data'],
    access: [...ON_HOSTS, ...LOGIN, ...CLIENT, ...RELEASE],
  },
  defrag: {
    own: ['defrag-threshold', 'recover-space', ...IN_TURN, ...VERDICT, ...APPROVAL],
    access: [...ON_HOSTS, ...LOGIN, ...CLIENT, 'ca-key'],
  },
  restart: {
    own: [...IN_TURN, ...VERDICT, ...APPROVAL],
    access: [...ON_HOSTS, ...LOGIN, ...CLIENT, 'ca-key'],
  },
  reboot: {
    own: ['reboot-when', 'reboot-timeout', ...IN_TURN, ...VERDICT, ...APPROVAL],
    access: [...ON_HOSTS, ...LOGIN, ...CLIENT, 'ca-key'],
  },
  snapshots: { own: ['snapshot-dir'], access: ON_HOSTS },
  restore: {
    own: [...OLD_SNAPSHOT, ...APPROVAL, ...HOOKS, 'confirm', 'gone-members', 'allow-v2-loss', 'snapshot'],
    access: [...ON_HOSTS, ...LOGIN, ...MEMBERS, ...NEW_SNAPSHOT, ...VERDICT],
  },
  'restore-keys': {
    own: [...OLD_SNAPSHOT, ...APPROVAL, 'restore-keys', 'restore-overwrite'],
    access: [...ON_HOSTS, ...LOGIN, ...VERDICT, ...RELEASE],
  },
  destroy: { own: [...APPROVAL, 'confirm', 'gone-members', 'remove-data'], access: ON_HOSTS },
}

/** Returns the inputs that an operation uses, each once, in the order of action.yml. */
export const inputsUsedBy = (word: OperationWord): InputsUsed => {
  const { operation, mode } = operationAndMode(word)
  const { own, access } = USED[operation]
  const reach = OPERATIONS[operation].endpoints ? [...access, 'endpoints'] : access
  // A plan shows the digest that the operation itself then expects.
  const names = INPUT_NAMES.filter((name) => mode === 'do' || name !== 'expect-plan')
  return {
    own: names.filter((name) => own.includes(name)),
    access: names.filter((name) => reach.includes(name) && !own.includes(name)),
  }
}
