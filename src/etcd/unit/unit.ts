import { formatAddressOptions } from '../../cluster/addresses.js'
import { type Desired, lastFlag, type Layout } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { effectiveWalDir, toolPath, parentOf, UNIT_HEADING } from '../../cluster/paths.js'
import { memberFlags, type FlagOptions, inheritedSettingsOf } from '../flags/flags.js'
import { PROXY_VARIABLES } from '../settings/environment.js'
import { execStart } from '../settings/settings.js'
import { logDirectories, logDirectoryLine } from './log-files.js'
import { quotePath, quoteWord, parseUnit } from './parse-unit.js'
import { systemdSettingsBlock } from './settings-block.js'

/**
 * Returns the `[Unit]` lines that keep a member from starting without its WAL (systemd.unit(5),
 * AssertPathExists=). etcd treats such a member as new, so a majority that lost its disks would bootstrap an
 * empty cluster with the old IDs. Unlike a Condition, an Assert fails visibly. The lines also wait for the
 * mount of a separate `wal-dir`.
 */
export const walGuardLines = (layout: Layout): readonly string[] => [
  ...(layout.walDir === '' ? [] : [`RequiresMountsFor=${quoteWord(layout.walDir)}`]),
  `AssertPathExists=${quotePath(effectiveWalDir(layout))}`,
]

/**
 * Checks whether a unit refuses to start its member without the WAL directory (AssertPathExists=). If so, the
 * member once had a WAL.
 */
export const unitRequiresWal = (unitText: string, layout: Layout): boolean =>
  parseUnit(unitText).some(
    ({ section, key, value }) =>
      section === 'Unit' && key === 'AssertPathExists' && value === quotePath(effectiveWalDir(layout)),
  )

/** Returns the directories outside its data directory in which a member writes log files. */
export const logDirectoriesOf = (desired: Desired, member: Member): readonly string[] =>
  logDirectories(desired.layout, lastFlag(memberFlags(desired, member), 'log-outputs'))

/**
 * Returns the unit's hardening lines: etcd may only write its own directories and use the network. A line
 * that would hide one of the configured paths is omitted.
 */
export const sandboxLines = ({ layout, etcd }: Desired, logDirs: readonly string[]): readonly string[] => {
  const paths = [layout.binDir, layout.caDir, layout.dataDir, layout.walDir, ...logDirs]
  const usesNoneOf = (...roots: string[]) =>
    !paths.some((path) => roots.some((root) => path === root || path.startsWith(`${root}/`)))
  // etcd creates its first WAL in a sibling of the WAL directory, so it must be able to write the parent.
  const walParent = (layout.isLogInWalDir && parentOf(layout.walDir)) || layout.walDir
  const writable = [layout.dataDir, walParent].filter((path) => path !== '').map(quoteWord)
  // Only root may bind ports below 1024.
  const capability = Math.min(etcd.clientPort, etcd.peerPort) < 1024 ? 'CAP_NET_BIND_SERVICE' : ''
  return [
    'NoNewPrivileges=yes',
    `CapabilityBoundingSet=${capability}`,
    ...(capability === '' ? [] : [`AmbientCapabilities=${capability}`]),
    'ProtectSystem=strict',
    `ReadWritePaths=${writable.join(' ')}`,
    ...logDirs.map(logDirectoryLine),
    ...(usesNoneOf('/home', '/root', '/run/user') ? ['ProtectHome=yes'] : []),
    ...(usesNoneOf('/tmp', '/var/tmp') ? ['PrivateTmp=yes'] : []),
    'PrivateDevices=yes',
    'DevicePolicy=closed',
    'ProtectClock=yes',
    'ProtectHostname=yes',
    'ProtectKernelTunables=yes',
    'ProtectKernelModules=yes',
    'ProtectKernelLogs=yes',
    'ProtectControlGroups=yes',
    'ProtectProc=invisible',
    '# AF_UNIX: etcd tells systemd over a socket that it is ready.',
    'RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX',
    'RestrictNamespaces=yes',
    'RestrictRealtime=yes',
    'RestrictSUIDSGID=yes',
    'LockPersonality=yes',
    'MemoryDenyWriteExecute=yes',
    'RemoveIPC=yes',
    'KeyringMode=private',
    'SystemCallArchitectures=native',
    'SystemCallFilter=@system-service',
    'SystemCallFilter=~@privileged @resources',
    'SystemCallErrorNumber=EPERM',
    'UMask=0077',
  ]
}

