import { describe, expect, it } from 'vitest'
import { deploy, healthByEndpoints, problemsIn, readWith, type Texts } from './setting.js'

/** Text that looks like two values is either split or rejected, never read as one value. */
describe('an input that looks like two values', () => {
  it.each<[Texts, RegExp]>([
    [{ 'etcd-args': '--heartbeat-interval=100|-max-wals=5' }, /more than one flag/],
    [{ 'etcd-args': '--heartbeat-interval=100;--max-wals=5' }, /more than one flag/],
    [{ 'etcd-args': '--heartbeat-interval=100；--max-wals=5' }, /more than one flag/],
    [{ 'client-certificates': 'a=/run/a b=/run/b' }, /more than one NAME=DIR/],
    [{ hosts: '10.0.0.1 10.0.0.2 10.0.0.3' }, /separate hosts with line breaks/],
    [{ 'certificate-sans': 'a.example.com b.example.com' }, /nor a DNS name/],
    [{ 'ssh-jump': 'a b' }, /nor a DNS name/],
    [{ 'ssh-user': 'root,admin' }, /is not a login name/],
    [{ 'ssh-user': 'root|admin' }, /is not a login name/],
    [{ 'download-base-url': 'https://a.example.com/etcd,https://b.example.com/etcd' }, /more than one URL/],
    [{ 'download-base-url': 'https://a.example.com/etcd;http://b.example.com' }, /more than one URL/],
    [{ 'certificate-subject': 'O=k8s;CN=etcd' }, /more than one KEY=VALUE; separate them with commas/],
    [{ 'certificate-subject': 'O=k8s/CN=etcd' }, /more than one KEY=VALUE/],
    [{ version: '3.5.30,3.6.14' }, /is not a version/],
    [{ 'data-dir': '/a,/b' }, /contains a character/],
    [{ 'cluster-token': 'a,b' }, /is not a cluster token/],
    [{ 'service-name': 'etcd,etcd2' }, /is not a service name/],
    [{ 'archive-sha256': `${'a'.repeat(64)},${'b'.repeat(64)}` }, /./],
  ])('is rejected: %o', (texts, says) => {
    const problems = problemsIn({ ...deploy, ...texts })
    expect(problems.length).toBeGreaterThan(0)
    expect(problems.join('\n')).toMatch(says)
  })

  it.each([' ', '|'])('is rejected for endpoints separated by %j', (separator) => {
    const endpoints = `https://10.0.0.1:2379${separator}https://10.0.0.2:2379`
    expect(problemsIn({ ...healthByEndpoints, endpoints })[0]).toMatch(/^endpoints .* is not a URL/)
  })

  it('is split at commas', () => {
    const { desired } = readWith({
      ...deploy,
      hosts: '10.0.0.1 name=a, 10.0.0.2 name=b,10.0.0.3',
      'certificate-sans': 'a.example.com,10.0.0.9',
      'ssh-jump': 'root@a,root@b',
    })
    expect(desired.members.map(({ name }) => name)).toEqual(['a', 'b', 'etcd-10.0.0.3'])
    expect(desired.certificates.sans).toEqual(['a.example.com', '10.0.0.9'])
    expect(desired.ssh.jumps.map(({ host }) => host)).toEqual(['a', 'b'])
  })

  it.each([
    '--cipher-suites=TLS_AES_128_GCM_SHA256,TLS_AES_256_GCM_SHA384',
    '--auth-token=jwt,pub-key=/a-b/c,priv-key=/a/d,sign-method=RS256',
  ])('is one flag if its value is a list: %s', (flag) =>
    expect(problemsIn({ ...deploy, 'etcd-args': flag })).toEqual([]),
  )
})

const AGE = 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p'
const OTHER_AGE = 'age1qurswpc8qurswpc8qurswpc8qurswpc8qurswpc8qurswpc8qurs95jt69'
const THREE = ['10.0.0.1', '10.0.0.2', '10.0.0.3']

const addressesOf = (hosts: string) =>
  readWith({ ...deploy, hosts }).desired.members.map(({ address }) => address)

