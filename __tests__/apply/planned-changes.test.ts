import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'

/** Functions of src/host/ that create, change or delete something on a host. */
const WRITES = [
  'activateRelease',
  'armRollbackTimer',
  'queryIsolatedMember',
  'buildRestoredData',
  'activateRestoredData',
  'rollBackRestore',
  'moveOldDataAside',
  'stopForRestore',
  'writeRestoreRecord',
  'checkSnapshot',
  'clearStaged',
  'finishRestart',
  'putTurnMarker',
  'saveBaseline',
  'deleteBaseline',
  'deleteRestartMarker',
  'beginRestart',
  'requestReboot',
  'copyRelease',
  'correctKeyAndEnableService',
  'disarmRollbackTimer',
  'discardSnapshot',
  'discardUnrecordedData',
  'disposeOfData',
  'enableAndStart',
  'endAuthTimer',
  'removeJoinDropIn',
  'ensureDirectories',
  'ensureUser',
  'blockStartForRestore',
  'finishBootstrap',
  'forceNewCluster',
  'stopSurvivor',
  'forgetDependents',
  'storeSnapshot',
  'deliverSnapshot',
  'protectSnapshot',
  'unprotectSnapshots',
  'moveData',
  'prepareSnapshot',
  'pruneReleases',
  'putEntries',
  'putFiles',
  'putUnit',
  'recordLoadedFiles',
  'isReleaseInstalled',
  'reloadUnits',
  'removeDowngradeMarker',
  'removeOldDirectory',
  'removeRetiredUnit',
  'removeTemporaryFiles',
  'removeUsersMarker',
  'restartService',
  'resumeDependents',
  'rollBackNow',
  'revokeLeasesWithEtcdctl',
  'retireRemovedMember',
  'saveSnapshotPaced',
  'sendPart',
  'finishOrRollBackMove',
  'shutDownMember',
  'stageNext',
  'stageReplacementPairs',
  'startStopped',
  'swapStaged',
  'enableAuthWithTimer',
  'syncDatabase',
  'thawService',
  'uploadArchive',
  'writeBootstrapMarker',
  'writeDowngradeMarker',
  'writeUsersMarker',
]
/** Functions that only read, or leave no lasting change. */
const READS = [
  'prefetchingEtcdctl',
  'awaitInitialCheck',
  'resolveOwnAddresses',
  'readRoutes',
  'probePlainHttp',
  'countConnectedAddresses',
  'describePaths',
  'runEtcdctlOffline',
  'etcdctlOn',
  'runEtcdctl',
  'runTimedTransaction',
  'runEtcdctlCalls',
  'runScript',
  'fetchFile',
  'inspectSnapshot',
  'listKeptReleases',
  'listSnapshots',
  'listOldDirectories',
  'findSnapshotOnHost',
  'streamFromHost',
  'streamJournal',
  'streamKeySizes',
  'readPeerSockets',
  'downloadMetrics',
  'queryFreeSpace',
  'holdProbeListener',
  'tryKeyAndCertificate',
  'lastCrashJournal',
  'lastStartJournal',
  'readUnconfirmedChange',
  'walDirectoryExists',
  'whileScriptRuns',
  'readMemberState',
  'findMissingFiles',
  'findDestroyed',
  'inspectServiceAndData',
  'findEtcds',
  'checkMemberFiles',
  'connectFromHost',
  'loadBaseline',
  'sampleKeys',
  'runDigest',
  'readConnectedClients',
  'rateSandbox',
  'readBootFacts',
  'readBootState',
  'readFacts',
  'readMemberHistory',
  'readMemberPages',
  'readPublicFile',
  'readRaftConfig',
  'readRaftSnapshot',
  'readDataExcerpts',
  'readRestoreHostFacts',
  'readUnfinishedRestores',
  'readRunningFacts',
  'queryHostReadings',
  'readService',
  'readSettingSources',
  'rejectedConnections',
  'peersWithOpenStream',
  'withNewSnapshotRestored',
  'dataEtcdctl',
  'withScratchEtcd',
  'withScratchDir',
  'withScratchRelease',
  'serviceJournal',
  'readServiceState',
  'serviceStatus',
  'measureSyncTimes',
  'tryFlags',
  'findUnresolvedNames',
  'listV2Keys',
  'readOldRevisionSources',
  'readTimeSinceRestore',
]
/** The lock, which ends with the connection, and the audit entry in the journal. */
const MARKS = ['writeAuditEntry', 'holdLock']
/** Commands that the user types are not part of any plan. */
const USERS_OWN = ['attachEtcdctl']

const SRC = new URL('../../src/', import.meta.url)
const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.ts'))
const textOf = (path: string): string => readFileSync(new URL(path, SRC), 'utf8')

/**
 * Returns the exported functions that run a host command, directly or through other functions of the file.
 */
const runningIn = (text: string): readonly string[] => {
  const parts = text.split(/^(?=(?:export )?(?:const|interface|type|class) \w)/m).map((part) => ({
    name: /^(?:export )?const (\w+)/.exec(part)?.[1],
    exported: part.startsWith('export '),
    code: part.replace(/\/\*\*[^]*?\*\//g, ''),
  }))
  const running = new Set<string>()
  const runs = (code: string): boolean =>
    /(\.run|\.hold|\brunScript)\(/.test(code) ||
    [...running].some((name) => new RegExp(`\\b${name}\\b`).test(code))
  for (let before = -1; before < running.size;) {
    before = running.size
    for (const { name, code } of parts) if (name !== undefined && runs(code)) running.add(name)
  }
  return parts.flatMap(({ name = '', exported }) => (exported && running.has(name) ? [name] : []))
}

/** Returns the values that a file imports from src/host/. */
const importsOf = (path: string): readonly string[] =>
  [...textOf(path).matchAll(/^import \{([^}]*)\} from '(?:\.\.?\/)+host\/[a-z-]+\.js'/gm)].flatMap(
    ([, names = '']) => names.split(',').map((name) => name.trim().split(' as ')[0] ?? ''),
  )

describe('planned changes only: only the code that applies a plan may write to hosts', () => {
  it('every function of src/host/ that runs a host command is classified in this file', () => {
    const found = files.filter((path) => path.startsWith('host/')).flatMap((path) => runningIn(textOf(path)))
    expect(found.toSorted()).toEqual([...WRITES, ...READS, ...MARKS, ...USERS_OWN].toSorted())
  })

  it('no file outside src/apply/ imports a function that writes to a host', () => {
    const others = files.filter((path) => !/^(?:apply|host)\//.test(path))
    const found = others.flatMap((path) =>
      importsOf(path)
        .filter((name) => WRITES.includes(name))
        .map((name) => `${path}: ${name}`),
    )
    expect(found).toEqual([])
    expect(others.flatMap(importsOf).length).toBeGreaterThan(10)
  })
})
