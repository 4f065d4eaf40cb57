import type { EtcdFlag } from '../../cluster/desired.js'
import { minorOf } from '../../cluster/version.js'
import {
  isAlreadySetIn,
  isRemovedFlag,
  TEMPORARY_SNAPSHOT_COUNT,
  translateFlag,
} from '../releases/upgrade-flags.js'
import { MINOR_UPGRADES } from '../releases/upgrade-rules.js'
import type { Setting } from '../settings/settings.js'
import { mergeTlsRequests } from '../settings/tls.js'
import { type StartConfig, isOurOverrideFile } from '../unit/foreign-start.js'
import { type DropInOverrides, readDropIn, type RecordedOverrides } from './text.js'

/** The requests of this run, and the release X.Y.Z that the member is to run. */
type Requested = DropInOverrides & { readonly version: string }

/**
 * Returns the binary and inputs that a member's drop-in must apply. Each comes from this run, or else from
 * the record in the existing drop-in. Leaves out SNAPSHOT_COUNT, the temporary `--snapshot-count` of an
 * upgrade.
 */
export const mergeWithRecordedOverrides = (
  { units }: StartConfig,
  theirs: readonly Setting[],
  spec: Requested,
): RecordedOverrides => {
  const recorded = readDropIn(units.find(isOurOverrideFile)?.text ?? '')
  const args = spec.args?.filter((flag) => flag !== TEMPORARY_SNAPSHOT_COUNT) ?? []
  return {
    program: spec.program ?? recorded.program,
    args:
      args.length > 0
        ? [...recordedDisablingFlags(recorded.args ?? [], theirs, spec), ...args]
        : recorded.args,
    peerFlags: spec.peerFlags ?? recorded.peerFlags,
    tls: mergeTlsRequests(recorded.tls, spec.tls),
    metricsUrls: spec.metricsUrls ?? recorded.metricsUrls,
    localHttpListener: spec.localHttpListener ?? recorded.localHttpListener,
    translatedFlags: recorded.translatedFlags,
  }
}

/**
 * Returns the recorded flags that disable a setting which would block the upgrade, such as `--enable-v2`.
 * A new list keeps them, because `etcd-args` cannot name a flag that the requested release has dropped.
 */
const recordedDisablingFlags = (
  recorded: readonly EtcdFlag[],
  theirs: readonly Setting[],
  { version, args = [] }: Requested,
): readonly EtcdFlag[] => {
  // A step with SNAPSHOT_COUNT prepares for the next minor.
  const nextHop =
    args.includes(TEMPORARY_SNAPSHOT_COUNT) && MINOR_UPGRADES.find(({ from }) => from === minorOf(version))
  const targetVersion = nextHop ? nextHop.minimumTo : version
  return recorded.filter((flag) => {
    const original = theirs.find(({ name }) => name === flag.name)
    const blocks =
      original && isRemovedFlag(targetVersion, flag) && translateFlag(targetVersion, original) === undefined
    return blocks && !isAlreadySetIn(args, flag)
  })
}