describe('the parser of a host list', () => {
  it.each([
    ['commas', '10.0.0.1,10.0.0.2, 10.0.0.3,'],
    ['semicolons', '10.0.0.1;10.0.0.2;10.0.0.3'],
    ['Chinese commas', '10.0.0.1，10.0.0.2、10.0.0.3'],
    ['JSON', '["10.0.0.1","10.0.0.2","10.0.0.3"]'],
    ["Terraform's list", '[\n  "10.0.0.1",\n  "10.0.0.2",\n  "10.0.0.3",\n]'],
    ["Terraform's tolist", 'tolist([\n  "10.0.0.1",\n  "10.0.0.2",\n  "10.0.0.3",\n])'],
    ['a YAML flow sequence', '[10.0.0.1, 10.0.0.2, 10.0.0.3]'],
    ['a YAML block sequence', "- 10.0.0.1\n- '10.0.0.2'\n- 10.0.0.3 # rack C"],
    ['one JSON list per line', '["10.0.0.1", "10.0.0.2"]\n["10.0.0.3"]'],
    ['a Markdown code fence', '```text\n10.0.0.1\n10.0.0.2\n10.0.0.3\n```'],
    ['JSON in a code fence', '```json\n["10.0.0.1", "10.0.0.2", "10.0.0.3"]\n```'],
    ['a YAML document', '---\n- 10.0.0.1\n- 10.0.0.2\n- 10.0.0.3\n...'],
    ["Excel's sep= line", 'sep=;\r\n10.0.0.1;\r\n10.0.0.2;\r\n10.0.0.3;\r\n'],
    ["a word processor's quotes", '“10.0.0.1”, “10.0.0.2”, ‘10.0.0.3’'],
    ['invisible characters', '\u202a10.0.0.1\u202c\n\u200b10.0.0.2\n\ufeff10.0.0.3\u00a0'],
    ['quoted lines', '"10.0.0.1"\r\n"10.0.0.2"\r\n"10.0.0.3"\r\n'],
    ['a list quoted as a whole', '"10.0.0.1, 10.0.0.2, 10.0.0.3"'],
    ['a comment on each line', '10.0.0.1 # rack A\n10.0.0.2 # was 10.0.0.9\n10.0.0.3 # see #12'],
    ['a commented-out host', '10.0.0.1\n# 10.0.0.9\n10.0.0.2\n10.0.0.3'],
    ['a leading comment', '# 3 hosts of rack-2\n10.0.0.1, 10.0.0.2, 10.0.0.3'],
  ])('accepts %s', (_, hosts) => expect(addressesOf(hosts)).toEqual(THREE))

  it('accepts one or more IPv6 addresses in brackets', () => {
    expect(addressesOf('[fd00::1]\n[fd00::2]\n[fd00::3]')).toEqual(['fd00::1', 'fd00::2', 'fd00::3'])
    expect(addressesOf('[fd00::1]')).toEqual(['fd00::1'])
    expect(addressesOf('[fd00::1], [fd00::2], [fd00::3]')).toEqual(['fd00::1', 'fd00::2', 'fd00::3'])
  })

  it.each([
    ['a column header', 'IP\n10.0.0.1\n10.0.0.2\n10.0.0.3', /"IP" looks like a title; delete that line/],
    ['a Chinese column header', '主机地址\n10.0.0.1\n10.0.0.2\n10.0.0.3', /looks like a title/],
    [
      'two columns',
      '10.0.0.1,ru-1\n10.0.0.2,ru-2\n10.0.0.3,ru-3',
      /two members; .* \(example: 10\.0\.0\.1 name=ru-1\)/,
    ],
    ['a header above host names', 'Hostname\ndb-1\ndb-2\ndb-3', /"Hostname" looks like a title/],
    ['a heading', 'Rack A and B\n\n10.0.0.1\n10.0.0.2\n10.0.0.3', /"Rack A and B" looks like a title/],
    ['the key of a YAML file', 'etcd:\n- 10.0.0.1\n- 10.0.0.2\n- 10.0.0.3', /"etcd:" looks like a title/],
    [
      'two columns with headers',
      'IP;Name\n10.0.0.1;ru-1\n10.0.0.2;ru-2\n10.0.0.3;ru-3',
      /would be two members; .* \(example: 10\.0\.0\.1 name=ru-1\)/,
    ],
    [
      'the name in the first column',
      'ru-1,10.0.0.1,rack A\nru-2,10.0.0.2,rack B\nru-3,10.0.0.3,rack C',
      /would be two members; .* \(example: 10\.0\.0\.1 name=ru-1\)/,
    ],
    [
      'a host commented out with ;',
      '10.0.0.1\n;10.0.0.2\n10.0.0.3',
      /";10\.0\.0\.2" begins with ;, .* write # instead/,
    ],
    [
      'a JavaScript comment',
      '// rack A\n["10.0.0.1"]',
      /begins with \/\/, which does not start a comment here/,
    ],
    [
      'full and short names in two columns',
      'db-1.example.com;db-1\ndb-2.example.com;db-2\ndb-3.example.com;db-3',
      /would be two members; .* \(example: db-1\.example\.com name=db-1\)/,
    ],
    ['a list that was converted to the word Array', 'Array', /lost its items .* toJSON/],
    ['a JSON list of objects', '[{"ip":"10.0.0.1"}]', /is JSON, but not a list of strings/],
    ['nothing but a comment', '# see the wiki', /contains only comments/],
    [
      'too many hosts',
      Array.from({ length: 10_001 }, (_, at) => `host-${at}`).join(),
      /has 10001 items, and at most 10000/,
    ],
  ])('rejects %s and explains why', (_, hosts, says) => {
    const problems = problemsIn({ ...deploy, hosts })
    expect(problems).toHaveLength(1)
    expect(problems[0]).toMatch(says)
  })
})

