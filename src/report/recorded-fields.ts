/**
 * An allow-list for the JSON report's section `recorded`: the desired and observed state from which a plan
 * was made, saved so that `etcd-deploy replay` can make the plan again. Each key is a type, and its value
 * lists the fields to publish. `field:Type` holds objects of another type here or in published-fields.ts, and
 * `*` is any key of a map. The names are released data, and docs/report.schema.json describes them.
 *
 * released-names.ts maps many of them to their names in the code. These are the least obvious:
 * - `hides`: a possible secret was left out. `remains`: the members' data on disk after a loss of quorum.
 * - `fit`: how plausible one interpretation of an unclear line of key prefixes is.
 * - `unprovenSwitch`, `unprovenUsers`: a run enabled authentication or changed users, and verified no login.
 * - `offers`: the host's capabilities. `wire`: the result of a TLS handshake with the member.
 * - `unitHolds`: directories with data that a stopped member's unit names.
 * - `how`: a directory's mode and owner. `isEtcds`: that directory is etcd's own data-dir or wal-dir.
 * - `of`: the configured directory that a parent directory leads to, or the IDs that data belongs to.
 * - `perhaps`: further possible members, if the data is contradictory.
 * - `withOtherPair`: members that are queried with a certificate that is not among their hosts' facts.
 * - `fleeting`: paths that would not survive a reboot.
 *
 * Do not add to this list: any other field goes into `replayData`, where a later release can still change it.
 */
