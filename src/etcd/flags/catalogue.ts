import type { EtcdFlag } from '../../cluster/desired.js'
import { onlyLogFile } from '../unit/log-files.js'
import type table from './flag-table.json'

/*
 * One record for each of etcd's flags. The releases that have a flag are not repeated here: they are in
 * flag-table.json, which `script/generate flags` makes from the binaries. The compiler asks for a record
 * when that table gains a flag.
 */

/** Checks whether Go parses a text as false (strconv.ParseBool). */
export const isGoFalse = (text: string): boolean => /^(?:0|f|F|false|FALSE|False)$/.test(text)

type FlagLookup = (name: string) => string | undefined

/** An objection to a flag in `etcd-args`. */
export interface FlagRule {
  /**
   * `refused` stops the run before any connection. `refused-if-new` stops it unless the members already run
   * with the flag. `warned` lets it continue.
   */
  readonly verdict: 'refused' | 'refused-if-new' | 'warned'
  /** The reason, as a clause that follows the flag in a message. */
  readonly clause: string
  /** How to make the value safe, as an alternative to leaving the flag out. */
  readonly fix?: string
  /** Limits the rule to some values. `flagValue` looks up other flags. Without it the rule always applies. */
  readonly appliesTo?: (value: string, flagValue: FlagLookup) => boolean
  /** The flag exposes a member or endangers its data, so a member that already has it gets a warning. */
  readonly isRisky?: true
  /** The flag weakens a member while it is set, so the warning is about members, not `etcd-args`. */
  readonly weakensMember?: true
  /** The flags that `clause` advises to set in `etcd-args`. */
  readonly advisedFlags?: readonly string[]
}

/** For messages that have no separate place for advice. */
export const clauseWithFix = ({ clause, fix }: Pick<FlagRule, 'clause' | 'fix'>): string =>
  fix === undefined ? clause : `${clause}: ${fix}`

/** The facts about a flag that etcd's binaries do not report. */
export interface FlagRecord {
  /** The inputs that set this flag. `etcd-args` must not set it. */
  readonly owningInputs?: string
  readonly rules?: readonly FlagRule[]
  /** The replacement once the flag is removed. `--experimental-X` becomes `--X` unless this is set. */
  readonly instead?: string
  /**
   * A removal that the generated table cannot show, because it concerns one value or a release that is not
   * in the table (etcd server/etcdmain/config.go, server/embed/config.go).
   */
  readonly removed?: { readonly since: string; readonly value?: string }
  /** No patch of an older minor has this flag. Other flags may appear in patches newer than the table. */
  readonly neverBackported?: true
}

/** A value that is not a boolean counts as true here. etcd itself rejects such a value. */
export const isOnValue = (value: string): boolean => !isOffValue(value)
const isOffValue = (value: string): boolean => value === '' || isGoFalse(value)

const ruleWith =
  (verdict: FlagRule['verdict']) =>
  (clause: string, appliesTo?: FlagRule['appliesTo']): FlagRule => ({
    verdict,
    clause,
    ...(appliesTo && { appliesTo }),
  })
const refused = ruleWith('refused')
const warned = ruleWith('warned')
const refusedIfNew = ruleWith('refused-if-new')
const weakeningRule: typeof warned = (clause, appliesTo) => ({
  ...warned(clause, appliesTo),
  weakensMember: true,
})

const markRisky = (rule: FlagRule): FlagRule => ({ ...rule, isRisky: true })

const PRINTS_AND_EXITS = refused('makes etcd print something and exit, so that no member would ever start')
const AUTO_TLS =
  'is for certificates that etcd creates itself and nobody can verify: those of members come from ca-cert and ca-key'
