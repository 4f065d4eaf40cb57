/**
 * Reads and writes the marker file from which a later run learns which steps of a member's turn remain. A
 * turn is one member's part of a rolling operation: hooks, the change, and a soak (staying healthy a while).
 */
import { STATE_DIR } from '../cluster/paths.js'
import { TURN_ACTIONS, type TurnMarker } from '../cluster/roll/turn.js'
import type { HostSession } from '../ssh/host-session.js'
import { visibleLine } from '../text.js'
import { fromBase64 } from './etcdctl.js'
import { jsonStringField } from './history.js'
import type { Rows } from './rows.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'

export const turnMarkerPath = (serviceName: string, { removal }: Pick<TurnMarker, 'removal'>): string =>
  `${STATE_DIR}/${serviceName}/${removal ? `turn-${removal.id}` : 'turn'}`

export const turnMarkerText = (marker: TurnMarker): string =>
  JSON.stringify({
    member: marker.member,
    act: marker.act,
    soak: marker.needsSoak ? 'pending' : 'passed',
    hooks: marker.mayBeDrained ? 'both' : marker.needsHook ? 'after' : 'none',
    endpoint: marker.removal?.endpoint,
  })

/**
 * Parses the `turn` rows of sh/facts/history.sh on the host of `member`. A row has the name of a marker file
 * and its text. If a file is damaged, all steps of the turn are assumed to remain.
 */
export const parseTurnMarkers = (member: string, rows: Rows): readonly TurnMarker[] =>
  rows.flatMap(([file = '', encoded]): readonly TurnMarker[] => {
    const [name, id] = /^turn(?:-([0-9a-f]{1,16}))?$/.exec(file) ?? []
    if (name === undefined) return []
    const field = (key: string): string => visibleLine(jsonStringField(fromBase64(encoded), key))
    const turn = {
      act: TURN_ACTIONS.find((act) => act === field('act')) ?? (id ? 'remove' : 'roll'),
      needsSoak: field('soak') !== 'passed',
      needsHook: field('hooks') !== 'none',
      mayBeDrained: !['none', 'after'].includes(field('hooks')),
    }
    // The host's own member may have been renamed since.
    if (id === undefined) return [{ member, ...turn }]
    return [{ member: field('member') || id, ...turn, removal: { id, endpoint: field('endpoint') } }]
  })

/** Writes the marker to each of `paths`, or deletes those files if there is no marker. Throws Failure. */
export const putTurnMarker = async (
  session: HostSession,
  paths: readonly string[],
  marker: TurnMarker | undefined,
): Promise<void> => {
  await runScript(session, {
    label: `${marker ? 'write' : 'delete'} the marker file of the turn`,
    script: sh['turn-marker'],
    args: [marker ? turnMarkerText(marker) : '', ...paths],
    timeoutMs: 15_000,
  })
}