export const RECORDED_FIELDS = {
  Recorded: 'now desired:Desired observed:Observed hides replayData',
  Desired: `operation members:Member leaving:Member prune maxFsyncMs force:ForceNewCluster
    restore:RestoreAsked reboot:RebootAsked destroy:DestroyAsked allowV2Loss allowDowngrade cancelRestore
    removeOldDataMs maxSnapshotAgeMs etcdUser users:DeclaredUser authentication moveData ownLayout tls
    leftOut endpoints ssh:DesiredSsh release:DesiredRelease layout:Layout layouts:Layouts
    givenLayout:GivenPlaces etcd:DesiredEtcd certificates:DesiredCertificates health:HealthPolicy
    roll:RollSettings snapshot:SnapshotPolicy defrag:DefragPolicy expectPlan`,
  Member: 'name address listen peer detours:Detour sources clientUrl peerUrl ssh:SshTarget',
  Detour: 'to via',
  SshTarget: 'user host port',
  ForceNewCluster: 'member clusterId gone',
  RestoreAsked: 'from:RestoreFrom confirm gone allowUnhashed keys unclear:UnclearLine overwrite leases',
  RestoreFrom: 'kind time name path member',
  UnclearLine: 'line readings:LineReading',
  LineReading: 'prefixes fit',
  RebootAsked: 'when timeoutMs',
  DestroyAsked: 'confirm gone removeData',
  DeclaredUser: 'name usesPassword isRoot grants:Grant',
  DesiredSsh: 'knownHosts hostKeyChecking jumps:SshTarget',
  DesiredRelease: 'version downloadBaseUrl archive archiveSha256:ArchiveDigest',
  ArchiveDigest: 'version arch sha256',
  Layout: `binDir caDir dataDir walDir serviceName serviceUser inheritsDirectories isLogInWalDir
    adopted:AdoptedPlaces`,
  AdoptedPlaces: 'program files:AdoptedPlacesFiles clientPair serviceGroup quotaBytes metricsUrl',
  AdoptedPlacesFiles: `ca:AdoptedFile serverCertificate:AdoptedFile serverKey:AdoptedFile
    peerCertificate:AdoptedFile peerKey:AdoptedFile peerCa:AdoptedFile`,
  AdoptedFile: 'path mode owner group',
  Layouts: '*:Layout',
  GivenPlaces: `binDir caDir dataDir walDir serviceName serviceUser inheritsDirectories isLogInWalDir
    adopted:AdoptedPlaces clientPort peerPort`,
  DesiredEtcd: `clientPort peerPort clusterToken inherited:InheritedSettings metricsPort membersOnly
    clusterState localHttpListener metricsUrls keepProxy hardening args:EtcdFlag`,
  InheritedSettings: 'member flags:EtcdFlag urls:EtcdFlag lines',
  EtcdFlag: 'name value',
  DesiredCertificates: `caPem rotation clients:ClientAsked issuerPem mode subject sans key days
    renewBeforeMs`,
  ClientAsked: 'name usesPassword folder',
  HealthPolicy: 'maxLatencyMs timeoutMs isTimeoutOmitted commitProbe failsOnWarning expectClusterId',
  RollSettings: 'allowDowntime soakMs maxWriteGapMs canary beforeMember afterMember',
  SnapshotPolicy: 'when dir keep isKeepOmitted download encryptTo verify',
  DefragPolicy: 'threshold:DefragThreshold recoverSpace',
  DefragThreshold: 'unusedShare unusedBytes',
  Observed: `hosts:Host remains:OfflineData links:PeerLink cluster:ClusterObserved silent:SilentMember
    refused:AccessRefused hasUsers networks:HostNetwork unresolvedNames:UnresolvedName users:UsersSeen
    usersUnread upgrade:UpgradeFacts v2Keys:V2Keys snapshots:SnapshotListing boots:BootFacts
    oldData:OldDataListing source:SourceCompared`,
  Host: `unprovenSwitch unprovenUsers destroyed:DestroyedFact destroyedOthers:DestroyedFact
    restored:HostRestored unfinishedRestore:UnfinishedRestore hasNewData oldData member adopted:AdoptedFact
    destination:Host runBy paths:PathFact addressesOfName init machine offers:HostOffers clockSkewMs
    clockErrorMs service:ServiceFact process:ProcessFact binaries:HostBinaries files:HostFiles
    kubernetesCertificates dataDir:DirectoryFact hasMemberData unitHolds dataOf:DataIdentity
    deleted:HostDeleted damaged raftSnapshot:LogPosition locked:HostLocked addresses
    raftMembers:RaftMembersSeen walDir:DirectoryFact binDir:DirectoryFact caDir:DirectoryFact
    unitDir:DirectoryFact tempDir:DirectoryFact stateDir:DirectoryFact snapshotDir:HostSnapshotDir unmounted
    exposed:ExposedFact userExists account:AccountFact listeners:ListenerFact foreignEtcd:ForeignEtcdFact
    dormantEtcd:DormantEtcdFact hiddenUnit unsearched foundData:UnexplainedData bootstrapMarker
    downgradeNote restoring abandoned unconfirmed moving dataFolders handshake:HandshakeFact rejectedFrom pairRefused
    environment:EnvironmentFact quotaBytes peers wire:HandshakeFact`,
  DestroyedFact: 'serviceName clusterId dataDir unitText',
  HostRestored: 'clusterId oldClusterId',
  UnfinishedRestore: 'phase clusterId oldClusterId members suffix wasRunning',
  AdoptedFact: `layout:Layout units:UnitFile program:AdoptedFactProgram config:ConfigText override:Override
    configChangedSince peerCaPem metricsUrl`,
  UnitFile: 'path unitText',
  AdoptedFactProgram: 'path version',
  ConfigText: 'path lines',
  Override: 'unitText config:ConfigText',
  PathFact: 'path mode owner group isUnsafe content',
  HostOffers: 'lacks systemd closed:ClosedFolder selinuxType fapolicyd:HostOffersFapolicyd',
  ClosedFolder: 'path how of',
  HostOffersFapolicyd: 'binDir nearest allowed',
  ServiceFact: `dependents notedDependents downDependents idleDependents loadState activeState subState
    result mainPid restarts unitFileState needsReload startRefused downSince dropIns healthBaselineFile
    unit:FileFact`,
  FileFact: 'mode owner text',
  ProcessFact: 'pid exeSha256 argv caChangedSince suspended',
  HostBinaries: 'etcd:BinaryFact etcdctl:BinaryFact etcdutl:BinaryFact',
  BinaryFact: 'sha256 version',
  HostFiles: `ca:PlacedFile serverCertificate:PlacedFile serverKey:PlacedFile peerCertificate:PlacedFile
    peerKey:PlacedFile`,
  PlacedFile: 'mode owner text path obstacle',
  DirectoryFact: 'exists empty entries mode owner writable availableBytes availableInodes mount:MountFact',
  MountFact: 'device point type noexec',
  DataIdentity: 'clusterId memberId',
  HostDeleted: 'path isRewritable',
  HostLocked: 'path user owner',
  RaftMembersSeen: 'now:RaftMembers snapshot:RaftSnapshotMembers',
  RaftMembers: 'voters learners',
  RaftSnapshotMembers: 'raft:RaftMembers listed:RaftMembers',
  HostSnapshotDir: `unmounted exists empty entries mode owner writable availableBytes availableInodes
    mount:MountFact`,
  ExposedFact: 'of path how isEtcds',
  AccountFact: 'uid nameOfUid groupExists',
  ListenerFact: 'port pid command',
  ForeignEtcdFact: 'argv unitText variables config:ConfigText folder pid unit container byHand hasOurUnit',
  DormantEtcdFact: 'argv unitText variables config:ConfigText folder kind name state enabled dataIn',
  UnexplainedData: 'dir holder:UnexplainedDataHolder',
  UnexplainedDataHolder: 'pid command',
  EnvironmentFact: 'given:EnvironmentRow process:EnvironmentRow',
  EnvironmentRow: 'kind file line by text hidden',
  HandshakeFact: 'kind serial',
  OfflineData: `member of:DataIdentity last:LogPosition appliedBeyondLog revision members:MemberListed
    published perhaps:MemberListed answering`,
  PeerLink: 'from to outcome reason',
  ClusterObserved: `clusterId members:MemberListed elsewhere:MemberElsewhere statuses:MemberStatus answering
    divergence:Divergence dataUnknown alarms:AlarmEntry`,
  MemberElsewhere: 'member clusterId',
  SilentMember: 'statusTimedOut member reason',
  AccessRefused: 'members user reason',
  HostNetwork: 'member routes:Route',
  Route: 'to from',
  UnresolvedName: 'member name timedOut',
  UsersSeen: 'isOn names users:UserSeen roles:Role withOtherPair',
  UserSeen: 'name roles password',
  Role: 'name permissions:Permission',
  UpgradeFacts: 'authentication authenticationError v2:V2Fact rows:MemberRows',
  V2Fact: 'member kind reason',
  MemberRows: 'member rows:MemberListed',
  V2Keys: 'enabledOn listed:V2Tally error stored:V2Tally areInDatabase',
  V2Tally: 'keys names moreNames',
  BootFacts: `member bootId isShuttingDown note:TurnNote stillDown:BootFactsStillDown missing holdsData
    isWritingDatabase need:BootFactsNeed fleeting:FleetingPath services:RunningService route:BootFactsRoute
    runsAction`,
  TurnNote: 'ageMs hadEffect isOpen',
  BootFactsStillDown: 'unit state',
  BootFactsNeed: 'answer reason',
  FleetingPath: 'kind path place',
  RunningService: 'unit start',
  BootFactsRoute: 'from to',
  OldDataListing: 'found:OldData services unread now',
  SourceCompared: 'kind members reason',
}
