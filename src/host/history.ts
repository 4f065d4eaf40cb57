/** Reads the notes that `destroy` and `restore` have left in the state folder. Damaged ones say nothing. */
import type { DestroyedFact, HostHistory } from '../cluster/history.js'
import { timeSetAside } from '../cluster/old-data.js'
import { STATE_DIR } from '../cluster/places.js'
import {
  highestKnown,
  type RestoreRecord,
  type RestoreTraces,
  revisionAfter,
  type UnfinishedRestore,
} from '../cluster/restore-record.js'
import type { HostSession } from '../ssh/port.js'
import { fromBase64, linesIn } from './etcdctl.js'
import { runScript } from './refusal.js'
import { recordIn } from './restore.js'
import sh from './sh.json'

/** Returns one text of a note in JSON; empty if the note is damaged. */
export const fieldOf = (note: string, name: string): string => {
  try {
    const value = (JSON.parse(note) as Record<string, unknown>)[name]
    return typeof value === 'string' ? value : ''
  } catch {
    return ''
  }
}

/** Returns a cluster's ID in a note; empty if it has none. */
export const idIn = (note: string, name = 'clusterId'): string =>
  /^[0-9a-f]{1,16}$/.exec(fieldOf(note, name))?.[0] ?? ''

const revisionIn = (note: string, name: string): string => /^\d{1,19}$/.exec(fieldOf(note, name))?.[0] ?? ''

const withoutToken = (record: RestoreRecord): UnfinishedRestore => {
  const { phase, clusterId, oldClusterId, members, suffix, wasRunning } = record
  return { phase, clusterId, oldClusterId, members, suffix, wasRunning }
}

type Rows = readonly (readonly string[])[]

/** Turns the rows of sh/facts/history.sh into the history of a service. */
export const historyOf = (serviceName: string, all: (key: string) => Rows): HostHistory => {
  const members = all('destroyed').flatMap(([coded, unit]): readonly DestroyedFact[] => {
    const note = fromBase64(coded)
    const [serviceName, dataDir] = [fieldOf(note, 'serviceName'), fieldOf(note, 'dataDir')]
    return idIn(note) ? [{ serviceName, clusterId: idIn(note), dataDir, unitText: fromBase64(unit) }] : []
  })
  const destroyed = members.find((member) => member.serviceName === serviceName)
  const destroyedOthers = members.filter((member) => member !== destroyed)
  const record = fromBase64(all('restored')[0]?.[0])
  const unfinished = recordIn(fromBase64(all('restoring')[0]?.[0]))
  const oldData = all('aside').flatMap(([path = '']) => (timeSetAside(path) === '' ? [] : path))
  return {
    ...(unfinished && { unfinishedRestore: withoutToken(unfinished) }),
    ...(all('newdata').length > 0 && { hasNewData: true as const }),
    ...(oldData.length > 0 && { oldData }),
    ...(destroyed && { destroyed }),
    ...(destroyedOthers.length > 0 && { destroyedOthers }),
    ...(idIn(record) && {
      restored: { clusterId: idIn(record), oldClusterId: idIn(record, 'oldClusterId') },
    }),
  }
}

/** Returns the highest revision in a service's notes, and pages of a cluster's old data. Throws Failure. */
export const inspectPast = async (
  session: HostSession,
  { serviceName, dataDir, clusterId }: Omit<DestroyedFact, 'unitText'>,
): Promise<{ readonly noted: string; readonly pages: readonly string[] }> => {
  const label = 'read the revision of the old data'
  const { stdout } = await runScript(session, {
    label,
    script: sh['past-revision'],
    args: [`${STATE_DIR}/${serviceName}`, dataDir, clusterId],
    timeoutMs: 60_000,
    mostBytes: 4 * 1024 * 1024,
  })
  const [notes = '', ...pages] = linesIn(stdout)
  const [, note = '', record = ''] = notes.split('\t').map(fromBase64)
  const restored = {
    revision: revisionIn(record, 'revision'),
    oldRevision: revisionIn(record, 'oldRevision'),
  }
  const noted = highestKnown([revisionIn(note, 'revision'), restored.revision && revisionAfter(restored)])
  return { noted, pages }
}

/** Finds out what has happened since a service was restored as the cluster `clusterId`. Throws Failure. */
export const sinceRestore = async (
  session: HostSession,
  { serviceName, snapshotDir, clusterId }: Record<'serviceName' | 'snapshotDir' | 'clusterId', string>,
  stateDir = STATE_DIR,
): Promise<NonNullable<RestoreTraces['since']>> => {
  const label = 'look at the time of the last restore'
  const args = [`${stateDir}/${serviceName}/restored`, snapshotDir, clusterId]
  const { stdout } = await runScript(session, { label, script: sh['since-restore'], args, timeoutMs: 30_000 })
  const [seconds, later] = linesIn(stdout)
  return { ms: (Number(seconds) || 0) * 1000, hasBackup: later !== undefined }
}
