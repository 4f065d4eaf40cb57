/** Reads from a host's journal whether its member has crashed since etcd-deploy last restarted it. */
import { type MemberHistory, RESTARTED_ENTRY, ROLLED_ENTRY } from '../cluster/roll/history.js'
import { Failure, RETRY } from '../failure.js'
import { runScript } from './refusal.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** systemd's message IDs (src/systemd/sd-messages.h). */
const STARTING = '7d4958e842da4a758f6c1cdc7b36dcc5'
const STARTED = '39f53479d3a045ac8e11786248231fbf'
const STOPPING = 'de5b426a63be47a7b6ac3eaac82e2f69'
const FAILURE_RESULT = 'd9b373ed55a64feb8242e02dbe79a49c'
const RESTART_SCHEDULED = '5eb03494b6584870a536b337290809b3'

type Fields = ReadonlyMap<string, string>

/** Throws Failure. */
export const readMemberHistory = async (site: Site, version: string): Promise<MemberHistory> => {
  const what = 'cannot check whether etcd has crashed since its upgrade'
  const { stdout } = await runScript(site, {
    label: 'read the history of the service',
    script: sh['start-history'],
    args: [site.layout.serviceName],
    timeoutMs: 40_000,
    what,
  })
  const history = parseMemberHistory(stdout, { member: site.member, version })
  if (history) return history
  throw new Failure({ what, where: site.member, why: 'the output of its host is incomplete', ...RETRY })
}

/**
 * Returns undefined if the output is incomplete. Both sources have gaps, so the larger count applies: a
 * reboot resets systemd's counter, and the journal may be rotated or kept only in memory.
 */
export const parseMemberHistory = (
  output: string,
  subject: Pick<MemberHistory, 'member' | 'version'>,
): MemberHistory | undefined => {
  const [header, ...entries] = output.split(/^(?=__REALTIME_TIMESTAMP=)/m).map(parseFields)
  const nowMs = Number(header?.get('NOW')) * 1000
  if (!Number.isFinite(nowMs) || !(entries.at(-1) ?? header)?.has('END')) return undefined
  const agoMs = (index: number): number =>
    Math.max(0, nowMs - Number(entries[index]?.get('__REALTIME_TIMESTAMP')) / 1000) || 0
  const { upgradedAt, restartedAt } = findOwnEntries(entries, subject)
  const exits = unexpectedExits(entries)
  const counter = /^\d+$/.test(header?.get('NRestarts') ?? '') ? Number(header?.get('NRestarts')) : undefined
  const counted = counter ? exits.filter(({ isRestarted }) => isRestarted).slice(-counter) : []
  const sinceRestart = exits.filter(({ index }) => restartedAt !== undefined && index > restartedAt)
  const isCrash = ({ isFailedStart }: Exit): boolean => !isFailedStart
  const crashes = Math.max(
    (counter ?? 0) - counted.filter((exit) => !isCrash(exit)).length,
    sinceRestart.filter(isCrash).length,
  )
  const last = crashes > 0 ? exits.findLast(isCrash) : undefined
  return {
    ...subject,
    ...(upgradedAt !== undefined && { upgradedAgoMs: agoMs(upgradedAt) }),
    ...((counter !== undefined || crashes > 0) && { crashes }),
    ...(last && { lastCrash: { agoMs: agoMs(last.index), result: last.result } }),
    ...(restartedAt === undefined && { isPartial: true }),
  }
}

const parseFields = (text: string): Fields =>
  new Map(
    text.split('\n').map((line) => {
      const [name = '', ...value] = line.split('=')
      return [name, value.join('=')]
    }),
  )

/** Finds the audit entries of the member's upgrade to its version, and of its latest restart since then. */
const findOwnEntries = (
  entries: readonly Fields[],
  { member, version }: Pick<MemberHistory, 'member' | 'version'>,
): { readonly upgradedAt?: number | undefined; readonly restartedAt?: number } => {
  let found: ReturnType<typeof findOwnEntries> = {}
  entries.forEach((fields, index) => {
    const says = (what: string): boolean => `${fields.get('MESSAGE')} `.startsWith(`${member}: ${what} `)
    if (says(`${ROLLED_ENTRY} ${version}`))
      found = { upgradedAt: found.upgradedAt ?? index, restartedAt: index }
    else if (says(ROLLED_ENTRY)) found = {}
    else if (says(RESTARTED_ENTRY)) found = { ...found, restartedAt: index }
  })
  return found
}

/** The end of a process that nobody had asked to stop. */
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
