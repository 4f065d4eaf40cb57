/**
 * One row for each input of action.yml, which holds the descriptions and defaults. Validation, masking, help,
 * completions and schemas derive from this table. spec-types.ts explains all columns. The main ones:
 * - `usedBy`: the operations that read the input.
 * - `inClusterFile`: whether etcd-clusters.yml may set it. With a `warning`, it may, but should not.
 * - `commonOptionOf`: the operations whose help lists it under "Common options"; `true` for all of `usedBy`.
 * - `guard`: the input is a safeguard, so an empty value is refused.
 * - `retained`: if the input is omitted, an existing cluster retains its setting.
 */
import { type Operation, OPERATIONS } from '../cluster/operations.js'
import type { InputTable } from './spec-types.js'

const ALL = Object.keys(OPERATIONS) as readonly Operation[]
const CONFIGURING = ALL.filter((operation) => OPERATIONS[operation].configuresMembers)
const LOCKING = ALL.filter((operation) => OPERATIONS[operation].locks)
const WITHOUT_SSH = ALL.filter((operation) => OPERATIONS[operation].endpoints)
const CHECKS = ['health', 'status'] as const
const RESTORES = ['restore', 'restore-keys'] as const
const ROLLING = ['deploy', 'defrag', 'restart', 'reboot'] as const
const SNAPSHOTTING = ['deploy', 'backup', 'restore'] as const
const DOWNLOADING = [...CHECKS, ...RESTORES, 'deploy', 'backup'] as const
const USING_ETCD_LOGIN = [...CHECKS, ...RESTORES, ...ROLLING, 'diagnose', 'backup'] as const

