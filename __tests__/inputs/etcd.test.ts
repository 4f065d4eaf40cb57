import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { FLAG_CATALOGUE } from '../../src/etcd/flags/catalogue.js'
import { memberFlags } from '../../src/etcd/flags/flags.js'
import { RECOMMENDED_VERSION } from '../../src/etcd/releases/release.js'
import { deploy, problemsIn, readWith, type Texts } from './setting.js'

const FLAG = '(example: --heartbeat-interval=200)'

describe('validation of invalid etcd settings', () => {
  it.each<[Texts, string[]]>([
    [
      { 'client-port': '0' },
      ['client-port "0" is not a port, a whole number from 1 to 65535 (example: 2379)'],
    ],
    [
      { 'peer-port': '23 80' },
      ['peer-port "23 80" is not a port, a whole number from 1 to 65535 (example: 2380)'],
    ],
    [{ 'peer-port': '2379' }, ['peer-port "2379" is also client-port; each needs its own (example: 2380)']],
    [
      { 'client-port': '2381' },
      ['client-port "2381" is the port on which etcd serves its metrics (example: 2379)'],
    ],
    [
      { 'client-port': '443', hardening: 'false' },
      [
        'client-port "443" is below 1024, where etcd (service-user) may listen only with hardening set to true (example: 2379)',
      ],
    ],
    [
      { 'cluster-token': 'my token' },
      [
        'cluster-token "my token" is not a cluster token: at most 128 letters, digits and . _ : -, beginning with a letter or digit (example: etcd-cluster-0)',
      ],
    ],
    [{ 'cluster-state': 'old' }, ['cluster-state "old" is not one of auto, new, existing (example: auto)']],
    [{ hardening: 'yes' }, ['hardening "yes" is neither true nor false (example: true)']],
    [
      { 'etcd-args': 'snapshot-count=1' },
      [`etcd-args "snapshot-count=1" is not an etcd flag: --flag=value, in lower case ${FLAG}`],
    ],
    [
      { 'etcd-args': '--snapshot-count 1' },
      [`etcd-args "--snapshot-count 1" has a space instead of = between flag and value ${FLAG}`],
    ],
    [
      { 'etcd-args': '--a=1 --b=2' },
      [`etcd-args "--a=1 --b=2" contains more than one flag; put each on its own line ${FLAG}`],
    ],
    [{ 'etcd-args': '--a=x y' }, [`etcd-args "--a=x y" contains a space or a control character ${FLAG}`]],
    [{ 'etcd-args': '--a=1\n--a=2' }, [`etcd-args "--a" is set more than once ${FLAG}`]],
    [
      { 'etcd-args': '--wal-dir=/x' },
      [`etcd-args "--wal-dir" is set by the input wal-dir; set it there ${FLAG}`],
    ],
    [
      { 'etcd-args': '--listen-peer-urls=x' },
      [`etcd-args "--listen-peer-urls" is set by the inputs hosts and peer-port; set it there ${FLAG}`],
    ],
    [
      { 'etcd-args': '--client-cert-auth=false' },
      [
        `etcd-args "--client-cert-auth=false" lets anyone who can reach the port read and write everything, without a certificate ${FLAG}`,
      ],
    ],
  ])('rejects %o', (texts, problems) => {
    expect(problemsIn({ ...deploy, ...texts })).toEqual(problems)
  })

  const owned = [...FLAG_CATALOGUE]
    .filter(([, { owningInputs }]) => owningInputs !== undefined)
    .map(([name]) => name)
  it.each(owned)('refuses --%s in etcd-args', (flag) => {
    expect(problemsIn({ ...deploy, 'etcd-args': `--${flag}=x` })).toHaveLength(1)
  })
})