const NO_CERTIFICATE = markRisky(
  refused('lets anyone who can reach the port read and write everything, without a certificate', isOffValue),
)
const PEER_CERTIFICATE_AUTH = [
  NO_CERTIFICATE,
  refused(
    'is always true in the layout of this action, and in an adopted cluster it can lock members out; leave it out',
  ),
]
const OTHER_CERTIFICATE = refusedIfNew(
  'names a certificate other than the one that this action installs, checks and renews in ca-dir',
)
const SKIPS_SAN_CHECK = markRisky(
  refusedIfNew(
    'lets a certificate be used from any address: one that was stolen from a member would work for a member elsewhere',
    isOnValue,
  ),
)
const DISCOVERY = refused('takes the list of members from elsewhere: only the input hosts may define them')
/** etcd ignores the options of discovery unless another flag turns discovery on. */
const DISCOVERY_OPTION = refusedIfNew(DISCOVERY.clause)
const V2_PROXY = refusedIfNew(
  'is for a proxy of the v2 API, which keeps no data: this action deploys only members',
)

const LOG_OUTPUT_RULES = [
  // embed/config_logging.go setupLogging, in 3.4 to 3.7.
  refused(
    'keeps etcd from starting: default and systemd/journal cannot be combined with another output (write stderr to have a file as well)',
    (value) => value.includes(',') && /(?:^|,)(?:default|systemd\/journal)(?:,|$)/.test(value),
  ),
  {
    ...refusedIfNew(
      'takes the log out of the journal, where this action reads why a member failed',
      (value) => onlyLogFile(value) !== undefined,
    ),
    fix: 'add stderr (as in stderr,FILE)',
  },
]
const V2_API = weakeningRule(
  'serves the v2 API, which has separate users, and which no release from 3.6 on has',
  isOnValue,
)
const DEBUG = weakeningRule(
  'logs each request with its key, which fills the journal and shows what is stored',
)
const CRL_FILE = warned(
  'names a file that this action neither installs nor renews: without it on every host, readable by service-user, each handshake fails',
  (value) => value !== '',
)
const NAMES_ALLOWED = warned(
  'must match the certificates of all members and clients, including this action: otherwise they reject each other',
  (value) => value !== '',
)
const KEEPS_ALL_FILES = weakeningRule('keeps all old files until the disk is full', (value) =>
  /^0+$/.test(value),
)
const SAVES_CONSTANTLY = {
  ...weakeningRule(
    'makes etcd save a raft snapshot after every few writes, which loads the disk; unless an upgrade is still using it, set it to 10000 or more in etcd-args',
    (value) => Number(value) > 0 && Number(value) < 100,
  ),
  advisedFlags: ['snapshot-count'],
}
const TRACES = weakeningRule('sends traces of requests to a collector without TLS', isOnValue)
const LOCKS_MEMORY = warned('needs LimitMEMLOCK= in the unit, which this action does not set', isOnValue)

/** A tuning flag that may have any valid value (see validation/): it exposes, hides and loses nothing. */
const NO_RULES: FlagRecord = {}