/** The comment that names the flags which a member has from another tool's unit. */
export const INHERITED_COMMENT =
  '# Taken over from another unit. These flags stay unless etcd-args sets them:'

/**
 * Returns the unit lines that a member keeps from another tool's unit, and a comment that names the flags it
 * keeps. None if it had no such unit.
 */
const inheritedLines = (desired: Desired, member: Member): readonly string[] => {
  const inherited = inheritedSettingsOf(desired, member)
  return inherited
    ? [...inherited.lines, [INHERITED_COMMENT, ...inherited.flags.map(({ name }) => name)].join(' ')]
    : []
}

/** The comment that records `listen=` and `peer=`, which look like inherited URLs in the flags. */
export const ADDRESSES_COMMENT = '# These addresses stay unless its line in hosts has others:'

export const isOurUnit = (text: string): boolean => text.split('\n').includes(UNIT_HEADING)

export interface UnitOptions extends FlagOptions {
  /** The member has a WAL and must not start without it. False during a bootstrap, a join or a restore. */
  readonly requiresWal: boolean
  /** The sandbox gets no lines for the directories of log files. */
  readonly omitsLogDirectories?: boolean
}

/**
 * Renders a member's systemd unit: the lines from the guide of the installer kubeasz (its
 * docs/setup/02-install_etcd.md), and those that the inputs add. The same inputs always give the same text.
 * Throws Failure if the inputs contradict each other.
 */
export const renderUnit = (desired: Desired, member: Member, options: UnitOptions): string => {
  const { layout, etcd } = desired
  const logDirs = options.omitsLogDirectories ? [] : logDirectoriesOf(desired, member)
  const unlessSet = (name: string, value: string): readonly string[] =>
    etcd.systemdSettings?.some((line) => line.startsWith(`${name}=`)) ? [] : [`${name}=${value}`]
  return [
    UNIT_HEADING,
    '[Unit]',
    'Description=Etcd Server',
    'After=network.target',
    'After=network-online.target',
    'Wants=network-online.target',
    'Documentation=https://github.com/coreos',
    ...(options.requiresWal ? walGuardLines(layout) : []),
    '',
    '[Service]',
    'Type=notify',
    ...(layout.serviceUser === 'root' ? [] : [`User=${layout.serviceUser}`, `Group=${layout.serviceUser}`]),
    `WorkingDirectory=${quotePath(layout.dataDir)}`,
    ...inheritedLines(desired, member),
    ...(formatAddressOptions(member) === '' ? [] : [`${ADDRESSES_COMMENT} ${formatAddressOptions(member)}`]),
    execStart.render(toolPath(layout, 'etcd'), memberFlags(desired, member, options)),
    'Restart=always',
    'RestartSec=15',
    '# A member is ready only once it has a quorum: killing it after 90 s would keep a cluster with few members up',
    '# from ever coming back.',
    'TimeoutStartSec=infinity',
    ...unlessSet('LimitNOFILE', '65536'),
    ...unlessSet('OOMScoreAdjust', '-999'),
    ...(etcd.keepProxy
      ? []
      : [
          '# etcd would connect to its peers by way of a proxy that is set for the whole host.',
          `UnsetEnvironment=${PROXY_VARIABLES.join(' ')}`,
        ]),
    ...(etcd.hardening ? ['', ...sandboxLines(desired, logDirs)] : []),
    ...systemdSettingsBlock(etcd.systemdSettings),
    '',
    '[Install]',
    'WantedBy=multi-user.target',
    '',
  ].join('\n')
}
