/*
 * Selects the inputs that go into a digest, the hash by which `expect-plan` approves a plan. These inputs
 * decide what a run writes (certificates, binaries, snapshots), but do not show in its stages and units.
 * The keys of the returned objects are hashed, so they must never be renamed.
 *
 * Certificate and snapshot fields are excluded by name, so a new one is covered by default.
 * docs/develop/digest-inputs.md lists the inputs that are excluded on purpose.
 */
import { type Desired, type DesiredRelease, isInputSet, RETAINED_INPUTS } from '../../cluster/desired.js'
import { clusterPolicy } from '../../cluster/layout-policy.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { archOfMachine, digestFromInput, pinnedDigest } from '../../etcd/releases/release.js'
import { sha256 } from '../differences/text-diff.js'
import { allStages, type ReadyPlan } from '../plan.js'
import { membersIn, type Stage, replacesCa } from '../stage.js'
import { membersWithNewCertificate } from '../stages/planners.js'

export interface PlanInputs extends Pick<Observed, 'hosts'> {
  readonly runDesired: Desired
}

/**
 * Returns the inputs for the files that this plan writes, and no others, so that an unused input cannot void
 * an approval. They come from `runDesired`, because the first step may keep the old CA, subject or members.
 */
export const digestedWrittenInputs = (plan: ReadyPlan, { runDesired, hosts }: PlanInputs): object => {
  const stages = allStages(plan)
  const archives = hosts.flatMap((host) => unofficialArchives(runDesired.release, stages, host)).sort()
  const laterStages = (plan.steps ?? []).slice(1).flatMap((step) => step.stages)
  const addsUnit = stages.some(({ items }) =>
    items.some((item) => 'act' in item && item.act === 'write-unit'),
  )
  return {
    // `stop-after` can refuse a restore, but never changes its work.
    ...(runDesired.operation === 'deploy' &&
      runDesired.stopAfter !== undefined && { stopAfter: runDesired.stopAfter }),
    // The name of a unit is not in its text.
    ...(addsUnit && { serviceName: runDesired.layout.serviceName }),
    ...(membersWithNewCertificate(stages).length > 0 && { certificates: certificateContents(runDesired) }),
    ...(replacesCa(laterStages) && { finalCa: sha256(runDesired.certificates.caPem) }),
    ...(archives.length > 0 && { archives }),
    ...(membersIn(stages, 'snapshot').length > 0 &&
      snapshotSettings(runDesired, membersIn(laterStages, 'snapshot').length > 0)),
  }
}

/** Returns the inputs that an interrupted restore must be resumed with, whichever stages are left. */
export const digestedRestoreInputs = (desired: Desired): object => ({
  // Retained values are no input, and the restore itself rewrites the units that they come from.
  etcd: {
    ...desired.etcd,
    ...(desired.etcd.areArgsRetained && { args: [], areArgsRetained: undefined }),
    ...(desired.etcd.areSystemdSettingsRetained && {
      systemdSettings: undefined,
      areSystemdSettingsRetained: undefined,
    }),
  },
  layout: desired.layout,
  leftOut: desired.unsetInputs,
  // A restore may be finished without a lost host, and compares its members by itself.
  certificates: certificateContents({ ...desired, members: [] }),
  listen: [...new Set(desired.members.flatMap(({ listen = [] }) => listen))].sort(),
  snapshot: desired.snapshot.when,
  archives: [desired.release.archiveSha256, desired.release.downloadBaseUrl],
  ...snapshotSettings(desired, false),
})

const certificateContents = (desired: Desired): object => {
  // `rotation` and `renewBeforeMs` only select stages. The issuer needs `ca-key`, which a plan may lack.
  const { rotation, renewBeforeMs, issuerPem, clients, ...contents } = desired.certificates
  return {
    ...contents,
    sans: contents.sans.toSorted(),
    // `ssh` and `detours` (local routes behind NAT) only say how to reach a member.
    members: desired.members.map(({ ssh, detours, ...addresses }) => addresses),
    // A certificate that another tool installed is copied, except for the inputs that are set.
    ...(!clusterPolicy(desired).setsCertificate && {
      given: RETAINED_INPUTS.filter(
        (input) => input.startsWith('certificate-') && isInputSet(desired, input),
      ),
      // Its client and peer certificates may be due at different times, which the stages do not show.
      renewBeforeMs,
    }),
  }
}

/**
 * Lists the archives that the version does not identify, because they lack the built-in checksum. Each is
 * identified by its given checksum, or else by its mirror.
 */
const unofficialArchives = (
  release: DesiredRelease,
  stages: readonly Stage[],
  { member, machine }: HostObserved,
): readonly string[] =>
  stages
    .flatMap((stage) => (stage.kind === 'fetch' ? stage.items.filter((item) => item.member === member) : []))
    .flatMap(({ version }) => {
      const arch = archOfMachine(machine)
      const pinned = pinnedDigest(version, arch)
      const source =
        digestFromInput(release.archiveSha256, version, arch) ?? pinned ?? release.downloadBaseUrl
      return source === pinned ? [] : `${member} ${version} ${source}`
    })

/** A digest without a snapshot directory means this directory, even if the input's default changes. */
const IMPLIED_SNAPSHOT_DIR = '/var/backups/etcd'

const snapshotSettings = ({ snapshot }: Desired, isTakenLater: boolean): object => {
  const { when, dir, keep, isKeepOmitted, download, encryptTo, verify, ...others } = snapshot
  return {
    ...others,
    ...(dir !== IMPLIED_SNAPSHOT_DIR && { snapshotDir: dir }),
    // The host records this number, and later backups delete by it.
    ...(!isKeepOmitted && { snapshotKeep: keep }),
    // The digest lists no stages for the later steps of an upgrade or a CA rotation.
    ...(isTakenLater && when === 'always' && { snapshotWhen: when }),
  }
}
