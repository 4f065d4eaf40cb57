/**
 * The kinds of finding (a reason to refuse a run), each with its remedy. Reports list them, and users match
 * on them, so a released kind is never renamed or given another meaning. In these names, "log" is the WAL,
 * "stage" is a rollout that `stop-after` limits, and "layout" is a migration to other units and paths.
 */
import type { AdvisedRun } from '../failure.js'
import type { HealthKind } from '../health/kind.js'

/**
 * - `run`: a run with other inputs, which the finding describes in `advice`.
 * - `wait`: the same run, later.
 * - `manual`: a person must fix a host, or choose a value that only they can know.
 */
export type RemedyKind = 'run' | 'wait' | 'manual'

/** A finding of a `manual` kind may still advise a run, if the state of the cluster allows one. */
const REMEDIES = {
  // The cluster and its members
  alarm: 'manual',
  'change-unconfirmed': 'run', // The same as `unconfirmed-change`, for `restore` and `destroy`.
  'confirm-mismatch': 'manual',
  'confirm-missing': 'manual',
  'crashed-since-change': 'run',
  'crashes-unknown': 'wait', // A member's crash history could not be read.
  'database-full': 'manual',
  'downtime-not-allowed': 'run',
  learner: 'manual',
  'leave-without-cluster': 'manual', // A member is marked to leave, but there is no cluster.
  'member-down': 'manual',
  'name-differs': 'manual',
  'near-quota': 'manual',
  'never-started': 'manual',
  'no-member-answers': 'manual',
  'no-quorum': 'manual',
  'not-a-member': 'manual',
  'not-in-hosts': 'manual',
  'old-members': 'manual', // A member's raft uses an outdated member list.
  'only-old-members': 'manual', // No member with the correct member list answers.
  'peer-link-missing': 'manual',
  'peer-url-differs': 'manual',
  'prune-without-cluster': 'manual',
  'renewal-while-member-down': 'manual',
  'restart-while-member-down': 'manual',
  'restore-unfinished': 'manual',
  'ruled-out-by-inputs': 'manual', // An input, such as `cluster-state`, forbids what the run would do.
  'several-clusters': 'manual',
  'several-peer-urls': 'manual',
  'split-cluster': 'manual',
  'unconfirmed-change': 'run', // An earlier run neither confirmed nor rolled back its change.
  'unexpected-cluster': 'manual',
  // Hosts
  'address-not-on-host': 'manual',
  'client-port-blocked': 'manual',
  'clock-skew': 'manual',
  'clock-skew-between-hosts': 'manual',
  'disk-not-mounted': 'manual',
  'fapolicyd-denies': 'manual',
  'folder-closed': 'manual', // The service user cannot enter a directory.
  'group-missing': 'manual',
  'name-unresolved': 'manual',
  'no-inodes': 'manual',
  'no-space': 'manual',
  'no-systemd': 'manual',
  noexec: 'manual',
  'not-writable': 'manual',
  'other-etcd': 'manual',
  'peer-unreachable': 'manual',
  'port-in-use': 'manual',
  'program-missing': 'manual',
  'release-not-for-machine': 'manual',
  'runner-clock-skew': 'manual',
  'selinux-type': 'manual',
  'systemd-too-old': 'manual',
  'uid-shared': 'manual', // Another user has the service user's UID.
  'unit-masked': 'manual',
  'unsafe-directory': 'manual',
  'unsupported-architecture': 'manual',
  'user-missing': 'manual',
  // Data on a host
  'data-ahead-of-cluster': 'manual',
  'data-copied': 'manual',
  'data-damaged': 'manual',
  'data-diverged': 'manual',
  'data-missing': 'manual',
  'data-not-renamable': 'manual',
  'data-not-writable': 'manual',
  'data-of-incompletely-listed-member': 'manual',
  'data-of-non-voter': 'manual',
  'data-of-other-bootstrap': 'manual',
  'data-of-other-cluster': 'manual',
  'data-of-this-bootstrap': 'manual',
  'data-of-unlisted-member': 'manual',
  'data-of-unstarted-member': 'manual',
  'data-owner-unsafe': 'run',
  'data-unreadable': 'wait',
  'directory-not-empty': 'manual',
  'has-data': 'manual', // Reported per host if the hosts' states do not fit together.
  'log-deleted-while-running': 'manual',
  'log-missing': 'manual',
  'no-data': 'manual', // Like `has-data`, for a host without etcd data.
  'place-of-other-cluster': 'manual', // Another etcd uses the same directory.
  'prepared-without-data': 'manual', // The host has a bootstrap marker, but no data.
  // Settings
  'changed-below-drop-in': 'manual', // A setting was edited in a file that our drop-in overrides.
  'config-file': 'manual',
  'config-file-unreadable': 'manual',
  'config-file-variable': 'manual',
  'drop-in-overridden': 'manual',
  'drop-in-replaces-command': 'manual',
  'drop-in-sets-flags': 'manual',
  'edit-refused': 'manual', // A manual edit gave a setting an invalid value.
  'edited-since-start': 'manual',
  'environment-file-missing': 'manual',
  'flag-from-variable': 'manual',
  'flag-has-no-key': 'manual', // The flag cannot be written in a config file.
  'flag-unknown-to-release': 'manual',
  'flag-unsafe': 'manual',
  'flag-value-rejected': 'manual',
  'flags-ambiguous': 'manual', // `etcd-args` is omitted, and the members have different flags.
  'force-flag-left': 'manual', // A member still starts with `--force-new-cluster`.
  'identity-flag-differs': 'manual',
  'listener-taken': 'manual',
  'service-user-differs': 'run',
  'setting-dropped': 'manual',
  'setting-overridden': 'manual', // Another file overrides a line of `systemd-settings`.
  'start-wrapped': 'manual', // The unit starts etcd through another program.
  'variable-conflicts-with-flag': 'manual',
  'variable-dropped': 'manual',
  // Certificates and TLS
  'ca-file-shared': 'manual',
  'ca-still-in-use': 'manual',
  'certificate-names-without-tls': 'manual',
  'client-named-like-members': 'manual',
  'different-ca': 'manual',
  'issuer-not-trusted': 'manual',
  'peer-name-list': 'run', // The release accepts only one name in `--peer-cert-allowed-cn`.
  'peer-name-missing': 'run',
  'peer-name-not-allowed': 'manual',
  'peer-name-set-elsewhere': 'manual',
  'peer-scheme-differs': 'manual',
  'source-address-rejected': 'manual',
  'tls-with-auto-tls': 'run',
  'tls-with-ca-dir': 'run',
  'tls-with-http-port': 'manual',
  'tls-with-unused-setting': 'manual',
  // Releases
  'archive-has-one-release': 'manual', // The upgrade needs several releases.
  'bootstrap-versions-differ': 'manual',
  'downgrade-enabled': 'manual',
  'downgrade-tool-missing': 'manual',
  'member-rows-incomplete': 'run', // The member list in a member's database is incomplete.
  'mixed-minors': 'manual',
  'raft-snapshots-needed': 'manual',
  'release-unreachable': 'manual', // The cluster cannot get from its version to the requested one.
  'snapshot-tool-missing': 'manual',
  'v2-keys-dropped': 'manual',
  'v2-switched-off': 'manual',
  'stage-cannot-pause': 'run', // `stop-after` cannot limit this kind of change.
  'stage-crosses-minor': 'run',
  'stage-removes-old-member': 'run',
  'version-ambiguous': 'manual',
  // Changes of members and addresses
  'address-not-served': 'manual',
  'address-takes-loopback': 'manual', // The bind address conflicts with `local-http-listener`.
  'archive-of-other-release': 'manual',
  'file-in-the-way': 'manual',
  'learner-during-move': 'run',
  'leaving-host-has-other-data': 'manual',
  'leaving-member-moves': 'run',
  'member-not-proven': 'manual', // The host's data does not show that it is this member's.
  'model-not-copyable': 'manual', // A new member cannot be set up like the existing one.
  'move-target-exists': 'manual',
  'moved-under-other-name': 'manual',
  'name-in-use': 'manual',
  'new-address-not-in-certificate': 'run',
  'new-ca-not-trusted': 'run',
  'new-pair-not-issuable': 'manual', // A new member's key and certificate cannot be issued.
  'no-data-to-move': 'run',
  'no-model': 'manual', // No existing member can serve as the template for a new one.
  'old-address-during-move': 'run',
  'old-address-not-in-certificate': 'run',
  'peer-url-is-local': 'manual',
  'prerequisite-missing': 'manual',
  'source-address-not-in-certificate': 'manual',
  'too-few-voters-to-replace': 'manual',
  'unit-unfit-to-join': 'manual',
  'unreached-during-move': 'manual', // Data must move, but a listed member is not in `hosts`.
  // Adopted clusters and new layouts
  'adopted-addresses-differ': 'manual',
  'adopted-at-other-urls': 'manual',
  'adopted-ca-differs': 'manual',
  'adopted-member-moves': 'manual',
  'adopted-not-forceable': 'manual',
  'adopted-pair-not-renewable': 'manual',
  'adopted-without-data': 'manual',
  'adopted-without-unit': 'manual',
  'ca-dir-in-use': 'manual',
  'changes-container': 'manual', // The run would change a member that runs in a container.
  'container-stopped': 'manual',
  'dependent-of-former-service': 'manual',
  'drop-in-left-behind': 'manual',
  'edit-hidden': 'manual', // Our drop-in hides later edits of the member's settings.
  'layout-locks-clients-out': 'run',
  'layout-while-down': 'run',
  'layout-with-directories': 'manual',
  'layout-with-learner': 'run',
  'layout-with-members': 'run',
  'layout-with-old-members': 'run',
  'layout-with-other-ca': 'manual',
  'layout-with-other-name': 'run',
  'layout-with-plain-http': 'run',
  'layout-with-releases': 'run',
  'layout-with-unlike-members': 'manual',
  'layout-with-urls': 'manual',
  'layout-without-ca': 'run',
  'listener-not-kept': 'manual',
  'log-file-in-sandbox': 'manual',
  'metrics-port-in-use': 'manual',
  'needs-own-layout': 'run', // The change needs etcd-deploy's unit (`layout: own`).
  'runs-in-container': 'manual',
  'service-name-in-use': 'manual',
  'setting-not-copied': 'manual',
  'unit-would-come-back': 'run', // Without the member's unit, a unit that it hides could start etcd.
  // Recovery
  'address-lost': 'manual', // The host no longer has the member's address.
  'binary-missing': 'manual',
  'database-ahead-of-log': 'manual',
  'force-not-needed': 'run',
  'member-list-unknown': 'manual',
  'member-may-return': 'manual', // A member that is left out could come back with the old data.
  'option-bring-members-back': 'manual', // Each `option-*` offers one way to recover a lost quorum.
  'option-force-new-cluster': 'manual',
  'option-restore-database': 'manual',
  'option-restore-snapshot': 'manual',
  'option-start-added-member': 'manual',
  'survivor-not-newest': 'manual',
  'survivor-unknown': 'manual',
  'unit-missing': 'manual',
  'unlisted-member-answers': 'manual',
  // Restart and reboot
  'ca-edited': 'manual',
  'certificate-unusable': 'run',
  'file-missing': 'manual',
  'host-shutting-down': 'wait',
  'is-jump-host': 'manual',
  'lost-at-boot': 'manual', // The member needs a path that would not survive a reboot.
  'members-share-host': 'manual',
  'no-service': 'manual',
  'other-cluster-member-down': 'manual',
  'program-broken': 'manual',
  'program-changed': 'manual', // The member would start with another etcd version.
  'runs-the-action': 'manual', // etcd-deploy itself runs on the host to reboot.
  'service-down': 'manual',
  'service-not-enabled': 'manual',
  'unit-not-enabled': 'manual',
  // Restore
  'certificate-expired': 'manual',
  'certificate-needed': 'manual',
  'keys-exceed-quota': 'manual',
  'leases-not-chosen': 'manual', // Patroni uses the cluster, and `restore-leases` is not set.
  'no-such-keys': 'manual',
  'not-ours-to-change': 'manual', // etcd-deploy cannot stop and start the member, as in a container.
  'release-cannot-bump': 'manual', // The release cannot raise a snapshot's revision.
  'restore-committed': 'run',
  'restore-has-other-inputs': 'manual',
  'restore-host-unseen': 'manual', // A host that takes part in the restore is not in `hosts`.
  'restore-keeps-layout': 'run',
  'restore-keeps-places': 'manual', // The inputs have other paths than the unit. A restore changes none.
  'restore-keeps-release': 'manual',
  'restore-needs-service': 'manual',
  'restore-record-unreadable': 'manual',
  'snapshot-above-quota': 'manual',
  'snapshot-empty': 'manual',
  'snapshot-too-new': 'manual',
  'snapshot-too-old': 'manual',
  'unclear-prefix': 'manual', // A line of key prefixes can be read in several ways.
  // Destroy
  'destroy-container': 'manual',
  'destroy-fixed-data': 'manual', // The data directory cannot be renamed.
  'destroy-mixed': 'manual', // The hosts have data of different clusters.
  'destroy-shared-data': 'manual',
  'destroy-unknown-data': 'manual',
  'destroy-unknown-id': 'manual',
  'destroy-unlisted': 'manual',
  // Users
  authentication: 'manual',
  'certificates-name-nobody': 'manual', // A member does not identify clients by their certificates.
  'members-name-lent': 'manual', // etcd's JSON gateway would let a client act as the members' user.
  'new-name-without-root': 'manual',
  'no-login-of-action': 'manual', // Enabling authentication would lock etcd-deploy out.
  'release-before-users': 'manual', // With authentication, members of this release can diverge.
  'switch-unproven': 'run', // An earlier run enabled authentication without verifying the logins.
  'user-is-the-action': 'manual', // The change takes the root role from etcd-deploy's own user.
  'user-takes-no-password': 'manual',
  'users-unread': 'manual',
} as const satisfies Record<string, RemedyKind>

type Remedies = typeof REMEDIES

/** The kinds whose findings must have `advice`. */
export type KindWithAdvisedRun = {
  [Kind in keyof Remedies]: Remedies[Kind] extends 'run' ? Kind : never
}[keyof Remedies]

/** A backup from `endpoints` is refused with the kinds of the health rules that failed. */
export type KindWithoutAdvisedRun = Exclude<keyof Remedies | HealthKind, KindWithAdvisedRun>

export type FindingKind = KindWithAdvisedRun | KindWithoutAdvisedRun

export const remedyKindOf = ({
  kind,
  advice,
}: {
  readonly kind: FindingKind
  readonly advice?: AdvisedRun
}): RemedyKind =>
  advice ? 'run' : ((REMEDIES as Partial<Record<FindingKind, RemedyKind>>)[kind] ?? 'manual')