export const INPUTS = {
  // Operation and target
  operation: { type: 'text', usedBy: [], inClusterFile: false },
  cluster: { type: 'text', usedBy: ALL, inClusterFile: false, isClusterSpecific: true },
  config: { type: 'local-path', usedBy: ALL, inClusterFile: false, commonOptionOf: true },
  reports: { type: 'local-path', usedBy: [], inClusterFile: false },
  hosts: { type: 'list', usedBy: ALL, inClusterFile: true, commonOptionOf: true, isClusterSpecific: true },
  endpoints: {
    type: 'list',
    usedBy: WITHOUT_SSH,
    inClusterFile: true,
    commonOptionOf: true,
    isClusterSpecific: true,
  },
  'allow-even-members': { type: 'boolean', usedBy: CONFIGURING, inClusterFile: true },
  prune: { type: 'boolean', usedBy: ['deploy'], inClusterFile: true },
  'expect-cluster-id': {
    type: 'text',
    usedBy: [...USING_ETCD_LOGIN, 'destroy'],
    inClusterFile: true,
    isClusterSpecific: true,
    guard: { risk: 'any cluster would be accepted', optOut: 'none' },
  },

  // SSH
  'ssh-user': { type: 'text', usedBy: ALL, inClusterFile: true, commonOptionOf: true },
  'ssh-port': { type: 'number', usedBy: ALL, inClusterFile: true },
  'ssh-private-key': { type: 'private-key', usedBy: ALL, inClusterFile: false, commonOptionOf: true },
  'ssh-passphrase': { type: 'password', usedBy: ALL, inClusterFile: false },
  'sudo-password': { type: 'password', usedBy: ALL, inClusterFile: false },
  'ssh-certificate': { type: 'certificate', usedBy: ALL, inClusterFile: true },
  'ssh-known-hosts': { type: 'known-hosts', usedBy: ALL, inClusterFile: true, mayLookLikeKey: true },
  'ssh-host-key-checking': { type: ['strict', 'accept-new'], usedBy: ALL, inClusterFile: true },
  'ssh-jump': { type: 'list', usedBy: ALL, inClusterFile: true },
  'ssh-proxy-command': { type: 'command', usedBy: ALL, inClusterFile: true, mayLookLikeKey: true },
  'wait-for-hosts': { type: 'duration', usedBy: ALL, inClusterFile: true },

  // Certificates
  'ca-cert': {
    type: 'certificate',
    usedBy: [...ROLLING, ...CHECKS, 'backup', 'restore'],
    inClusterFile: true,
  },
  'ca-key': {
    type: 'private-key',
    usedBy: [...ROLLING, 'health', 'restore'],
    inClusterFile: false,
    commonOptionOf: ['deploy'],
  },
  'ca-sign-command': {
    type: 'command',
    usedBy: ['deploy', 'health', 'restore'],
    inClusterFile: true,
    mayLookLikeKey: true,
  },
  'ca-rotation': { type: ['pause', 'finish'], usedBy: ['deploy'], inClusterFile: true },
  'client-cert': { type: 'certificate', usedBy: [...ROLLING, ...CHECKS, 'backup'], inClusterFile: true },
  'client-key': { type: 'private-key', usedBy: [...ROLLING, ...CHECKS, 'backup'], inClusterFile: false },
  'etcd-user': { type: 'text', usedBy: USING_ETCD_LOGIN, inClusterFile: true },
  'etcd-password': { type: 'password', usedBy: USING_ETCD_LOGIN, inClusterFile: false },
  users: { type: 'mapping', usedBy: ['deploy'], inClusterFile: true, mayLookLikeKey: true },
  'user-passwords': { type: 'password', usedBy: ['deploy'], inClusterFile: false },
  authentication: { type: 'boolean', usedBy: ['deploy'], inClusterFile: true },
  'client-certificates': {
    type: 'list',
    usedBy: ['deploy', 'health'],
    inClusterFile: true,
    commonOptionOf: ['health'],
    isClusterSpecific: true,
  },
  'certificate-mode': {
    type: ['per-member', 'shared'],
    usedBy: CONFIGURING,
    inClusterFile: true,
    retained: { newClusterDefault: 'per-member' },
  },
  'certificate-subject': {
    type: 'text',
    usedBy: CONFIGURING,
    inClusterFile: true,
    retained: { newClusterDefault: 'C=CN,ST=HangZhou,L=XS,O=k8s,OU=System,CN=etcd' },
  },
  'certificate-sans': { type: 'list', usedBy: CONFIGURING, inClusterFile: true, retained: {} },
  'certificate-key': {
    type: ['rsa-2048', 'rsa-3072', 'rsa-4096', 'ecdsa-p256', 'ecdsa-p384'],
    usedBy: CONFIGURING,
    inClusterFile: true,
    retained: { newClusterDefault: 'rsa-2048' },
  },
  'certificate-days': { type: 'number', usedBy: CONFIGURING, inClusterFile: true },
  'renew-before': { type: 'duration', usedBy: [...CHECKS, 'deploy', 'restore'], inClusterFile: true },

  // Release
  version: { type: 'text', usedBy: DOWNLOADING, inClusterFile: true, commonOptionOf: ['deploy'] },
  'download-base-url': { type: 'text', usedBy: DOWNLOADING, inClusterFile: true, mayLookLikeKey: true },
  archive: { type: 'local-path', usedBy: DOWNLOADING, inClusterFile: true, mayLookLikeKey: true },
  'archive-sha256': {
    type: 'digest',
    usedBy: DOWNLOADING,
    inClusterFile: true,
    guard: { risk: "only the mirror's own checksums would verify the release", optOut: 'none' },
  },

  // Layout on the hosts
  layout: { type: ['own'], usedBy: ['deploy'], inClusterFile: true },
  tls: { type: ['both', 'only'], usedBy: ['deploy'], inClusterFile: true },
  'bin-dir': {
    type: 'host-path',
    usedBy: ALL,
    inClusterFile: true,
    retained: { newClusterDefault: '/opt/kube/bin' },
  },
  'ca-dir': {
    type: 'host-path',
    usedBy: ALL,
    inClusterFile: true,
    retained: { newClusterDefault: '/etc/kubernetes/ssl' },
  },
  'data-dir': {
    type: 'host-path',
    usedBy: ALL,
    inClusterFile: true,
    retained: { newClusterDefault: '/var/lib/etcd' },
  },
  'wal-dir': { type: 'host-path', usedBy: ALL, inClusterFile: true, retained: {} },
  'move-data': { type: 'boolean', usedBy: ['deploy'], inClusterFile: true },
  'service-name': { type: 'text', usedBy: ALL, inClusterFile: true, retained: { newClusterDefault: 'etcd' } },
  'service-user': { type: 'text', usedBy: ALL, inClusterFile: true, retained: { newClusterDefault: 'etcd' } },
  hardening: {
    type: 'boolean',
    usedBy: CONFIGURING,
    inClusterFile: true,
    retained: { newClusterDefault: 'true' },
  },

  // etcd
  'client-port': {
    type: 'number',
    usedBy: ALL,
    inClusterFile: true,
    retained: { newClusterDefault: '2379' },
  },
  'peer-port': { type: 'number', usedBy: ALL, inClusterFile: true, retained: { newClusterDefault: '2380' } },
  'cluster-token': { type: 'text', usedBy: ['deploy'], inClusterFile: true, mayLookLikeKey: true },
  'cluster-state': {
    type: ['auto', 'new', 'existing'],
    usedBy: ['deploy'],
    inClusterFile: true,
    guard: { risk: 'an empty cluster could be created', optOut: 'auto' },
  },
  'local-http-listener': {
    type: 'boolean',
    usedBy: CONFIGURING,
    inClusterFile: true,
    retained: { newClusterDefault: 'false' },
  },
  'metrics-urls': {
    type: 'list',
    usedBy: CONFIGURING,
    inClusterFile: true,
    retained: { newClusterDefault: 'http://127.0.0.1:2381' },
  },
  'keep-proxy': { type: 'boolean', usedBy: CONFIGURING, inClusterFile: true },
  'etcd-args': {
    type: 'list',
    usedBy: CONFIGURING,
    inClusterFile: true,
    commonOptionOf: ['deploy'],
    mayLookLikeKey: true,
  },
  'systemd-settings': {
    type: 'list',
    usedBy: CONFIGURING,
    inClusterFile: true,
    mayLookLikeKey: true,
    hasLiteralDollar: true,
  },

  // Health
  'health-timeout': { type: 'duration', usedBy: [...ROLLING, ...RESTORES, 'health'], inClusterFile: true },
  'max-latency': {
    type: 'duration',
    usedBy: [...ROLLING, ...CHECKS, ...RESTORES],
    inClusterFile: true,
    commonOptionOf: CHECKS,
    guard: { risk: 'any latency would pass', optOut: 'none' },
  },
  'fail-on': { type: 'list', usedBy: CHECKS, inClusterFile: true, commonOptionOf: true },
  'commit-probe': { type: 'number', usedBy: CHECKS, inClusterFile: true, commonOptionOf: true },
  'max-fsync': {
    type: 'duration',
    usedBy: CONFIGURING,
    inClusterFile: true,
    guard: { risk: 'any disk would be accepted', optOut: 'none' },
  },

  // Changing a running cluster
  'allow-downtime': {
    type: 'boolean',
    usedBy: ROLLING,
    inClusterFile: true,
    commonOptionOf: ['defrag', 'restart', 'reboot'],
  },
  'allow-downgrade': { type: 'boolean', usedBy: ['deploy'], inClusterFile: false, warnIfUnused: true },
  soak: {
    type: 'duration',
    usedBy: ROLLING,
    inClusterFile: true,
    commonOptionOf: ['defrag', 'restart', 'reboot'],
  },
  'stop-after': {
    type: 'text',
    usedBy: ['deploy', 'restore', 'restart'],
    inClusterFile: true,
    guard: { risk: 'every member would be changed', optOut: 'none' },
  },
  'max-write-gap': {
    type: 'duration',
    usedBy: ROLLING,
    inClusterFile: true,
    guard: { risk: 'no interruption of writes would stop the run', optOut: 'none' },
  },
  canary: { type: 'boolean', usedBy: ROLLING, inClusterFile: true },
  'before-member': {
    type: 'command',
    usedBy: [...ROLLING, 'restore'],
    inClusterFile: true,
    mayLookLikeKey: true,
  },
  'after-member': {
    type: 'command',
    usedBy: [...ROLLING, 'restore'],
    inClusterFile: true,
    mayLookLikeKey: true,
  },
  'reboot-when': {
    type: ['needed', 'always'],
    usedBy: ['reboot'],
    inClusterFile: true,
    commonOptionOf: true,
    warnIfUnused: true,
  },
  'reboot-timeout': {
    type: 'duration',
    usedBy: ['reboot'],
    inClusterFile: true,
    commonOptionOf: true,
    warnIfUnused: true,
  },
  'expect-plan': {
    type: 'digest',
    usedBy: LOCKING,
    inClusterFile: false,
    commonOptionOf: ['deploy'],
    isClusterSpecific: true,
    guard: { risk: 'any plan would be applied', optOut: 'none' },
  },

  // Snapshots
  snapshot: { type: ['auto', 'always', 'never'], usedBy: CONFIGURING, inClusterFile: true },
  'snapshot-dir': {
    type: 'host-path',
    usedBy: [...CHECKS, ...RESTORES, 'deploy', 'backup', 'snapshots'],
    inClusterFile: true,
    commonOptionOf: ['backup', 'snapshots'],
  },
  'snapshot-keep': { type: 'number', usedBy: SNAPSHOTTING, inClusterFile: true, commonOptionOf: ['backup'] },
  'snapshot-download': {
    type: 'local-path',
    usedBy: SNAPSHOTTING,
    inClusterFile: true,
    commonOptionOf: ['backup'],
    mayLookLikeKey: true,
  },
  'snapshot-encrypt-to': {
    type: 'list',
    usedBy: SNAPSHOTTING,
    inClusterFile: true,
    commonOptionOf: ['backup'],
    guard: { risk: 'the copy would not be encrypted', optOut: 'none' },
  },
  'snapshot-verify': {
    type: ['digest', 'restore'],
    usedBy: SNAPSHOTTING,
    inClusterFile: true,
    commonOptionOf: ['backup'],
  },
  'max-snapshot-age': {
    type: 'duration',
    usedBy: CHECKS,
    inClusterFile: true,
    commonOptionOf: true,
    warnIfUnused: true,
    guard: { risk: 'missing backups would go unnoticed', optOut: 'none' },
  },

  // Restore and destroy
  'restore-from': {
    type: 'local-path',
    usedBy: RESTORES,
    inClusterFile: false,
    commonOptionOf: true,
    warnIfUnused: true,
    mayLookLikeKey: true,
  },
  'snapshot-identity': {
    type: 'private-key',
    usedBy: RESTORES,
    inClusterFile: false,
    commonOptionOf: true,
    warnIfUnused: true,
  },
  'allow-unhashed-snapshot': { type: 'boolean', usedBy: RESTORES, inClusterFile: true, warnIfUnused: true },
  'restore-keys': {
    type: 'list',
    usedBy: ['restore-keys'],
    inClusterFile: { warning: 'limits every restore to those keys' },
    commonOptionOf: true,
    warnIfUnused: true,
    mayLookLikeKey: true,
    hasLiteralDollar: true,
    // `none` is a valid key prefix.
    guard: { risk: 'the whole cluster would be replaced', optOut: '(omitted)' },
  },
  'restore-overwrite': {
    type: 'boolean',
    usedBy: ['restore-keys'],
    inClusterFile: { warning: 'lets every restore of keys overwrite current values' },
    commonOptionOf: true,
    warnIfUnused: true,
  },
  'restore-leases': { type: ['keep', 'revoke'], usedBy: RESTORES, inClusterFile: true, warnIfUnused: true },
  'allow-v2-loss': {
    type: 'boolean',
    usedBy: CONFIGURING,
    inClusterFile: { warning: 'lets every run discard v2 keys' },
  },
  'cancel-restore': {
    type: 'boolean',
    usedBy: ['deploy'],
    inClusterFile: { warning: 'lets every deploy cancel an unfinished restore' },
    warnIfUnused: true,
  },
  'remove-data': {
    type: 'boolean',
    usedBy: ['destroy'],
    inClusterFile: false,
    commonOptionOf: true,
    warnIfUnused: true,
  },
  'remove-old-data': { type: 'duration', usedBy: ['backup'], inClusterFile: true, warnIfUnused: true },

  // Defragmentation
  'defrag-threshold': { type: 'text', usedBy: ['defrag'], inClusterFile: true, commonOptionOf: true },
  'recover-space': { type: 'boolean', usedBy: ['defrag'], inClusterFile: true, commonOptionOf: true },

  // Lost quorum
  'force-new-cluster': { type: 'text', usedBy: ['deploy'], inClusterFile: false, isClusterSpecific: true },
  confirm: {
    type: 'text',
    usedBy: ['deploy', 'restore', 'destroy'],
    inClusterFile: false,
    commonOptionOf: ['restore', 'destroy'],
    isClusterSpecific: true,
  },
  'gone-members': {
    type: 'list',
    usedBy: ['deploy', 'restore', 'destroy'],
    inClusterFile: { warning: 'declares those members permanently lost in every run' },
    isClusterSpecific: true,
  },

  // Results
  summary: { type: 'boolean', usedBy: ALL, inClusterFile: true },
  notify: { type: ['comment', 'issue'], usedBy: ALL, inClusterFile: false },
  'github-token': { type: 'password', usedBy: ALL, inClusterFile: false },
} as const satisfies InputTable
