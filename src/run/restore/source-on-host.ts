/** Finds a restore's source outside `snapshot-dir`: a host's file, or old data (a renamed data directory). */
import { basename } from 'node:path'
import { databaseIn, formerPath } from '../../cluster/data/old-data.js'
import type { ChosenSnapshot, SnapshotFileFacts } from '../../cluster/data/snapshots.js'
import { stayingAndLeavingMembers } from '../../cluster/desired.js'
import { Failure, listOfProblems } from '../../failure.js'
import { findSnapshotOnHost, inspectSnapshot } from '../../host/stored-snapshots.js'
import { chooseOldData } from '../../plan/data/old-data.js'
import { unusableSnapshotFailure } from '../../runner/snapshot-file.js'
import type { HostSession } from '../../ssh/host-session.js'
import { findOldData } from '../locate/old-data.js'
import type { Run } from '../run.js'

/** A snapshot file on a host, with the facts from reading all of it. */
export interface FileOnHost {
  readonly holder: HostSession
  readonly facts: SnapshotFileFacts
  readonly found: Pick<ChosenSnapshot, 'name' | 'member' | 'path' | 'isOldData'> &
    Partial<Pick<ChosenSnapshot, 'clusterId' | 'revision' | 'time'>>
}

/** Returns the session of the host in `MEMBER:/path`, which is a member's name or address. Throws Failure. */
export const namedHost = ({ desired }: Run, sessions: readonly HostSession[], given: string): HostSession => {
  const name = stayingAndLeavingMembers(desired).find(({ address }) => address === given)?.name ?? given
  const session = sessions.find(({ member }) => member === name)
  if (session) return session
  throw new Failure({
    what: 'cannot choose a snapshot',
    why: `restore-from names ${given}, which is not one of the hosts that were reached`,
    next: `name one of ${sessions.map(({ member }) => member).join(', ')}`,
  })
}

/**
 * Finds old data by its name or path, and reads its database as a snapshot. Logs the copies on other hosts
 * that it does not choose. Throws Failure.
 */
export const findInOldData = async (
  run: Run,
  sessions: readonly HostSession[],
  wanted: Parameters<typeof chooseOldData>[1],
): Promise<FileOnHost> => {
  const dataDirs = wanted.folder.startsWith('/') ? [formerPath(wanted.folder)] : []
  const { chosen, others } = chooseOldData((await findOldData(run, sessions, dataDirs)).found, wanted)
  const { name, member, clusterId, revision, time, size } = chosen
  for (const other of others)
    run.ci.info(`${other.member}:${other.path} has revision ${other.revision}, and got no further`)
  const holder = sessions.find((session) => session.member === member)!
  const path = databaseIn(chosen.path)
  const found = { name, member, path, clusterId, revision, time, isOldData: true } as const
  return { holder, facts: await inspectSnapshot(holder, { path, size }), found }
}

/**
 * Finds a snapshot file by its absolute path on the hosts, and reads it. Throws Failure if several hosts have
 * one and they differ, or if no host has it, which the run records as an invalid input.
 */
export const findByPath = async (
  { progress }: Run,
  sessions: readonly HostSession[],
  path: string,
): Promise<FileOnHost> => {
  const reads = sessions.map(async (holder) => {
    const file = await findSnapshotOnHost(holder, path)
    if (file === undefined) return []
    const found = { name: basename(path), member: holder.member, path: file.path }
    return { holder, facts: await inspectSnapshot(holder, file), found }
  })
  const copies = (await Promise.all(reads)).flat()
  const [first] = copies
  if (first === undefined) {
    progress.hasInvalidInput = true
    const why = `there is no such file on this machine, nor on ${sessions.map(({ member }) => member).join(', ')}`
    throw unusableSnapshotFailure(path, {
      why,
      next: 'check the path, and the step that should have written the file',
    })
  }
  if (copies.every(({ facts }) => facts.sha256 === first.facts.sha256)) return first
  const descriptions = copies.map(({ holder, facts }) => ({
    where: holder.member,
    what: `${facts.size} bytes, SHA-256 ${facts.sha256}`,
  }))
  throw unusableSnapshotFailure(path, {
    why: `${copies.length} hosts have a file there, and these differ`,
    next: `choose one, as in restore-from: ${first.holder.member}:${path}`,
  }).withFacts(listOfProblems(descriptions))
}