describe('validation of etcd-args and ports', () => {
  it('accepts one flag per line, values with commas and equals signs, and flags without a value', () => {
    const args = '# tuning\n--heartbeat-interval=200\n--host-whitelist=A,B # two\n--pre-vote\n--cors='
    expect(readWith({ ...deploy, 'etcd-args': args }).desired.etcd.args).toEqual([
      { name: 'heartbeat-interval', value: '200' },
      { name: 'host-whitelist', value: 'A,B' },
      { name: 'pre-vote', value: 'true' },
      { name: 'cors', value: '' },
    ])
  })

  it.each(['health', 'backup', 'defrag'])('lets %s run with flags that a plan rejects', (operation) => {
    const args = '--listen-client-http-urls=http://0.0.0.0:2400\n--client-cert-auth=false'
    expect(problemsIn({ ...deploy, 'ca-key': '', operation, 'etcd-args': args })).toEqual([])
    expect(problemsIn({ ...deploy, operation: 'plan', 'etcd-args': args })).toHaveLength(2)
  })

  it.each(['plan', 'deploy'])(
    'accepts unsafe flags for %s, which checks later whether the members already use them',
    (operation) => {
      const args =
        '--log-outputs=stderr,/var/lib/etcd/etcd.log\n--enable-log-rotation=true\n--strict-reconfig-check=false\n' +
        '--unsafe-no-fsync=true\n--experimental-peer-skip-client-san-verification=true\n--self-signed-cert-validity=1'
      const texts = { ...deploy, operation, version: '3.5.33', 'etcd-args': args }
      expect(problemsIn(texts)).toEqual([])
      expect(readWith(texts).desired.etcd.args).toHaveLength(6)
    },
  )

  it('reports an unsafe flag if other inputs are invalid too', () =>
    expect(problemsIn({ ...deploy, 'client-port': '0', 'etcd-args': '--unsafe-no-fsync' })).toEqual([
      expect.stringContaining('client-port "0"'),
      `etcd-args "--unsafe-no-fsync=true" loses writes that were acknowledged when a host goes down; only a cluster that runs with it already keeps it ${FLAG}`,
    ]))

  it.each(['true', 'True', 'TRUE'])('accepts %s as a boolean, as YAML does', (text) => {
    expect(readWith({ ...deploy, hardening: text }).desired.etcd.hardening).toBe(true)
  })

  it('accepts a privileged port with hardening, or if etcd runs as root', () => {
    expect(problemsIn({ ...deploy, 'client-port': '443' })).toEqual([])
    expect(
      problemsIn({ ...deploy, 'client-port': '443', hardening: 'false', 'service-user': 'root' }),
    ).toEqual([])
  })
})

const EXAMPLE = '(example: http://{address}:2381)'
const OURS = 'http://127.0.0.1:2381'

/** Returns the value of --listen-metrics-urls for each member. */
const listening = (texts: Texts): readonly string[] => {
  const { desired } = readWith({ ...deploy, ...texts })
  const meant = { ...desired, release: { ...desired.release, version: '3.6.14' } }
  return desired.members.flatMap((member) =>
    memberFlags(meant, member).flatMap(({ name, value }) => (name === 'listen-metrics-urls' ? [value] : [])),
  )
}

