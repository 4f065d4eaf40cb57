/*
 * What the digest covers beyond stages and units: the contents that executors take from the inputs. Each part
 * is present only if the plan writes such contents, so that an unused input cannot void an approval.
 *
 * Certificate and snapshot fields are excluded by name, so a new one is covered by default.
 * docs/develop/digest-inputs.md lists the inputs that are excluded on purpose.
 */
import { type Desired, type DesiredRelease, isGiven, KEPT_INPUTS } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { archOfMachine, givenDigest, pinnedDigest } from '../../etcd/releases/release.js'
import { sha256 } from '../differences/text-diff.js'
import { allStages, type ReadyPlan } from '../plan.js'
import { membersIn, type Stage, replacesCa } from '../stage.js'
import { certifiedIn } from '../stages/planners.js'

/** The inputs of a run and its hosts. */
export interface PlannedFrom extends Pick<Observed, 'hosts'> {
  readonly asked: Desired
}

/**
 * Returns those contents for a whole run. They come from `asked`, because the target of the first step may
 * still have the old CA, subject or members.
 */
export const digestedContents = (plan: ReadyPlan, { asked, hosts }: PlannedFrom): object => {
  const stages = allStages(plan)
  const archives = hosts.flatMap((host) => unofficialArchives(asked.release, stages, host)).sort()
  const laterStages = (plan.steps ?? []).slice(1).flatMap((step) => step.stages)
  const addsUnit = stages.some(({ items }) =>
    items.some((item) => 'act' in item && item.act === 'write-unit'),
  )
  return {
    // It can refuse a restore, but never changes its work.
    ...(asked.operation === 'deploy' && asked.stopAfter !== undefined && { stopAfter: asked.stopAfter }),
    // The name of a unit is not in its text.
    ...(addsUnit && { serviceName: asked.layout.serviceName }),
    ...(certifiedIn(stages).length > 0 && { certificates: certificateContents(asked) }),
    ...(replacesCa(laterStages) && { finalCa: sha256(asked.certificates.caPem) }),
    ...(archives.length > 0 && { archives }),
    ...(membersIn(stages, 'snapshot').length > 0 &&
      snapshotSettings(asked, membersIn(laterStages, 'snapshot').length > 0)),
  }
}

/** Returns the inputs that decide what members and snapshots contain, whichever stages a plan has. */
export const digestedSettings = (asked: Desired): object => ({
  etcd: asked.etcd,
  layout: asked.layout,
  leftOut: asked.leftOut,
  // A restore may be finished without a lost host, and compares its members by itself.
  certificates: certificateContents({ ...asked, members: [] }),
  listen: [...new Set(asked.members.flatMap(({ listen = [] }) => listen))].sort(),
  snapshot: asked.snapshot.when,
  archives: [asked.release.archiveSha256, asked.release.downloadBaseUrl],
  ...snapshotSettings(asked, false),
})

const certificateContents = (asked: Desired): object => {
  // The first two only select the stages. The issuer is known only with `ca-key`, which a plan may lack.
  const { rotation, renewBeforeMs, issuerPem, clients, ...contents } = asked.certificates
  return {
    ...contents,
    sans: contents.sans.toSorted(),
    members: asked.members.map(({ ssh, detours, ...addresses }) => addresses),
    // An adopted member's certificate is copied, except for the inputs that are set.
    ...(asked.layouts && {
      given: KEPT_INPUTS.filter((input) => input.startsWith('certificate-') && isGiven(asked, input)),
      // Its client and peer certificates may be due at different times, which the stages do not show.
      renewBeforeMs,
    }),
  }
}

/** The version identifies an archive only if its checksum is built in. Without any, the mirror decides. */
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
      const source = givenDigest(release.archiveSha256, version, arch) ?? pinned ?? release.downloadBaseUrl
      return source === pinned ? [] : `${member} ${version} ${source}`
    })

/** Digests without a directory stand for this one, even if the input's default should change. */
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
