/** The validation of flags must refuse exactly the settings with which etcd's binaries exit. */
import { execFileSync, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { FAILS_AT_START, START_FAILURE } from '../../lab/start-failure.js'
import { archivesHere } from '../../script/generators/binary-flags.js'
import { FLAG_CATALOGUE } from '../../src/etcd/flags/catalogue.js'
import { KNOWN_FLAGS, KNOWN_RELEASES, whyFlagUnknown } from '../../src/etcd/flags/check-flag.js'
import { flagValueType } from '../../src/etcd/settings/config-keys.js'
import { resolveSettings } from '../../src/etcd/settings/settings.js'
import { CIPHER_SUITES, FEATURE_GATES, STRING_CHECKS } from '../../src/etcd/validation/strings.js'
import { rejectedArgs, rejectedSettings } from '../../src/etcd/validation/validate.js'
import { longUnless } from '../long.js'
import { BASE_ARGS, startEtcd } from './start-etcd.js'

/** Returns one case for each value. `|` separates the values. */
const each = (prefix: string, values: string): readonly string[] =>
  values.split('|').map((value) => `${prefix}=${value}`)

/** etcd checks these while it parses its flags, so `--version` gives the answer. */
const SYNTAX = [
  ...each('--snapshot-count', '|0|010|08|0x1F|0X_1f|0x|0b11|0b2|0o17|0_7|1_000|1__0|_1|1_|+1|-0|1e3|1.0|"5"'),
  ...each('--snapshot-count', '18446744073709551615|18446744073709551616'),
  ...each('--quota-backend-bytes', '8GB|+1|-0x10|9223372036854775807|9223372036854775808'),
  ...each('--quota-backend-bytes', '-9223372036854775808|-9223372036854775809'),
  ...each('--max-concurrent-streams', '4294967295|4294967296'),
  ...each('--pre-vote', '|1|t|T|TRUE|True|tRUE|0|f|False|yes|off|2'),
  ...each(
    '--grpc-keepalive-timeout',
    '|0|-0|00|5|+5s|-5s|.5s|5.s|.s|1.2.3s|1h30m|1m5|1d|5S|1\u00b5s|1\u03bcs|1m-1s',
  ),
  ...each(
    '--grpc-keepalive-timeout',
    '2562047h47m16.854775807s|2562047h47m16.854775808s|-9223372036854775808ns',
  ),
  ...each(
    '--cors',
    '|*|a.test|https://a.test|https://a.test:443|https://a.test:443/|HTTP://a.test:|ftp://a.test:1',
  ),
  ...each(
    '--cors',
    'http://[::1]:80|http://[::1]|http://a.test:x|http://a.test:99999?q|*,http://a.test:1|unix://a:1',
  ),
  ...each('--feature-gates', '|,|AllBeta|AllBeta=yes|AllBeta=1,|allbeta=true|Unknown=false'),
  ...FEATURE_GATES.map((gate) => `--feature-gates=${gate}=false`),
  ...each('--v2-deprecation', '|not-yet|write-only|write-only-skip-check|write-only-drop-data|gone|soon'),
]

const SUITE = 'TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256'
const CHECKPOINT = '--experimental-enable-lease-checkpoint'

const STARTS = [
  ...each('--heartbeat-interval', '0|1|200|201|0310|10001'),
  ...each('--election-timeout', '0|499|500|50001'),
  ...each('--heartbeat-interval=1 --election-timeout', '4|5'),
  ...each('--auto-compaction-mode', '|revision|Periodic'),
  ...each('--auto-compaction-retention', '|08|+1|-1|30m|1d|1.5|0x1|99999999999999999999'),
  ...each('--auto-compaction-mode= --auto-compaction-retention', '1|1h'),
  '--auto-compaction-mode=revision --auto-compaction-retention=1h',
  ...each('--log-level', '|warn|WARN|Error|dpanic|warning|loud'),
  ...each('--debug --log-level=loud --logger', 'zap|capnslog'),
  ...each('--logger', '|zap|Zap'),
  ...each('--log-format', '|console|text'),
  ...each('--log-outputs', 'stdout|stderr,stderr|stderr,stdout|stderr,a.log|stderr,a.log --logger=zap'),
  '--enable-log-rotation',
  ...each('--enable-log-rotation --log-outputs', 'stderr|stderr,stdout|stderr,a.log|a.log,b.log'),
  ...each(
    '--enable-log-rotation --log-outputs=a.log --log-rotation-config-json',
    '|[]|{maxsize:1}|{"MaxSize":"1"}|{"compress":1}|{"maxage":1,"other":[],"compress":null}|{}',
  ),
  '--log-rotation-config-json=unused --metrics=any --bcrypt-cost=99',
  '--backend-bbolt-freelist-type=any',
  ...each('--cipher-suites', `|${SUITE},|ECDHE-RSA-AES128-GCM-SHA256|${CIPHER_SUITES.join()}`),
  ...each('--cipher-suites', 'TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384|TLS_AES_128_GCM_SHA256'),
  ...each('--tls-min-version', `|TLS1.1|1.2|TLS1.3|TLS1.3 --cipher-suites=${SUITE}`),
  ...each('--tls-min-version=TLS1.3 --tls-max-version', '|TLS1.2|TLS1.3|tls1.3'),
  '--peer-cert-allowed-cn=a',
  '--peer-cert-allowed-cn=a --peer-cert-allowed-hostname=b',
  ...each('--auth-token', '|simple,a=b|simple,a|simple,a=1,a=2|JWT|jwt|jwt,sign-method=RS256'),
  ...each('--auth-token=jwt,priv-key=key.pem,sign-method', 'HS512|hs256|none|HS256,ttl=1h|HS256,ttl=60'),
  ...each('--auth-token=jwt,pub-key=cert.pem,sign-method', 'ES256|HS256'),
  ...each('--enable-v2 --v2-deprecation', 'not-yet|write-only'),
  `${CHECKPOINT}-persist`,
  `${CHECKPOINT}-persist ${CHECKPOINT}`,
  `${CHECKPOINT}-persist --feature-gates=LeaseCheckpoint=true`,
  `${CHECKPOINT} --feature-gates=LeaseCheckpointPersist=true`,
  ...each('--feature-gates=LeaseCheckpointPersist', 'true|true,LeaseCheckpoint=true|true,AllAlpha=true'),
  '--feature-gates=AllAlpha=true,LeaseCheckpoint=false',
  ...each(
    '--experimental-initial-corrupt-check --feature-gates',
    'InitialCorruptCheck=true|AllBeta=true|AllAlpha=false',
  ),
  '--experimental-compaction-batch-limit=5 --compaction-batch-limit=5',
  ...each('--warning-unary-request-duration=1s --experimental-warning-unary-request-duration', '0|1s'),
  ...each('--max-learners', '-1|0|+2'),
  ...['--', '--experimental-'].flatMap((prefix) => [
    ...each(`${prefix}compact-hash-check-time`, '0|1s'),
    `${prefix}distributed-tracing-sampling-rate=-1`,
    ...each(
      `${prefix}enable-distributed-tracing ${prefix}distributed-tracing-address=COLLECTOR ${prefix}distributed-tracing-sampling-rate`,
      '-1|1000000|1000001',
    ),
  ]),
]

const settingsOf = (args: readonly string[]) => resolveSettings({ argv: ['etcd', ...args] })

/** Receives the traces, which would otherwise go to a fixed port. */
const collector = createServer((socket) => socket.destroy())
beforeAll(async () => void (await once(collector.listen(0, '127.0.0.1'), 'listening')))
afterAll(() => void collector.close())

for (const version of KNOWN_RELEASES) {
  const archive = archivesHere().get(version)
  const options = { ...longUnless(['3.5.37', '3.6.18'].includes(version)), timeout: 900_000 }

  describe.skipIf(archive === undefined)(
    `flag validation compared with the binary of etcd ${version}`,
    options,
    () => {
      let binary = ''
      beforeAll(() => {
        const cwd = mkdtempSync(join(tmpdir(), 'etcd-values-'))
        execFileSync('tar', ['-xzf', archive!, '--strip-components=1', '--wildcards', '*/etcd'], { cwd })
        binary = join(cwd, 'etcd')
        return () => rmSync(cwd, { recursive: true })
      }, 120_000)

      const applicable = (cases: readonly string[]) =>
        cases.filter((line) =>
          settingsOf(line.split(' ')).knownFlags.every((flag) => !whyFlagUnknown(version, flag)),
        )

      /** Returns a description if the validation disagrees with etcd. */
      const mismatch = (
        line: string,
        args: readonly string[],
        isAccepted: boolean,
        log: string,
      ): string[] => {
        const settings = settingsOf(args)
        const rejected = rejectedSettings({ version, settings })
        if (!isAccepted)
          return rejected.length > 0
            ? []
            : [`missed ${line}: ${/^panic.*/m.exec(log)?.[0] ?? log.trim().split('\n').at(-1)}`]
        return [
          ...rejected,
          ...rejectedArgs(version, settings.knownFlags),
          ...rejectedArgs('', settings.knownFlags),
        ].map(({ problem }) => `wrongly refused ${line}: ${problem}`)
      }

      const parseMismatches = (cases: readonly string[]): string[] => {
        const parse = (args: readonly string[]) =>
          spawnSync(binary, [...args, '--version'], { encoding: 'utf8' })
        const valid = applicable(cases).filter((line) => mismatch(line, [line], true, '').length === 0)
        // One process can confirm all valid values.
        const confirmed = parse(valid).status === 0 ? valid : []
        return applicable(cases)
          .filter((line) => !confirmed.includes(line))
          .flatMap((line) => {
            const { status, stderr } = parse([line])
            return mismatch(line, [line], status === 0, stderr.split('\n')[0]!)
          })
      }

      const startMismatches = async (cases: readonly string[]): Promise<string[]> => {
        const found: string[] = []
        for (const line of applicable(cases)) {
          const fast = /heartbeat|election/.test(line)
            ? []
            : ['--heartbeat-interval=10', '--election-timeout=50']
          const address = `127.0.0.1:${(collector.address() as AddressInfo).port}`
          const args = [...BASE_ARGS, ...fast, ...line.replace('COLLECTOR', address).split(' ')]
          const { serves, log } = await startEtcd(binary, args)
          found.push(...mismatch(line, args, serves, log))
        }
        return found
      }

      const flagsOfType = (type: string) =>
        KNOWN_FLAGS.filter((name) => flagValueType(name) === type && !FLAG_CATALOGUE.get(name)?.owningInputs)

      it('agrees on the syntax of values', () => expect(parseMismatches(SYNTAX)).toEqual([]))

      it('agrees on the type of every flag', () => {
        const notAllowedInArgs = /^(?:h|help|version|proxy|discovery-fallback|listen-client-http-urls)$/
        const free = [...flagsOfType('string'), ...flagsOfType('list')].filter(
          (name) => !STRING_CHECKS.has(name) && !notAllowedInArgs.test(name),
        )
        const cases = [
          ...flagsOfType('boolean').flatMap((name) => each(`--${name}`, 'false|2')),
          ...flagsOfType('duration').flatMap((name) => each(`--${name}`, '1s|1')),
          ...flagsOfType('number').flatMap((name) =>
            each(`--${name}`, name === 'election-timeout' ? '500|+500|1s' : '100|+100|1s'),
          ),
          ...free.map((name) => `--${name}=stderr`),
        ]
        expect(parseMismatches(cases)).toEqual([])
      })

      it('agrees on keywords, ranges and combinations', async () =>
        expect(await startMismatches(STARTS)).toEqual([]))

      it('agrees on zero and negative values', { tags: ['long'] }, async () => {
        const cases = [
          ...flagsOfType('number').flatMap((name) => each(`--${name}`, '0|-1')),
          ...flagsOfType('duration').flatMap((name) => each(`--${name}`, '0|-1s')),
        ]
        // With --max-request-bytes=0, etcd 3.6 neither serves nor exits.
        const skipped = /^--(?:proxy|discovery|max-request-bytes=0)/
        expect(await startMismatches(cases.filter((line) => !skipped.test(line)))).toEqual([])
      })

      it('accepts the setting that the rollback tests use to make etcd exit', async () => {
        const args = [...BASE_ARGS, ...FAILS_AT_START['etcd-args'].split('\n')]
        expect(rejectedSettings({ version, settings: settingsOf(args) })).toEqual([])
        const { serves, log } = await startEtcd(binary, args)
        expect(serves).toBe(false)
        expect(log).toMatch(START_FAILURE)
      })
    },
  )
}