describe('metrics-urls', () => {
  it.each([
    [OURS, OURS],
    [`${OURS}/`, OURS],
    ['http://0.0.0.0:2381', 'http://0.0.0.0:2381'],
    ['http://[::]:2381', 'http://[::]:2381'],
    ['http://{address}:2381', `${OURS},http://192.168.1.1:2381`],
    ['https://{address}:2381 # for Prometheus', `${OURS},https://192.168.1.1:2381`],
    ['https://0.0.0.0:9979', `${OURS},https://0.0.0.0:9979`],
    [`http://10.0.0.9:9979\n${OURS}`, `http://10.0.0.9:9979,${OURS}`],
  ])('expands %j to %s, which always covers loopback', (text, value) =>
    expect(listening({ 'metrics-urls': text })[0]).toBe(value),
  )

  it('expands {address} to the address of each member', () =>
    expect(listening({ 'metrics-urls': 'http://{address}:9979' })).toEqual(
      [1, 2, 3].map((last) => `${OURS},http://192.168.1.${last}:9979`),
    ))

  it('leaves the desired state unchanged if it is set to the default', () => {
    expect(readWith(deploy).desired.etcd).not.toHaveProperty('metricsUrls')
    expect(readWith({ ...deploy, 'metrics-urls': OURS }).desired.etcd).toEqual(readWith(deploy).desired.etcd)
  })

  it.each([
    ['fd00::1\nfd00::2\nfd00::3', 'http://[fd00::2]:9979'],
    ['10.0.0.1 name=a\n10.0.0.2\n10.0.0.3', 'http://{address}:9979, https://10.0.0.1:9980'],
  ])('is rejected for the hosts %j if it contains the address of one member: %s', (hosts, urls) =>
    expect(problemsIn({ ...deploy, hosts, 'metrics-urls': urls })).toEqual([
      expect.stringMatching(/has the address of \S+, where no other member can listen/),
    ]),
  )

  it('suggests {address} if it contains the address of only one member', () =>
    expect(problemsIn({ ...deploy, 'metrics-urls': 'http://192.168.1.2:9979' })).toEqual([
      'metrics-urls "http://192.168.1.2:9979" has the address of etcd-192.168.1.2, where no other member can listen; ' +
        `{address} expands to the address of each member ${EXAMPLE}`,
    ]))

  it.each<[string, string, Texts?]>([
    ['0.0.0.0:2381', 'is not http:// or https:// with an address and a port, and nothing after them'],
    ['http://0.0.0.0', 'is not http:// or https:// with an address and a port, and nothing after them'],
    [
      'http://0.0.0.0:2381/metrics',
      'is not http:// or https:// with an address and a port, and nothing after them',
    ],
    ['http://0.0.0.0:70000', 'is not http:// or https:// with an address and a port, and nothing after them'],
    ['http://0.0.0.0:2379', 'has the port of client-port; each needs its own'],
    [
      'http://etcd.example.com:2381',
      'does not contain an IP address, and etcd listens on nothing else; {address} expands to the address of each member',
    ],
    [
      'https://0.0.0.0:2381',
      'uses port 2381 of loopback, where this action reads the state of members without TLS; use another port',
    ],
    [
      'http://{address}:9979',
      'cannot be used for a, because etcd listens only on IP addresses, and a.example.com is a name',
      { hosts: 'a.example.com name=a' },
    ],
  ])('rejects %s, because it %s', (url, rule, more) =>
    expect(problemsIn({ ...deploy, 'metrics-urls': url, ...more })).toEqual([
      `metrics-urls "${url}" ${rule} ${EXAMPLE}`,
    ]),
  )

  it('rejects a URL whose port is also used on the wildcard address', () =>
    expect(problemsIn({ ...deploy, 'metrics-urls': 'http://0.0.0.0:9979, http://10.0.0.1:9979' })).toEqual([
      `metrics-urls "http://0.0.0.0:9979" takes the port of http://10.0.0.1:9979 on every address; remove the other one ${EXAMPLE}`,
    ]))
})

const tempDir = mkdtempSync(join(tmpdir(), 'inputs-test-'))
afterAll(() => rmSync(tempDir, { recursive: true, force: true }))
writeFileSync(join(tempDir, 'etcd-arm64.tar.gz'), '')

const VERSION = `(example: ${RECOMMENDED_VERSION})`
const BASE = '(example: https://mirror.example.com/etcd)'
const ARCHIVE = '(example: dist/etcd-v{version}-linux-{arch}.tar.gz)'
const DIGEST = 'ab'.repeat(32)
const DIGESTS = `(example: ${RECOMMENDED_VERSION}/amd64 ${'0123456789abcdef'.repeat(4)})`
const NO_VERSION = 'is not a version: three numbers X.Y.Z, with an optional v prefix'

it('archive may lack the requested release, which a rollback takes from the hosts, if it has another', () => {
  writeFileSync(join(tempDir, 'etcd-v3.6.18-arm64.tar.gz'), '')
  const problemsWith = (name: string) =>
    problemsIn({ ...deploy, version: '3.5.33', archive: join(tempDir, name) })
  expect(problemsWith('etcd-v{version}-{arch}.tar.gz')).toEqual([])
  expect(problemsWith('etcd-v{version}-arm64.tar.gz')).toEqual([])
  expect(problemsWith('etcd-{version}-arm64.tar.gz')).toEqual([
    expect.stringContaining('is not on this machine'),
  ])
})

