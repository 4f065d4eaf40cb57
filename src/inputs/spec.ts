/**
 * One row for each input of action.yml, which holds the descriptions and defaults. Validation, masking, help,
 * completions and schemas derive from this table. spec-types.ts explains the columns.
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
  operation: { type: 'text', usedBy: [], file: false },
  cluster: { type: 'text', usedBy: ALL, file: false, oneCluster: true },
  config: { type: 'local-path', usedBy: ALL, file: false, featured: true },
  reports: { type: 'local-path', usedBy: [], file: false },
  hosts: { type: 'list', usedBy: ALL, file: true, featured: true, oneCluster: true },
  endpoints: { type: 'list', usedBy: WITHOUT_SSH, file: true, featured: true, oneCluster: true },
  'allow-even-members': { type: 'boolean', usedBy: CONFIGURING, file: true },
  prune: { type: 'boolean', usedBy: ['deploy'], file: true },
  'expect-cluster-id': {
    type: 'text',
    usedBy: [...USING_ETCD_LOGIN, 'destroy'],
    file: true,
    oneCluster: true,
  },

  // SSH
  'ssh-user': { type: 'text', usedBy: ALL, file: true, featured: true },
  'ssh-port': { type: 'number', usedBy: ALL, file: true },
  'ssh-private-key': { type: 'private-key', usedBy: ALL, file: false, featured: true },
  'ssh-passphrase': { type: 'password', usedBy: ALL, file: false },
  'sudo-password': { type: 'password', usedBy: ALL, file: false },
  'ssh-certificate': { type: 'certificate', usedBy: ALL, file: true },
  'ssh-known-hosts': { type: 'known-hosts', usedBy: ALL, file: true, freeText: true },
  'ssh-host-key-checking': { type: ['strict', 'accept-new'], usedBy: ALL, file: true },
  'ssh-jump': { type: 'list', usedBy: ALL, file: true },
  'ssh-proxy-command': { type: 'command', usedBy: ALL, file: true, freeText: true },
  'wait-for-hosts': { type: 'duration', usedBy: ALL, file: true },

  // Certificates
  'ca-cert': { type: 'certificate', usedBy: [...ROLLING, ...CHECKS, 'backup', 'restore'], file: true },
  'ca-key': {
    type: 'private-key',
    usedBy: [...ROLLING, 'health', 'restore'],
    file: false,
    featured: ['deploy'],
  },
  'ca-sign-command': { type: 'command', usedBy: ['deploy', 'health', 'restore'], file: true, freeText: true },
  'ca-rotation': { type: ['pause', 'finish'], usedBy: ['deploy'], file: true },
  'client-cert': { type: 'certificate', usedBy: [...ROLLING, ...CHECKS, 'backup'], file: true },
  'client-key': { type: 'private-key', usedBy: [...ROLLING, ...CHECKS, 'backup'], file: false },
  'etcd-user': { type: 'text', usedBy: USING_ETCD_LOGIN, file: true },
  'etcd-password': { type: 'password', usedBy: USING_ETCD_LOGIN, file: false },
  users: { type: 'mapping', usedBy: ['deploy'], file: true, freeText: true },
  'user-passwords': { type: 'password', usedBy: ['deploy'], file: false },
  authentication: { type: 'boolean', usedBy: ['deploy'], file: true },
  'client-certificates': {
    type: 'list',
    usedBy: ['deploy', 'health'],
    file: true,
    featured: ['health'],
    oneCluster: true,
  },
  'certificate-mode': {
    type: ['per-member', 'shared'],
    usedBy: CONFIGURING,
    file: true,
    kept: { initial: 'per-member' },
  },
  'certificate-subject': {
    type: 'text',
    usedBy: CONFIGURING,
    file: true,
    kept: { initial: 'C=CN,ST=HangZhou,L=XS,O=k8s,OU=System,CN=etcd' },
  },
  'certificate-sans': { type: 'list', usedBy: CONFIGURING, file: true, kept: {} },
  'certificate-key': {
    type: ['rsa-2048', 'rsa-3072', 'rsa-4096', 'ecdsa-p256', 'ecdsa-p384'],
    usedBy: CONFIGURING,
    file: true,
    kept: { initial: 'rsa-2048' },
  },
  'certificate-days': { type: 'number', usedBy: CONFIGURING, file: true },
  'renew-before': { type: 'duration', usedBy: [...CHECKS, 'deploy', 'restore'], file: true },

  // Release
  version: { type: 'text', usedBy: DOWNLOADING, file: true, featured: ['deploy'] },
  'download-base-url': { type: 'text', usedBy: DOWNLOADING, file: true, freeText: true },
  archive: { type: 'local-path', usedBy: DOWNLOADING, file: true, freeText: true },
  'archive-sha256': { type: 'digest', usedBy: DOWNLOADING, file: true },

  // Layout on the hosts
  layout: { type: ['own'], usedBy: ['deploy'], file: true },
  tls: { type: ['both', 'only'], usedBy: ['deploy'], file: true },
  'bin-dir': { type: 'host-path', usedBy: ALL, file: true, kept: { initial: '/opt/kube/bin' } },
  'ca-dir': { type: 'host-path', usedBy: ALL, file: true, kept: { initial: '/etc/kubernetes/ssl' } },
  'data-dir': { type: 'host-path', usedBy: ALL, file: true, kept: { initial: '/var/lib/etcd' } },
  'wal-dir': { type: 'host-path', usedBy: ALL, file: true, kept: {} },
  'move-data': { type: 'boolean', usedBy: ['deploy'], file: true },
  'service-name': { type: 'text', usedBy: ALL, file: true, kept: { initial: 'etcd' } },
  'service-user': { type: 'text', usedBy: ALL, file: true, kept: { initial: 'etcd' } },
  hardening: { type: 'boolean', usedBy: CONFIGURING, file: true, kept: { initial: 'true' } },

  // etcd
  'client-port': { type: 'number', usedBy: ALL, file: true, kept: { initial: '2379' } },
  'peer-port': { type: 'number', usedBy: ALL, file: true, kept: { initial: '2380' } },
  'cluster-token': { type: 'text', usedBy: ['deploy'], file: true, freeText: true },
  'cluster-state': { type: ['auto', 'new', 'existing'], usedBy: ['deploy'], file: true },
  'local-http-listener': { type: 'boolean', usedBy: CONFIGURING, file: true, kept: { initial: 'false' } },
  'metrics-urls': {
    type: 'list',
    usedBy: CONFIGURING,
    file: true,
    kept: { initial: 'http://127.0.0.1:2381' },
  },
  'keep-proxy': { type: 'boolean', usedBy: CONFIGURING, file: true },
  'etcd-args': { type: 'list', usedBy: CONFIGURING, file: true, featured: ['deploy'], freeText: true },

  // Health
  'health-timeout': { type: 'duration', usedBy: [...ROLLING, ...RESTORES, 'health'], file: true },
  'max-latency': {
    type: 'duration',
    usedBy: [...ROLLING, ...CHECKS, ...RESTORES],
    file: true,
    featured: CHECKS,
  },
  'fail-on': { type: ['error', 'warning'], usedBy: CHECKS, file: true, featured: true },
  'commit-probe': { type: 'number', usedBy: CHECKS, file: true, featured: true },
  'max-fsync': { type: 'duration', usedBy: CONFIGURING, file: true },

  // Changing a running cluster
  'allow-downtime': {
    type: 'boolean',
    usedBy: ROLLING,
    file: true,
    featured: ['defrag', 'restart', 'reboot'],
  },
  'allow-downgrade': { type: 'boolean', usedBy: ['deploy'], file: false, warnIfUnused: true },
  soak: { type: 'duration', usedBy: ROLLING, file: true, featured: ['defrag', 'restart', 'reboot'] },
  'stop-after': { type: 'text', usedBy: ['deploy', 'restore'], file: true },
  'max-write-gap': { type: 'duration', usedBy: ROLLING, file: true },
  canary: { type: 'boolean', usedBy: ROLLING, file: true },
  'before-member': { type: 'command', usedBy: [...ROLLING, 'restore'], file: true, freeText: true },
  'after-member': { type: 'command', usedBy: [...ROLLING, 'restore'], file: true, freeText: true },
  'reboot-when': {
    type: ['needed', 'always'],
    usedBy: ['reboot'],
    file: true,
    featured: true,
    warnIfUnused: true,
  },
  'reboot-timeout': { type: 'duration', usedBy: ['reboot'], file: true, featured: true, warnIfUnused: true },
  'expect-plan': { type: 'digest', usedBy: LOCKING, file: false, featured: ['deploy'], oneCluster: true },

  // Snapshots
  snapshot: { type: ['auto', 'always', 'never'], usedBy: CONFIGURING, file: true },
  'snapshot-dir': {
    type: 'host-path',
    usedBy: [...CHECKS, ...RESTORES, 'deploy', 'backup', 'snapshots'],
    file: true,
    featured: ['backup', 'snapshots'],
  },
  'snapshot-keep': { type: 'number', usedBy: SNAPSHOTTING, file: true, featured: ['backup'] },
  'snapshot-download': {
    type: 'local-path',
    usedBy: SNAPSHOTTING,
    file: true,
    featured: ['backup'],
    freeText: true,
  },
  'snapshot-encrypt-to': { type: 'list', usedBy: SNAPSHOTTING, file: true, featured: ['backup'] },
  'snapshot-verify': { type: ['digest', 'restore'], usedBy: SNAPSHOTTING, file: true, featured: ['backup'] },
  'max-snapshot-age': { type: 'duration', usedBy: CHECKS, file: true, featured: true, warnIfUnused: true },

  // Restore and destroy
  'restore-from': {
    type: 'local-path',
    usedBy: RESTORES,
    file: false,
    featured: true,
    warnIfUnused: true,
    freeText: true,
  },
  'snapshot-identity': {
    type: 'private-key',
    usedBy: RESTORES,
    file: false,
    featured: true,
    warnIfUnused: true,
  },
  'allow-unhashed-snapshot': { type: 'boolean', usedBy: RESTORES, file: true, warnIfUnused: true },
  'restore-keys': {
    type: 'list',
    usedBy: ['restore-keys'],
    file: { warning: 'limits every restore to those keys' },
    featured: true,
    warnIfUnused: true,
    freeText: true,
    verbatim: true,
  },
  'restore-overwrite': {
    type: 'boolean',
    usedBy: ['restore-keys'],
    file: { warning: 'lets every restore of keys overwrite current values' },
    featured: true,
    warnIfUnused: true,
  },
  'restore-leases': { type: ['keep', 'revoke'], usedBy: RESTORES, file: true, warnIfUnused: true },
  'allow-v2-loss': {
    type: 'boolean',
    usedBy: CONFIGURING,
    file: { warning: 'lets every run discard v2 keys' },
  },
  'cancel-restore': {
    type: 'boolean',
    usedBy: ['deploy'],
    file: { warning: 'lets every deploy cancel an unfinished restore' },
    warnIfUnused: true,
  },
  'remove-data': { type: 'boolean', usedBy: ['destroy'], file: false, featured: true, warnIfUnused: true },
  'remove-old-data': { type: 'duration', usedBy: ['backup'], file: true, warnIfUnused: true },

  // Defragmentation
  'defrag-threshold': { type: 'text', usedBy: ['defrag'], file: true, featured: true },
  'recover-space': { type: 'boolean', usedBy: ['defrag'], file: true, featured: true },

  // Lost quorum
  'force-new-cluster': { type: 'text', usedBy: ['deploy'], file: false, oneCluster: true },
  confirm: {
    type: 'text',
    usedBy: ['deploy', 'restore', 'destroy'],
    file: false,
    featured: ['restore', 'destroy'],
    oneCluster: true,
  },
  'gone-members': {
    type: 'list',
    usedBy: ['deploy', 'restore', 'destroy'],
    file: { warning: 'declares those members permanently lost in every run' },
    oneCluster: true,
  },

  // Results
  summary: { type: 'boolean', usedBy: ALL, file: true },
  notify: { type: ['comment', 'issue'], usedBy: ALL, file: false },
  'github-token': { type: 'password', usedBy: ALL, file: false },
} as const satisfies InputTable