describe('list size limits', () => {
  it('rejects 100,000 flags without parsing each of them', () => {
    const flags = Array.from({ length: 100_000 }, (_, at) => `--flag-${at}=1`)
    const began = process.cpuUsage()
    expect(problemsIn({ ...deploy, 'etcd-args': flags.join('\n') })).toEqual([
      'etcd-args has 100000 items, and at most 10000 are allowed',
    ])
    // Comparing each flag with all others would take about 12 s of CPU time.
    expect(process.cpuUsage(began).user / 1e6).toBeLessThan(4)
  })

  it.each(['certificate-sans', 'gone-members', 'ssh-jump'])(
    'rejects more than 10,000 items in %s',
    (input) => {
      const names = Array.from({ length: 10_001 }, (_, at) => `host-${at}`)
      expect(problemsIn({ ...deploy, [input]: names.join() })).toEqual([
        `${input} has 10001 items, and at most 10000 are allowed`,
      ])
    },
  )
})

describe('characters that are not valid UTF-8, as in Latin-1 or GBK files', () => {
  it.each<[Texts, string]>([
    [{ 'certificate-subject': 'O=K\ufffdln,CN=etcd' }, 'certificate-subject "O=K\ufffdln,CN=etcd"'],
    [{ 'ssh-passphrase': 'ge\ufffdffnet' }, 'ssh-passphrase (secret)'],
    [{ 'before-member': 'echo gr\ufffd\ufffde' }, 'before-member "echo gr\ufffd\ufffde"'],
  ])('are rejected in %o', (texts, named) =>
    expect(problemsIn({ ...deploy, ...texts })).toContain(
      `${named} contains characters that are not valid UTF-8; save the file that it comes from in UTF-8`,
    ),
  )

  it('are allowed in comments', () =>
    expect(addressesOf('10.0.0.1 # K\ufffdln\n10.0.0.2\n10.0.0.3')).toEqual(THREE))
})