it('archive-sha256 accepts lines from SHA256SUMS', () => {
  const lines = [
    `${DIGEST}  etcd-v3.6.14-linux-arm64.tar.gz`,
    `${DIGEST.toUpperCase()} *dist/etcd-v3.5.30-linux-amd64.tar.gz`,
    `${DIGEST}  ETCD-V3.4.40-LINUX-AMD64.TAR.GZ`,
    `3.4.41/ARM64 ${DIGEST}`,
  ]
  const { desired } = readWith({ ...deploy, 'archive-sha256': lines.join('\n') })
  expect(desired.release.archiveSha256).toEqual([
    { version: '3.6.14', arch: 'arm64', sha256: DIGEST },
    { version: '3.5.30', arch: 'amd64', sha256: DIGEST },
    { version: '3.4.40', arch: 'amd64', sha256: DIGEST },
    { version: '3.4.41', arch: 'arm64', sha256: DIGEST },
  ])
})

describe('validation of invalid release inputs', () => {
  it.each<[Texts, string]>([
    [{ version: 'latest' }, `version "latest" ${NO_VERSION} ${VERSION}`],
    [{ version: '3.6' }, `version "3.6" ${NO_VERSION} ${VERSION}`],
    [{ version: '3.06.1' }, `version "3.06.1" ${NO_VERSION} ${VERSION}`],
    [
      { version: 'v3.7.0-rc.0' },
      `version "v3.7.0-rc.0" is a pre-release or a custom build; only releases X.Y.Z are deployed ${VERSION}`,
    ],
    [{ version: '3.3.27' }, `version "3.3.27" is too old: 3.4.0 or later is needed ${VERSION}`],
    [{ version: '4.0.0' }, `version "4.0.0" is not supported: the major version must be 3 ${VERSION}`],
    [
      { 'download-base-url': 'mirror/etcd' },
      `download-base-url "mirror/etcd" is not a URL that begins with https:// or http:// ${BASE}`,
    ],
    [
      { 'download-base-url': 'ftp://mirror' },
      `download-base-url "ftp://mirror" is not a URL that begins with https:// or http:// ${BASE}`,
    ],
    [
      { 'download-base-url': 'https://mirror/?a=b' },
      `download-base-url "https://mirror/?a=b" contains a ? or #, after which no path can be added ${BASE}`,
    ],
    [
      { archive: `${tempDir}/none.tar.gz` },
      `archive "${tempDir}/none.tar.gz" is not on this machine; put it there first ${ARCHIVE}`,
    ],
    [{ archive: tempDir }, `archive "${tempDir}" is not a regular file ${ARCHIVE}`],
    [
      { archive: `${tempDir}/x-{arch}.tar.gz` },
      `archive "${tempDir}/x-{arch}.tar.gz" is not on this machine for any of amd64, arm64, ppc64le, s390x ${ARCHIVE}`,
    ],
    [
      { archive: `${tempDir}/{release}` },
      `archive "${tempDir}/{release}" contains something in braces other than {version} and {arch} ${ARCHIVE}`,
    ],
    [
      { archive: `${tempDir}/{version}`, version: '3.6.14' },
      `archive "${tempDir}/{version}" is not on this machine; put it there first ${ARCHIVE}`,
    ],
    [
      { 'archive-sha256': 'sha256:abc' },
      `archive-sha256 "sha256:abc" is not a SHA-256 digest (64 hexadecimal digits) (example: ${'0123456789abcdef'.repeat(4)})`,
    ],
    [
      { 'archive-sha256': `3.6.14/x86 ${DIGEST}` },
      `archive-sha256 "3.6.14/x86" has no known architecture after the /: amd64, arm64, ppc64le, s390x ${DIGESTS}`,
    ],
    [{ 'archive-sha256': `latest ${DIGEST}` }, `archive-sha256 "latest" ${NO_VERSION} ${VERSION}`],
    [
      { 'archive-sha256': `3.6.14 ${DIGEST}\nv3.6.14 ${DIGEST}` },
      'archive-sha256 "3.6.14" has more than one digest',
    ],
  ])('rejects %o', (texts, problem) => {
    expect(problemsIn({ ...deploy, ...texts })).toEqual([problem])
  })
})

