/** Reads from a host's journal whether its member has crashed since its version or settings last changed. */
import {
  type CrashWindow,
  lastRestart,
  type AuditEntry,
  releaseWindow,
  settingsWindow,
} from '../cluster/roll/crash-window.js'
import type { MemberHistory, SettingsHistory } from '../cluster/roll/history.js'
import { Failure, RETRY } from '../failure.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'
import { parseAuditLine } from './service.js'
import type { Site } from './site.js'

/** systemd's message IDs (src/systemd/sd-messages.h). */
export const STARTING = '7d4958e842da4a758f6c1cdc7b36dcc5'
export const STARTED = '39f53479d3a045ac8e11786248231fbf'
export const STOPPING = 'de5b426a63be47a7b6ac3eaac82e2f6f'
export const FAILURE_RESULT = 'd9b373ed55a64feb8242e02dbe79a49c'
export const RESTART_SCHEDULED = '5eb03494b6584870a536b337290809b3'

type Fields = ReadonlyMap<string, string>

export interface MemberHistories {
  readonly release: MemberHistory
  readonly settings: SettingsHistory
  /** True if the member has crashed since etcd-deploy last restarted it, for whatever reason. */
  readonly hasCrashedSinceRestart: boolean
}

/** Throws Failure. */
export const readMemberHistory = async (site: Site, version: string): Promise<MemberHistories> => {
  const what = 'cannot check whether etcd has crashed since its last change'
  const service = site.layout.serviceName
  const { stdout } = await runScript(site, {
    label: 'read the history of the service',
    script: sh['start-history'],
    args: [service],
    timeoutMs: 40_000,
    what,
  })
  const histories = parseMemberHistory(stdout, { member: site.member, version, service })
  if (histories) return histories
  throw new Failure({ what, where: site.member, why: 'the output of its host is incomplete', ...RETRY })
}

/**
 * Returns undefined if the output is incomplete. Both sources have gaps, so the larger count applies: a
 * reboot resets systemd's counter, and the journal may be rotated or kept only in memory.
 */
export const parseMemberHistory = (
  output: string,
  { member, version, service }: Pick<MemberHistory, 'member' | 'version'> & { readonly service: string },
): MemberHistories | undefined => {
  const [header, ...entries] = output.split(/^(?=__REALTIME_TIMESTAMP=)/m).map(parseFields)
  const nowMs = Number(header?.get('NOW')) * 1000
  if (!Number.isFinite(nowMs) || !(entries.at(-1) ?? header)?.has('END')) return undefined
  const agoMs = (index: number): number =>
    Math.max(0, nowMs - Number(entries[index]?.get('__REALTIME_TIMESTAMP')) / 1000) || 0
  const exits = unexpectedExits(entries)
  const restartCount = /^\d+$/.test(header?.get('NRestarts') ?? '')
    ? Number(header?.get('NRestarts'))
    : undefined
  const countedBySystemd = restartCount
    ? exits.filter(({ isRestarted }) => isRestarted).slice(-restartCount)
    : []
  const isCrash = ({ isFailedStart }: Exit): boolean => !isFailedStart
  const crashesAfter = (start: number): number =>
    Math.max(
      (restartCount ?? 0) - countedBySystemd.filter((exit) => !isCrash(exit)).length,
      exits.filter((exit) => exit.index > start && isCrash(exit)).length,
    )
  const historyOf = ({ changedAt, start, isPartial }: CrashWindow): MemberHistory => {
    const crashes = crashesAfter(start)
    const lastCrash = exits.findLast((exit) => exit.index > start && isCrash(exit))
    return {
      member,
      version,
      ...(changedAt !== undefined && { upgradedAgoMs: agoMs(changedAt) }),
      ...((restartCount !== undefined || crashes > 0) && { crashes }),
      ...(lastCrash && { lastCrash: { agoMs: agoMs(lastCrash.index), result: lastCrash.result } }),
      ...(isPartial && { isPartial }),
    }
  }
  const auditEntries = memberAuditEntries(entries, member, service)
  const [release, settings] = [releaseWindow(auditEntries, version), settingsWindow(auditEntries)]
  return {
    release: { ...historyOf(release), version: release.version, ...(release.isUndone && { isUndone: true }) },
    settings: { ...historyOf(settings), state: settings.state },
    hasCrashedSinceRestart: crashesAfter(lastRestart(auditEntries)) > 0,
  }
}

const parseFields = (text: string): Fields =>
  new Map(
    text.split('\n').map((line) => {
      const [name = '', ...value] = line.split('=')
      return [name, value.join('=')]
    }),
  )

/**
 * Returns the audit entries of this member. Members of two clusters on one host can have the same name.
 * Entries without a service name count only until the first entry for this service.
 */
const memberAuditEntries = (
  entries: readonly Fields[],
  member: string,
  service: string,
): readonly AuditEntry[] => {
  const ofMember = entries.flatMap((fields, index) => {
    const line = parseAuditLine(fields.get('MESSAGE') ?? '')
    return line?.member === member ? { ...line, index } : []
  })
  const firstWithService = ofMember.find((entry) => entry.service === service)?.index ?? Infinity
  return ofMember.filter((entry) =>
    entry.service === undefined ? entry.index < firstWithService : entry.service === service,
  )
}

/** The exit of a process that was not asked to stop. */
interface Exit {
  /** The position of its first entry. */
  readonly index: number
  readonly result: string
  /** True if systemd has scheduled a restart, and so has incremented its counter. */
  readonly isRestarted: boolean
  /** True if the process never became ready. At boot, etcd exits like that until the host has its address. */
  readonly isFailedStart: boolean
}

const unexpectedExits = (entries: readonly Fields[]): readonly Exit[] => {
  const exits = new Map<string, Exit>()
  const [starting, stopping] = [new Set<string>(), new Set<string>()]
  entries.forEach((fields, index) => {
    const [message, id = `unknown ${index}`] = [fields.get('MESSAGE_ID'), fields.get('INVOCATION_ID')]
    const isRestarted = message === RESTART_SCHEDULED
    if (message === STARTING) starting.add(id)
    else if (message === STARTED && fields.get('JOB_RESULT') !== 'failed') starting.delete(id)
    else if (message === STOPPING) stopping.add(id)
    else if (isRestarted || (message === FAILURE_RESULT && !stopping.has(id))) {
      const result = /^[a-z-]+$/.exec(fields.get('UNIT_RESULT') ?? '')?.[0] ?? ''
      exits.set(id, { index, result, isFailedStart: starting.has(id), ...exits.get(id), isRestarted })
    }
  })
  return [...exits.values()]
}
