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
import { isBooleanFlag } from '../settings/config-keys.js'
import type { Setting } from '../settings/settings.js'
import { mergeTlsRequests } from '../settings/tls.js'
import { type StartConfig, isOurOverrideFile } from '../unit/foreign-start.js'
import { type DropInOverrides, readDropIn, type RecordedOverrides } from './text.js'

/** The overrides that this run asks for. */
export interface RequestedOverrides extends DropInOverrides {
  /** The release X.Y.Z that the member must run. */
  readonly version: string
  /** The newer release that the member had reached with a drop-in which is gone. */
  readonly lostVersion?: string | undefined
}

/**
 * Returns each override from this run, or else from the existing drop-in. Leaves out the temporary
 * `--snapshot-count` of an upgrade. `originalSettings` are those of the other tool, without the drop-in.
 */
export const mergeWithRecordedOverrides = (
  { units }: StartConfig,
  originalSettings: readonly Setting[],
  requested: RequestedOverrides,
): RecordedOverrides => {
  const recorded = readDropIn(units.find(isOurOverrideFile)?.text ?? '')
  const args = requested.args?.filter((flag) => flag !== TEMPORARY_SNAPSHOT_COUNT) ?? []
  const recordedArgs = [...lostDisablingFlags(originalSettings, requested), ...(recorded.args ?? [])]
  return {
    program: requested.program ?? recorded.program,
    args:
      args.length > 0 || requested.clearsArgs
        ? [...recordedDisablingFlags(recordedArgs, originalSettings, requested), ...args]
        : recordedArgs,
    peerFlags: requested.peerFlags ?? recorded.peerFlags,
    tls: mergeTlsRequests(recorded.tls, requested.tls),
    metricsUrls: requested.metricsUrls ?? recorded.metricsUrls,
    localHttpListener: requested.localHttpListener ?? recorded.localHttpListener,
    systemdSettings: requested.systemdSettings ?? recorded.systemdSettings,
    translatedFlags: recorded.translatedFlags,
  }
}

const blocksRelease = (version: string, { name, value }: Pick<Setting, 'name' | 'value'>): boolean =>
  isRemovedFlag(version, { name, value: value ?? '' }) &&
  translateFlag(version, { name, value }) === undefined

/** The member has run without these settings, and no deploy of the older release could disable them again. */
const lostDisablingFlags = (
  originalSettings: readonly Setting[],
  { version, lostVersion }: RequestedOverrides,
): readonly EtcdFlag[] =>
  originalSettings
    .filter((setting) => lostVersion && [lostVersion, version].every((one) => blocksRelease(one, setting)))
    .flatMap(({ name }) => (isBooleanFlag(name) ? { name, value: 'false' } : []))

/**
 * Returns the recorded flags that disable a setting which would block the upgrade, such as `--enable-v2`.
 * They survive a new value of `etcd-args`, because that input cannot name a flag that the requested release
 * has dropped.
 */
const recordedDisablingFlags = (
  recorded: readonly EtcdFlag[],
  originalSettings: readonly Setting[],
  { version, args = [] }: RequestedOverrides,
): readonly EtcdFlag[] => {
  // The planner adds this very object to `args` in the step that prepares for the next minor version.
  const nextUpgrade =
    args.includes(TEMPORARY_SNAPSHOT_COUNT) && MINOR_UPGRADES.find(({ from }) => from === minorOf(version))
  const targetVersion = nextUpgrade ? nextUpgrade.minimumTo : version
  return recorded.filter((flag) => {
    const original = originalSettings.find(({ name }) => name === flag.name)
    const blocksUpgrade =
      original && isRemovedFlag(targetVersion, flag) && translateFlag(targetVersion, original) === undefined
    return blocksUpgrade && !blocksRelease(targetVersion, flag) && !isAlreadySetIn(args, flag)
  })
}
