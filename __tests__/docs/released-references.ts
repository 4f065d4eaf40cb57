/** Sections that only point to the page that their contents moved to. */
export const POINTERS: readonly string[] = [
  'docs/backup.md#an-interrupted-restore',
  'docs/backup.md#kubernetes',
  'docs/backup.md#patroni',
  'docs/backup.md#restore-a-snapshot',
]

/**
 * The pages and sections that version 1.1.0 and later refer to in messages, generated files and example workflows.
 * They remain in users' logs and repositories, so a page that moves must leave a pointer under the old name.
 */
export const RELEASED_REFERENCES = [
  ...POINTERS,
  'docs/authentication.md#a-lost-password',
  'docs/backup.md#keys-of-the-v2-api',
  'docs/ca-rotation.md',
  'docs/clusters.schema.json',
  'docs/defragmentation.md',
  'docs/diagnose.md',
  'docs/examples/fleet.yml',
  'docs/existing-clusters.md#if-the-tls-migration-fails',
  'docs/existing-clusters.md#rebuild-from-one-member',
  'docs/fleets.md',
  'docs/health-rules.md',
  'docs/health.md',
  'docs/inputs.md',
  'docs/least-privilege.md',
  'docs/lost-quorum.md',
  'docs/members.md#replace-a-member',
  'docs/other-ci.md',
  'docs/report.schema.json',
  'docs/secrets.md',
  'docs/ssh.md#log-in-without-a-key',
  'docs/troubleshooting.md#a-bootstrap-with-other-inputs',
  'docs/troubleshooting.md#conflicting-data-or-services',
  'docs/troubleshooting.md#the-members-hold-different-data',
  'docs/upgrading.md#before-36',
  'docs/workflows.md',
] as const
