import { RECORDED_FIELDS } from './recorded-fields.js'

/**
 * The fields that the JSON report and the JSON outputs publish, by type. Any other field stays internal, and
 * is left out of docs/report.schema.json too. Never remove or rename a released field.
 *
 * `field:Type` holds an object of that type, or a list of them. `*` stands for any key of a map. A union has
 * the fields of all its variants.
 */
export const PUBLISHED_FIELDS = {
  Report: `schema operation clusterName startedAt runUrl healthy changed failure next failed:ReportedFailure
    cancelled warnings before:MemberStatus lastSeen:MemberSeen roll:RollProgress defragmented:Defragmented
    phases:PhaseSpan verdict:Verdict status:ClusterStatus diagnosis:Diagnosis plan:Plan planDigest
    writeGap:WriteGap snapshot:SnapshotTaken snapshots:SnapshotListing oldData:OldData restored:Restored
    downtimeMs commitLatencies:CommitLatency certificateDaysLeft timings:Timing recorded:Recorded outputs`,
  ReportedFailure: 'what where why state next each kinds advice:AdvisedRun member',
  AdvisedRun: 'set asBefore onlyHosts isFirst',
  MemberStatus: `member version storageVersion isLeader dbSize dbSizeInUse revision downgradeTo
    raft:LogPosition`,
  LogPosition: 'term index',
  MemberSeen: 'member version isLeader ready state',
  RollProgress: 'rolled reverted untouched',
  Defragmented: 'member before after',
  PhaseSpan: 'member phase from to ok verdict:PhaseVerdict',
  PhaseVerdict: 'ok condition reason',
  Verdict: `healthy notes unchecked:Unchecked divergence:Divergence atOdds:AtOdds endpoints:EndpointHealth
    clusterId leader version members:MemberListed alarms:AlarmEntry downgradeTo heldAt problems
    findings:HealthFinding rules:RuleResult`,
  Unchecked: 'kind text subject reason',
  Divergence: 'shownBy sides:DivergentSide historiesDiffer',
  DivergentSide: 'members holds',
  AtOdds: 'member works says',
  EndpointHealth: `endpoint name memberId healthy took tookMs latencyMs latencyMethod isLeader isLearner
    version dbSize dbSizeQuota raftTerm raftIndex alarms error down`,
  MemberListed: 'id name peerUrls clientUrls isLearner',
  AlarmEntry: 'memberId alarm',
  HealthFinding: 'kind severity members cause evidence next isRootCause',
  RuleResult: 'kind title result',
  ClusterStatus: 'from clusterId members:MemberAtAGlance snapshots:SnapshotSearch',
  MemberAtAGlance: `name health role version dbSize quota latencyMs isLatencyUpperBound hasCertificate
    certificateDaysLeft`,
  SnapshotSearch: 'dir hosts hostsRead newest:NewestSnapshot',
  NewestSnapshot: 'time member path size clusterId',
  Diagnosis: `windowMs members:MemberExamined alarms database:Database unchecked findings:Cause
    prefixes:PrefixUsage notes`,
  MemberExamined: `name role why version dbSize dbSizeInUse quota diskFreeBytes heartbeatMs electionMs
    autoCompaction compactedAgoMs speed:MemberSpeed`,
  MemberSpeed: `uptimeMs logSyncs:WatchedLatency databaseCommits:WatchedLatency roundTrips:RoundTrip
    leaderChanges:WatchedNumber slowApplies:WatchedNumber requests:WatchedNumber`,
  WatchedLatency: 'window:Latency sinceStart:Latency',
  Latency: 'samples medianMs p99Ms overHeartbeat',
  RoundTrip: 'to nowMs sinceStart:Latency',
  WatchedNumber: 'window sinceStart',
  Database: `member revision compactedRevision keys revisions liveBytes historyBytes prefixes:PrefixUsage
    mostRewritten:RewrittenKey largestValues:LargeValue leases:Leases alarms estimates`,
  PrefixUsage: 'prefix isRest keys liveBytes historyBytes',
  RewrittenKey: 'key revisions bytes',
  LargeValue: 'key bytes',
  Leases: 'count withoutKeys longestTtlSeconds',
  Cause: 'kind members cause evidence next',
  Plan: `openEnd clusterId needsConfirm quorum:QuorumPlan upgrade:UpgradePlan files:FileChange caStep
    clientEffects notes warnings kind stages:Stage steps:RunStep differences:Difference findings:Finding
    summary later:LaterLeg first anew restartsNext`,
  QuorumPlan: 'voters quorum tolerance note',
  UpgradePlan: 'from:MemberVersion to minor',
  MemberVersion: 'member version',
  FileChange: 'member path before after diff',
  Stage: 'kind items:StageItem',
  StageItem: `starts member reason isOutdated id version act unit cutOff deletes:Deletion keeps:KeepGiven
    parts moves turn keep user account addsRole grants:Grant revokes:Permission gains loses isOn serviceName
    paths ifNeeded edits sha256 leases prefix snapshot keys among home:MemberHome isOurUnit`,
  Deletion: 'path reason',
  KeepGiven: 'count time',
  Grant: 'right prefix',
  Permission: 'from to right',
  MemberHome: 'serviceName dataDir logDir peerUrls clientUrls',
  RunStep: `stages:Stage summary clusterId needsConfirm quorum:QuorumPlan upgrade:UpgradePlan
    files:FileChange caStep clientEffects notes warnings version members`,
  Difference: 'member what detail',
  Finding: 'kind remedy member next advice:AdvisedRun problem down',
  LaterLeg: 'version caStep summary',
  WriteGap: 'longestMs during:MemberPhase failed unmeasuredMs limitMs turns:TurnGap',
  MemberPhase: 'member phase',
  TurnGap: 'name ms',
  SnapshotTaken: 'path member sha256 revision size hash totalKeys deleted proven copy comparedWith unchecked',
  SnapshotListing: 'found:StoredSnapshot hosts hostsRead',
  StoredSnapshot: `name member path clusterId revision time size release sha256 proven compared takenBy
    keep:KeepGiven inUse complete`,
  OldData: 'member name path time size clusterId revision index isShared',
  Restored: 'snapshot:ChosenSnapshot revision lostRevisions differences:PrefixDifference keysWritten',
  ChosenSnapshot: `name member path sha256 size hasHash minor release clusterId revision time isOldData
    isBigEndian`,
  PrefixDifference: 'prefix onlyInCluster onlyInSnapshot changed',
  CommitLatency: 'endpoint method reason p50 p99 max isUpperBound',
  Timing: 'label from ms ok',
  ...RECORDED_FIELDS,
}