describe('an SSH login written as a URL', () => {
  it.each([
    ['hosts', '10.0.0.1 ssh=ssh://root@10.1.0.1'],
    ['hosts', '10.0.0.1 ssh=ssh://root@10.1.0.1:22/'],
    ['ssh-jump', 'ssh://root@10.1.0.1'],
  ])('is accepted in %s: %s', (input, text) => {
    const { ssh, members } = readWith({ ...deploy, [input]: text }).desired
    const [login] = input === 'hosts' ? members.map((member) => member.ssh) : ssh.jumps
    expect(login).toEqual({ user: 'root', host: '10.1.0.1', port: 22 })
  })

  it('is rejected with a scheme other than ssh, and its password is never printed', () => {
    expect(problemsIn({ ...deploy, 'ssh-jump': 'https://10.1.0.1' })[0]).toMatch(/is a URL; write it as/)
    expect(problemsIn({ ...deploy, 'ssh-jump': 'ssh://root:hunter22@10.1.0.1' }).join()).not.toContain(
      'hunter22',
    )
  })
})

/** YAML's `>` replaces each line break with a space. */
describe('a list item that YAML line folding moved into a comment', () => {
  it.each<[keyof Texts & string, string, string]>([
    ['hosts', '10.0.0.1, # rack A 10.0.0.2, # rack B 10.0.0.3 # rack C', '10.0.0.2'],
    ['hosts', '# all three 10.0.0.1 10.0.0.2 10.0.0.3', '10.0.0.1'],
    ['hosts', 'etcd-a, # rack A etcd-b, # rack B etcd-c', 'etcd-b'],
    // `>` keeps a line break before an empty line.
    ['hosts', '10.0.0.1, # rack A 10.0.0.2, # rack B\n10.0.0.3', '10.0.0.2'],
    ['hosts', '"10.0.0.1", # rack A "10.0.0.2", # rack B "10.0.0.3"', '10.0.0.2'],
    ['hosts', 'ann # rack A bob # rack B eve', 'bob'],
    ['etcd-args', '--heartbeat-interval=200 # ms --election-timeout=2000 # ms', '--election-timeout=2000'],
    ['certificate-sans', 'a.example.com, # old b.example.com', 'b.example.com'],
    ['ssh-jump', 'root@one.example.com, # first root@two.example.com', 'root@two.example.com'],
    ['metrics-urls', 'http://127.0.0.1:2391, # here http://127.0.0.1:2392', 'http://127.0.0.1:2392'],
    ['snapshot-encrypt-to', `${AGE} # Ann ${OTHER_AGE} # Bob`, OTHER_AGE],
    ['client-certificates', 'backup=/run/a # api=/run/b # both', 'api=/run/b'],
    ['gone-members', 'etcd-10.0.0.8 # broken etcd-10.0.0.9', 'etcd-10.0.0.9'],
  ])('is reported in %s: %s', (input, text, lost) => {
    const [problem] = problemsIn({ ...deploy, [input]: text })
    expect(problem).toContain(`${input} "${lost}" is after a #`)
  })

  it('is not reported for a flag that was commented out on its own line', () => {
    const { desired } = readWith({ ...deploy, 'etcd-args': '# --heartbeat-interval=200' })
    expect(desired.etcd.args).toEqual([])
  })
})

/** Woodpecker joins lists with commas. */
describe('separators between and after the flags in etcd-args', () => {
  it.each([
    '--heartbeat-interval=200,--election-timeout=2000',
    '--heartbeat-interval=200;\n--election-timeout=2000;',
    '--heartbeat-interval=200，--election-timeout=2000',
    '--heartbeat-interval=200,\n--election-timeout=2000,',
    '"--heartbeat-interval=200",\n"--election-timeout=2000"',
  ])('are accepted in %j', (text) => {
    const { desired } = readWith({ ...deploy, 'etcd-args': text })
    expect(desired.etcd.args).toEqual([
      { name: 'heartbeat-interval', value: '200' },
      { name: 'election-timeout', value: '2000' },
    ])
  })
})

it.each(['CN=etcd，O=k8s', 'CN=etcd； O=k8s', 'O=k8s、CN=etcd'])(
  'certificate-subject rejects %s, whose separator would become part of the first value',
  (subject) =>
    expect(problemsIn({ ...deploy, 'certificate-subject': subject })).toEqual([
      expect.stringMatching(/contains more than one KEY=VALUE; separate them with commas/),
    ]),
)