const RECORDS: Record<keyof typeof table.flags | 'next-cluster-version-compatible', FlagRecord> = {
  'advertise-client-urls': { owningInputs: 'hosts and client-port' },
  'auth-token': {
    rules: [
      warned(
        'creates tokens that a member forgets when it restarts, so that clients with a password log in again during a rolling restart; jwt does not',
        (value) => /^simple\b/.test(value),
      ),
    ],
  },
  'auth-token-ttl': NO_RULES,
  'auto-compaction-mode': NO_RULES,
  'auto-compaction-retention': NO_RULES,
  'auto-tls': { rules: [markRisky(refused(AUTO_TLS, isOnValue)), refused(AUTO_TLS)] },
  'backend-batch-interval': NO_RULES,
  'backend-batch-limit': NO_RULES,
  'backend-bbolt-freelist-type': { neverBackported: true },
  'bcrypt-cost': {
    rules: [
      weakeningRule(
        'makes passwords cheap to guess (the default of etcd is 10)',
        (value) => Number(value) < 10,
      ),
    ],
  },
  'bootstrap-defrag-threshold-megabytes': NO_RULES,
  'cert-file': { owningInputs: 'ca-dir' },
  'cipher-suites': {
    rules: [
      weakeningRule(
        'has suites that are known to be weak (RC4, 3DES, CBC, or a key exchange with only RSA)',
        (value) => /RC4|3DES|_CBC_|(?:^|,)TLS_RSA_/.test(value),
      ),
    ],
  },
  'client-cert-allowed-hostname': { rules: [NAMES_ALLOWED] },
  'client-cert-auth': { rules: [NO_CERTIFICATE] },
  'client-cert-file': { rules: [OTHER_CERTIFICATE] },
  'client-crl-file': { rules: [CRL_FILE] },
  'client-key-file': { rules: [OTHER_CERTIFICATE] },
  'compact-hash-check-time': NO_RULES,
  'compaction-batch-limit': NO_RULES,
  'compaction-sleep-interval': NO_RULES,
  'config-file': { rules: [refused('makes etcd read only that file and none of its flags')] },
  'corrupt-check-time': NO_RULES,
  cors: {
    rules: [
      weakeningRule(
        'lets web pages of these origins query etcd with the certificate that a browser holds',
        (value) => value !== '',
      ),
    ],
  },
  'data-dir': { owningInputs: 'data-dir' },
  debug: { rules: [weakeningRule(DEBUG.clause, isOnValue)], instead: '--log-level=debug' },
  discovery: { rules: [DISCOVERY] },
  'discovery-cacert': { rules: [DISCOVERY_OPTION] },
  'discovery-cert': { rules: [DISCOVERY_OPTION] },
  'discovery-dial-timeout': { rules: [DISCOVERY_OPTION] },
  'discovery-endpoints': { rules: [DISCOVERY] },
  'discovery-fallback': {
    rules: [DISCOVERY_OPTION],
    removed: { since: '3.6', value: 'proxy' },
    instead: '--discovery-fallback=exit',
  },
  'discovery-insecure-skip-tls-verify': { rules: [DISCOVERY_OPTION] },
  'discovery-insecure-transport': { rules: [DISCOVERY_OPTION] },
  'discovery-keepalive-time': { rules: [DISCOVERY_OPTION] },
  'discovery-keepalive-timeout': { rules: [DISCOVERY_OPTION] },
  'discovery-key': { rules: [DISCOVERY_OPTION] },
  'discovery-password': { rules: [DISCOVERY_OPTION] },
  'discovery-proxy': { rules: [DISCOVERY_OPTION] },
  'discovery-request-timeout': { rules: [DISCOVERY_OPTION] },
  'discovery-srv': { rules: [DISCOVERY] },
  'discovery-srv-name': { rules: [DISCOVERY_OPTION] },
  'discovery-token': { rules: [DISCOVERY] },
  'discovery-user': { rules: [DISCOVERY_OPTION] },
  'distributed-tracing-address': NO_RULES,
  'distributed-tracing-instance-id': NO_RULES,
  'distributed-tracing-sampling-rate': NO_RULES,
  'distributed-tracing-service-name': NO_RULES,
  'downgrade-check-time': NO_RULES,
  'election-timeout': NO_RULES,
  'enable-distributed-tracing': { rules: [TRACES] },
  'enable-grpc-gateway': NO_RULES,
  'enable-log-rotation': NO_RULES,
  'enable-pprof': {
    rules: [
      weakeningRule(
        'shows the memory and the command line of etcd to anyone with a client certificate',
        isOnValue,
      ),
    ],
  },
  'enable-v2': { rules: [V2_API] },
  'experimental-backend-bbolt-freelist-type': { instead: '--backend-bbolt-freelist-type' },
  'experimental-bootstrap-defrag-threshold-megabytes': NO_RULES,
  'experimental-compact-hash-check-enabled': { instead: '--feature-gates=CompactHashCheck=true' },
  'experimental-compact-hash-check-time': NO_RULES,
  'experimental-compaction-batch-limit': NO_RULES,
  'experimental-compaction-sleep-interval': NO_RULES,
  'experimental-corrupt-check-time': NO_RULES,
  'experimental-distributed-tracing-address': NO_RULES,
  'experimental-distributed-tracing-instance-id': NO_RULES,
  'experimental-distributed-tracing-sampling-rate': NO_RULES,
  'experimental-distributed-tracing-service-name': NO_RULES,
  'experimental-downgrade-check-time': NO_RULES,
  'experimental-enable-distributed-tracing': { rules: [TRACES] },
  'experimental-enable-lease-checkpoint': { instead: '--feature-gates=LeaseCheckpoint=true' },
  'experimental-enable-lease-checkpoint-persist': { instead: '--feature-gates=LeaseCheckpointPersist=true' },
  'experimental-enable-v2v3': { rules: [V2_API] },
  'experimental-initial-corrupt-check': { instead: '--feature-gates=InitialCorruptCheck=true' },
  'experimental-memory-mlock': { rules: [LOCKS_MEMORY] },
  'experimental-peer-skip-client-san-verification': { rules: [SKIPS_SAN_CHECK] },
  'experimental-snapshot-catchup-entries': NO_RULES,
  'experimental-stop-grpc-service-on-defrag': { instead: '--feature-gates=StopGRPCServiceOnDefrag=true' },
  'experimental-txn-mode-write-with-shared-buffer': {
    instead: '--feature-gates=TxnModeWriteWithSharedBuffer=true',
  },
  'experimental-warning-apply-duration': NO_RULES,
  'experimental-warning-unary-request-duration': NO_RULES,
  'experimental-watch-progress-notify-interval': NO_RULES,
  'feature-gates': {
    rules: [
      weakeningRule('enables all unfinished features, now and in each later release', (value) =>
        /(?:^|,)All(?:Alpha|Beta)=(?:true|1|t)\b/i.test(value),
      ),
    ],
    neverBackported: true,
  },
  'force-new-cluster': {
    rules: [
      markRisky(refused('removes all other members from the cluster at every restart', isOnValue)),
      refused('would remove all other members from the cluster at every restart'),
    ],
  },
  'grpc-keepalive-interval': NO_RULES,
  'grpc-keepalive-min-time': NO_RULES,
  'grpc-keepalive-timeout': NO_RULES,
  h: { rules: [PRINTS_AND_EXITS] },
  'heartbeat-interval': NO_RULES,
  help: { rules: [PRINTS_AND_EXITS] },
  'host-whitelist': {
    rules: [warned('has no effect: etcd checks the requested host name only without TLS')],
  },
  'initial-advertise-peer-urls': { owningInputs: 'hosts and peer-port' },
  'initial-cluster': { owningInputs: 'hosts' },
  'initial-cluster-state': { owningInputs: 'cluster-state' },
  'initial-cluster-token': { owningInputs: 'cluster-token' },
  'initial-election-tick-advance': NO_RULES,
  'key-file': { owningInputs: 'ca-dir' },
  'listen-client-http-urls': {
    rules: [
      markRisky(
        refused(
          'opens another port to all data, without TLS if its URL begins with http, and takes the JSON gateway away from client-port, where this action needs it',
        ),
      ),
    ],
  },
  'listen-client-urls': { owningInputs: 'hosts, client-port and local-http-listener' },
  'listen-metrics-urls': { owningInputs: 'metrics-urls' },
  'listen-peer-urls': { owningInputs: 'hosts and peer-port' },
  'log-format': NO_RULES,
  'log-level': { rules: [weakeningRule(DEBUG.clause, (value) => value === 'debug')] },
  'log-output': { rules: LOG_OUTPUT_RULES, instead: '--log-outputs' },
  'log-outputs': { rules: LOG_OUTPUT_RULES },
  'log-package-levels': {
    rules: [weakeningRule(DEBUG.clause, (value) => /DEBUG|TRACE/i.test(value))],
    instead: '--log-level',
  },
  'log-rotation-config-json': { neverBackported: true },
  logger: { removed: { since: '3.5', value: 'capnslog' }, instead: '--logger=zap' },
  'max-concurrent-streams': NO_RULES,
  'max-learners': { neverBackported: true },
  'max-request-bytes': NO_RULES,
  'max-snapshots': { rules: [KEEPS_ALL_FILES], removed: { since: '3.8' } },
  'max-txn-ops': NO_RULES,
  'max-wals': { rules: [KEEPS_ALL_FILES] },
  'memory-mlock': { rules: [LOCKS_MEMORY] },
  metrics: NO_RULES,
  name: { owningInputs: 'hosts' },
  'next-cluster-version-compatible': { removed: { since: '3.5' } },
  'peer-auto-tls': { rules: [markRisky(refused(AUTO_TLS, isOnValue)), refused(AUTO_TLS)] },
  'peer-cert-allowed-cn': {
    rules: [
      refused(
        'keeps etcd from starting together with --peer-cert-allowed-hostname: set only one of them',
        (value, flagValue) => value !== '' && Boolean(flagValue('peer-cert-allowed-hostname')),
      ),
    ],
  },
  'peer-cert-allowed-hostname': { rules: [NAMES_ALLOWED] },
  'peer-cert-file': { owningInputs: 'ca-dir' },
  'peer-client-cert-auth': { rules: PEER_CERTIFICATE_AUTH },
  'peer-client-cert-file': { rules: [OTHER_CERTIFICATE] },
  'peer-client-key-file': { rules: [OTHER_CERTIFICATE] },
  'peer-crl-file': { rules: [CRL_FILE] },
  'peer-key-file': { owningInputs: 'ca-dir' },
  'peer-skip-client-san-verification': { rules: [SKIPS_SAN_CHECK], neverBackported: true },
  'peer-trusted-ca-file': { owningInputs: 'ca-dir' },
  'pre-vote': { rules: [weakeningRule('lets a member that comes back disturb the leader', isOffValue)] },
  proxy: {
    rules: [refused(V2_PROXY.clause, (value) => value !== 'off')],
    instead: 'etcd grpc-proxy, a process of its own',
  },
  'proxy-dial-timeout': { rules: [V2_PROXY] },
  'proxy-failure-wait': { rules: [V2_PROXY] },
  'proxy-read-timeout': { rules: [V2_PROXY] },
  'proxy-refresh-interval': { rules: [V2_PROXY] },
  'proxy-write-timeout': { rules: [V2_PROXY] },
  'quota-backend-bytes': {
    rules: [weakeningRule('lets the database grow until the disk is full', (value) => /^-\d/.test(value))],
  },
  'raft-read-timeout': NO_RULES,
  'raft-write-timeout': NO_RULES,
  'self-signed-cert-validity': { rules: [refusedIfNew(AUTO_TLS)] },
  'snapshot-catchup-entries': NO_RULES,
  'snapshot-count': { rules: [SAVES_CONSTANTLY] },
  'socket-reuse-address': NO_RULES,
  'socket-reuse-port': {
    rules: [
      weakeningRule('lets a second process of the same user take connections on the same ports', isOnValue),
    ],
  },
  'strict-reconfig-check': {
    rules: [markRisky(refusedIfNew('allows a change of members that loses the quorum', isOffValue))],
  },
  'tls-max-version': NO_RULES,
  'tls-min-version': NO_RULES,
  'trusted-ca-file': { owningInputs: 'ca-dir' },
  'unsafe-no-fsync': {
    rules: [markRisky(refusedIfNew('loses writes that were acknowledged when a host goes down', isOnValue))],
  },
  'v2-deprecation': { removed: { since: '3.8' } },
  version: { rules: [PRINTS_AND_EXITS] },
  'wal-dir': { owningInputs: 'wal-dir' },
  'warning-apply-duration': NO_RULES,
  'warning-unary-request-duration': NO_RULES,
  'watch-progress-notify-interval': NO_RULES,
}

/** The record of each flag, by its name without dashes. A Map, because the names come from users. */
export const FLAG_CATALOGUE: ReadonlyMap<string, FlagRecord> = new Map(Object.entries(RECORDS))

/**
 * Returns the objections in the flag catalogue (refusals and warnings) that apply to a flag with this value.
 * Some depend on another flag in `allFlags`.
 */
export const matchingRules = (
  { name, value }: EtcdFlag,
  allFlags: readonly EtcdFlag[] = [],
): readonly FlagRule[] => {
  const flagValue: FlagLookup = (other) => allFlags.findLast((flag) => flag.name === other)?.value
  const rules = FLAG_CATALOGUE.get(name)?.rules ?? []
  return rules.filter(({ appliesTo }) => appliesTo === undefined || appliesTo(value, flagValue))
}

/**
 * Returns the rule by which a setting makes its member less safe or reliable, or undefined if there is none.
 * etcd treats an empty value as not set.
 */
export const weaknessOf = (flag: EtcdFlag): FlagRule | undefined =>
  flag.value === '' ? undefined : matchingRules(flag).find((rule) => rule.weakensMember)