describe('validation of the release inputs', () => {
  it('normalizes the version, the base URL and the digest', () => {
    const { desired, warnings } = readWith({
      ...deploy,
      version: 'v3.6.18',
      'download-base-url': 'https://mirror.example.com/etcd//',
      archive: `${tempDir}/etcd-{arch}.tar.gz`,
      'archive-sha256': `SHA256:${'AB'.repeat(32)}`,
    })
    expect(desired.release).toEqual({
      version: '3.6.18',
      downloadBaseUrl: 'https://mirror.example.com/etcd',
      archive: `${tempDir}/etcd-{arch}.tar.gz`,
      archiveSha256: [{ version: '3.6.18', arch: '', sha256: DIGEST }],
    })
    expect(warnings).toEqual([])
  })

  it('reads a separate digest for each release', () => {
    const lines = ['# from our mirror', `3.5.33 ${DIGEST}`, `v3.6.14/arm64  ${'CD'.repeat(32)}`]
    const { desired } = readWith({ ...deploy, 'archive-sha256': lines.join('\n') })
    expect(desired.release.archiveSha256).toEqual([
      { version: '3.5.33', arch: '', sha256: DIGEST },
      { version: '3.6.14', arch: 'arm64', sha256: 'cd'.repeat(32) },
    ])
  })

  it.each([
    ['3.5.37', undefined],
    ['3.6.18', undefined],
    ['3.7.5', undefined],
    ['3.8.0', undefined],
    ['3.5.33', expect.stringMatching(/^etcd 3.5.33 lacks .*; use 3.5.37 or later: https:/)],
    ['3.6.15', expect.stringMatching(/^etcd 3.6.15 lacks .*; use 3.6.18 or later: https:/)],
    ['3.7.3', expect.stringMatching(/^etcd 3.7.3 lacks .*; use 3.7.5 or later: https:/)],
    [
      '3.5.2',
      'etcd 3.5.2 lacks fixes for security or data safety; use 3.5.37 or later: ' +
        'https://github.com/etcd-io/etcd/tree/main/CHANGELOG',
    ],
    ['3.4.45', 'etcd 3.4 is at its end of life and gets no more security fixes; use 3.5.37 or later'],
  ])(
    'warns only about a release that lacks fixes or is at its end of life: %s gives %s',
    (version, warning) => {
      expect(readWith({ ...deploy, version }).warnings).toEqual(warning === undefined ? [] : [warning])
      expect(readWith({ ...deploy, version, operation: 'health' }).warnings).toEqual([])
    },
  )

  it('leaves an omitted version unset, without a warning', () => {
    const { desired, warnings } = readWith({ ...deploy, version: '' })
    expect(desired.release.version).toBe('')
    expect(warnings).toEqual([])
  })

  it('warns of a mirror without TLS, unless a digest is given', () => {
    const http = { ...deploy, 'download-base-url': 'http://mirror:8080/etcd/' }
    expect(readWith(http).warnings).toEqual([
      'download-base-url is http://mirror:8080/etcd, without TLS: only a pinned digest or archive-sha256 protects the ' +
        'download from others on the network; a SHA256SUMS from the same mirror does not',
    ])
    expect(readWith({ ...http, 'archive-sha256': 'ab'.repeat(32) }).warnings).toEqual([])
  })

  it.each(['health', 'status'])('does not warn of a mirror that %s over SSH never uses', (operation) => {
    const inputs = { ...deploy, operation, 'download-base-url': 'http://me:secret@mirror/etcd' }
    expect(readWith(inputs).warnings).toEqual([])
  })
})
