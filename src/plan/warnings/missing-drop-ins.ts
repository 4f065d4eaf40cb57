/** Warns if a new member would run without systemd configuration that all other members have. */
import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { systemdSettingsIn } from '../../etcd/unit/settings-block.js'
import { type Message, ofMember } from '../../message.js'
import { when } from '../findings.js'
import { foreignDropIns } from '../state/installation.js'

const hasSystemdSettings = ({ service }: HostObserved): boolean =>
  systemdSettingsIn(service.unit?.text ?? '').length > 0

/** `newHost` must not get a copy of another member's files, which includes the drop-ins. */
export const missingDropInWarnings = (
  { etcd }: Desired,
  oldHosts: readonly HostObserved[],
  newHost: HostObserved,
): readonly Message[] => {
  const [first = [], ...others] = oldHosts.map(foreignDropIns)
  // systemd lists no drop-ins of a service that has no unit yet, so the file may be there.
  const missing = first.filter(
    (path) => others.every((paths) => paths.includes(path)) && !foreignDropIns(newHost).includes(path),
  )
  const lacksSettings =
    etcd.systemdSettings === undefined &&
    oldHosts.length > 0 &&
    oldHosts.every(hasSystemdSettings) &&
    !hasSystemdSettings(newHost)
  return [
    ...missing.map(
      (path) =>
        `does not get ${path}, which all other members have; move its settings to systemd-settings, or make sure that this host has the file too`,
    ),
    ...when(
      lacksSettings,
      'does not get the systemd settings of the other members; list them in systemd-settings',
    ),
  ].map((warning) => ofMember(newHost.member, warning))
}
