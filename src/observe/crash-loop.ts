/**
 * Reads why a member is down. In a crash loop, a process exists at some moments and not at others. So that
 * every moment gives the same plan, such a member is always described as it is between two starts.
 */
import type { HostObserved } from '../cluster/observed-host.js'
import { authenticationRefusal } from '../cluster/status/answers.js'
import { exitReasonInJournal, whyKeyPairRejected } from '../etcd/exit-reason.js'
import { showsDamagedData } from '../etcd/storage/data.js'
import type { FactsReply } from '../host/facts.js'
import { lastCrashJournal, lastStartJournal } from '../host/service.js'
import type { Site } from '../host/site.js'

const MAX_LIFETIME_MS = 300_000
const MARGIN_MS = 10_000

/**
 * Returns the facts without the member's process, if that is about to end like the one before: systemd has
 * restarted etcd after a fatal error, and it neither answers nor has clearly outlived the failed process. A
 * member that has got past the error, and waits for a quorum, soon does. Never throws.
 */
export const betweenRestarts = async <T extends Pick<FactsReply, 'host' | 'results' | 'processAgeMs'>>(
  site: Site,
  facts: T,
): Promise<T> => {
  const { host, results, processAgeMs = 0 } = facts
  const { service, process, environment } = host
  const answers = results.some(
    ({ code, stderr }) => code === 0 || authenticationRefusal(stderr) !== undefined,
  )
  const isStarted = ['activating', 'active', 'deactivating'].includes(service.activeState)
  if (service.restarts === 0 || !isStarted || answers || process?.suspended) return facts
  if (process === undefined && isWaitingForRestart(service)) return facts
  const journal = await lastCrashJournal(site)
  const hasOutlivedIt = processAgeMs > 2 * Math.min(durationOf(journal), MAX_LIFETIME_MS) + MARGIN_MS
  if (exitReasonInJournal(journal).fatalMessage === '' || hasOutlivedIt) return facts
  return {
    ...facts,
    results: [],
    host: {
      ...host,
      service: { ...service, activeState: 'activating', subState: 'auto-restart', mainPid: 0 },
      process: undefined,
      // The listeners may be those of the following process already.
      listeners: host.listeners.filter(({ pid, command }) => pid !== process?.pid && command !== 'etcd'),
      ...(environment && { environment: { given: environment.given } }),
    },
  }
}

const isWaitingForRestart = ({ subState }: HostObserved['service']): boolean =>
  subState.startsWith('auto-restart')

/** Returns the time between the first and the last line of a journal, in milliseconds. */
const durationOf = (journal: string): number => {
  const times = [...journal.matchAll(/^\d{4}-\S+/gm)].map(([time]) => Date.parse(time))
  return (times.at(-1) ?? 0) - (times[0] ?? 0) || 0
}

/**
 * Reads from the journal whether a failed etcd rejected its key and certificate, or else found its data
 * damaged. A missing database counts as damage without a failed start. Returns `{}` if etcd runs, or is down
 * for another reason. Never throws.
 */
export const observeExitReason = async (
  site: Site,
  {
    service,
    process,
    deletedOpenFile,
    raftSnapshot,
  }: Pick<HostObserved, 'service' | 'process' | 'deletedOpenFile' | 'raftSnapshot'>,
): Promise<Pick<HostObserved, 'keyPairError' | 'damaged'>> => {
  // Without a process, `deletedOpenFile` is a database file that is missing although the WAL exists. Until
  // its first raft snapshot, etcd rebuilds such a database (`isRewritable`) from the WAL.
  if (process === undefined && deletedOpenFile && (raftSnapshot || !deletedOpenFile.isRewritable))
    return { damaged: `${deletedOpenFile.path} is missing` }
  const hasExited = service.activeState === 'failed' || isWaitingForRestart(service)
  if (process !== undefined || !hasExited) return {}
  const last = exitReasonInJournal(await lastStartJournal(site))
  // systemd may have started the next process since.
  const hasRestarted = last.ended === '' && last.fatalMessage === '' && isWaitingForRestart(service)
  const { fatalMessage } = hasRestarted ? exitReasonInJournal(await lastCrashJournal(site)) : last
  const keyPairError = whyKeyPairRejected(fatalMessage)
  if (keyPairError !== '') return { keyPairError }
  return showsDamagedData(fatalMessage) ? { damaged: fatalMessage } : {}
}
