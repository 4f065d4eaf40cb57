/**
 * etcd-deploy overrides the binary and settings of another tool's member with a systemd drop-in. The drop-in
 * records these overrides in its comments, so that they outlast a run that omits the inputs.
 */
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

/** The overrides that this run asks for, and the release X.Y.Z that the member is to run. */
type Requested = DropInOverrides & { readonly version: string }

/**
 * Returns each override from this run, or else from the existing drop-in. Leaves out the temporary
 * `--snapshot-count` of an upgrade. `originalSettings` are those of the other tool, without the drop-in.
 */
export const mergeWithRecordedOverrides = (
  { units }: StartConfig,
  originalSettings: readonly Setting[],
  requested: Requested,
): RecordedOverrides => {
  const recorded = readDropIn(units.find(isOurOverrideFile)?.text ?? '')
  const args = requested.args?.filter((flag) => flag !== TEMPORARY_SNAPSHOT_COUNT) ?? []
  return {
    program: requested.program ?? recorded.program,
    args:
      args.length > 0 || requested.clearsArgs
        ? [...recordedDisablingFlags(recorded.args ?? [], originalSettings, requested), ...args]
        : recorded.args,
    peerFlags: requested.peerFlags ?? recorded.peerFlags,
    tls: mergeTlsRequests(recorded.tls, requested.tls),
    metricsUrls: requested.metricsUrls ?? recorded.metricsUrls,
    localHttpListener: requested.localHttpListener ?? recorded.localHttpListener,
    translatedFlags: recorded.translatedFlags,
  }
}

/**
 * Returns the recorded flags that disable a setting which would block the upgrade, such as `--enable-v2`.
 * They survive a new value of `etcd-args`, because that input cannot name a flag that the requested release
 * has dropped.
 */
const recordedDisablingFlags = (
  recorded: readonly EtcdFlag[],
  originalSettings: readonly Setting[],
  { version, args = [] }: Requested,
): readonly EtcdFlag[] => {
  // The planner adds this very object to `args` in the step that prepares for the next minor version.
  const nextUpgrade =
    args.includes(TEMPORARY_SNAPSHOT_COUNT) && MINOR_UPGRADES.find(({ from }) => from === minorOf(version))
  const targetVersion = nextUpgrade ? nextUpgrade.minimumTo : version
  return recorded.filter((flag) => {
    const original = originalSettings.find(({ name }) => name === flag.name)
    const blocksUpgrade =
      original && isRemovedFlag(targetVersion, flag) && translateFlag(targetVersion, original) === undefined
    return blocksUpgrade && !isAlreadySetIn(args, flag)
  })
}
