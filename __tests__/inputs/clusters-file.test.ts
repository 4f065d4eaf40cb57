import { chownSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { readActionAsRunner } from '../../script/generators/action-tables.js'
import { OPERATION_VALUES } from '../../src/cluster/operations.js'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { isFileKey, parseClustersFile } from '../../src/inputs/clusters-file.js'
import { readInputs } from '../../src/inputs/read.js'
import { collectInputTexts, readTextFile } from '../../src/inputs/source.js'
import { GUARD_INPUTS, MASKED_INPUTS, OMITTED, renderProblem } from '../../src/inputs/table.js'
import { ACTION_YML, deploy, now, problemsIn } from './setting.js'

const problemsOf = (text: string, isPullRequest = false): readonly string[] =>
  parseClustersFile('f', text, { isPullRequest }).problems.map(renderProblem)

/** Returns the values of the first cluster, and asserts that the file has no problems. */
const valuesOf = (text: string): Record<string, string> => {
  expect(problemsOf(text)).toEqual([])
  const [cluster] = parseClustersFile('f', text).clusters
  return Object.fromEntries([...(cluster?.values ?? [])].map(([name, value]) => [name, value.text]))
}

const cluster = (...lines: string[]): string => `clusters:\n  a:\n${lines.map((l) => `    ${l}\n`).join('')}`

describe('a value in the cluster file', () => {
  it.each([
    ['version', '3.6', '3.6'],
    ['version', '3.10', '3.10'],
    ['expect-cluster-id', '12345678e9012345', '12345678e9012345'],
    ['expect-cluster-id', '0123456789012345', '0123456789012345'],
    ['expect-cluster-id', '0x1F', '0x1F'],
    ['service-user', 'no', 'no'],
    ['service-user', "'null'", 'null'],
    ['canary', 'False', 'False'],
    ['hosts', '[10.0.0.1, fd00::1, 10.0.0.3 name=c]', '10.0.0.1\nfd00::1\n10.0.0.3 name=c'],
    ['hosts', '\n    - 10.0.0.1 # one\n    - "10.0.0.2"', '10.0.0.1\n10.0.0.2'],
    ['hosts', '|\n      10.0.0.1\n      10.0.0.2', '10.0.0.1\n10.0.0.2\n'],
    ['etcd-args', '[]', ''],
  ])('is read as written, without YAML type conversion: %s: %j', (key, written, text) =>
    expect(valuesOf(cluster(`${key}: ${written}`))).toEqual({ [key]: text }),
  )

  it('may come from an anchor, be merged, or include a list', () => {
    const anchors = 'x-args: &args [--pre-vote]\nx-site: &site { ssh-user: ops, ssh-port: 23 }\n'
    expect(valuesOf(anchors + cluster('ssh-port: 24', '<<: *site', 'etcd-args: [*args, --a=b]'))).toEqual({
      'ssh-user': 'ops',
      'ssh-port': '24',
      'etcd-args': '--pre-vote\n--a=b',
    })
  })

  it('replaces the value in defaults entirely, and records its line number', () => {
    const text = `defaults:\n  etcd-args: [--a, --b]\n  soak: 1s\n  wave: 3\n${cluster('etcd-args: [--c]')}`
    expect(parseClustersFile('f', text).clusters).toEqual([
      {
        name: 'a',
        line: 6,
        wave: 3,
        values: new Map([
          ['etcd-args', { text: '--c', line: 7, inDefaults: false }],
          ['soak', { text: '1s', line: 3, inDefaults: true }],
        ]),
      },
    ])
  })
})

describe('cluster file validation', () => {
  const laughs = Array.from({ length: 30 }, (_, n) => `x-${n + 1}: &a${n + 1} [*a${n}, *a${n}, *a${n}]\n`)
  it.each([
    ['nothing', '', 'f:1: clusters is missing'],
    ['no cluster', 'clusters:\n', 'f:1: clusters must have from 1 to 10000 names'],
    ['a list of clusters', 'clusters:\n  - name: a\n', 'f:1: clusters must have from 1 to 10000 names'],
    [
      'an input at the top level',
      `soak: 1s\n${cluster('wave: 1')}`,
      'f:1: soak is not allowed at the top level',
    ],
    ['a typo at the top level', `Defaults: {}\n${cluster('wave: 1')}`, 'did you mean defaults?'],
    ['a capitalized key', cluster('Hosts: a'), 'f:3: Hosts is not an input: did you mean hosts?'],
    [
      'an underscore in a key',
      cluster('ssh_user: a'),
      'f:3: ssh_user is not an input: did you mean ssh-user?',
    ],
    ['a duplicate key', cluster('soak: 1s', 'soak: 2s'), 'f:4 repeats the key of line 3'],
    [
      'names that differ only in case',
      `${cluster('wave: 1')}  A: {}\n`,
      'f:4: A differs from the name in line 2 only in',
    ],
    [
      'a name that collides with the environment of another cluster',
      `${cluster('wave: 1')}  a-read: {}\n`,
      'f:4: a-read would share an',
    ],
    ['a name with a space', 'clusters:\n  a b: {}\n', 'f:2: "a b" is not a valid cluster name'],
    [
      'an input at the level of the clusters',
      `${cluster('wave: 1')}  soak: 1s\n`,
      'f:4: soak must have inputs below',
    ],
    ['a nested cluster', cluster('b:', '  soak: 1s'), 'f:3: b is not an input; if it is a cluster'],
    [
      'defaults at the level of the clusters',
      `${cluster('wave: 1')}  defaults: {}\n`,
      'f:4: defaults would be a cluster',
    ],
    [
      'a key without a value',
      cluster('etcd-args:'),
      "f:3: etcd-args has no value; delete the line, or write ''",
    ],
    ['an empty item', cluster('hosts:', '- a', '-'), 'f:5: hosts has an empty item'],
    [
      'flags as a mapping',
      cluster('etcd-args: { pre-vote: true }'),
      'not a mapping (example: etcd-args: [--',
    ],
    ['hosts as mappings', cluster('hosts:', '- address: a'), 'f:4: hosts must be a list of addresses'],
    ['wave 0', cluster('wave: 0'), 'f:3: wave is not a whole number from 1 to 1000'],
    ['@ without quotes', cluster('ca-cert: @ca.pem'), 'f:3 has a value that YAML accepts only in quotes'],
    ['a tab', 'clusters:\n\ta: {}\n', 'f:2 is indented with a tab'],
    ['a tab on a later line', `${cluster('wave: 1')}\t\tsoak: 1s\n`, 'f:4 is indented with a tab'],
    ['a non-breaking space', cluster('wave:\u00a01', 'soak: 1s'), 'f:3 has a non-breaking or wide space'],
    ['a full-width colon', cluster('soak: 1s', 'wave： 1'), 'f:4 has a wide colon'],
    [
      'a Markdown code fence',
      `\`\`\`yaml\n${cluster('wave: 1')}\`\`\`\n`,
      'f:1 is the fence of a Markdown block',
    ],
    ['a YAML tag', cluster('soak: !env SOAK'), 'f:3 has a tag'],
    ['two documents', `${cluster('wave: 1')}---\n${cluster('wave: 1')}`, 'f:4 begins a second document'],
    ['an unquoted wildcard', cluster('certificate-sans: *.a.example'), 'f:3 has an alias without an anchor'],
    ['a recursive alias', cluster('hosts: &a [*a]'), 'f:3 has an alias without an anchor'],
    [
      'exponential alias expansion',
      `x-0: &a0 a\n${laughs.join('')}`,
      'expands the file to more than 16 MiB, the limit',
    ],
    [
      'deeply nested brackets',
      cluster(`hosts: ${'['.repeat(30)}${']'.repeat(30)}`),
      'nested more than 20 deep',
    ],
    ...[
      'operation',
      'confirm',
      'force-new-cluster',
      'restore-from',
      'remove-data',
      'allow-downgrade',
      'expect-plan',
    ].map((key) => [key, cluster(`${key}: a`), `f:3: ${key} applies to a single run`]),
  ])('rejects %s', (_, text, problem) => expect(problemsOf(text)[0]).toContain(problem))

  const keys = (line: string): string =>
    `${cluster('wave: 1')}${line}\n    canary: true\n    hosts:\n      - a\n  b:\n    wave: 2\n`
  it.each([
    ['too little indentation', keys('   soak: 1s'), 'f:4 is not aligned'],
    ['misalignment after a comment', keys('\n    # why\n   soak: 1s'), 'f:6 is not aligned'],
    ['an indented cluster name', cluster('wave: 1', 'production:', 'soak: 1s'), 'if it is a cluster'],
    ['too much indentation', keys('     soak: 1s'), 'f:4 is indented more than line 3'],
    [
      'a merge conflict',
      keys('<<<<<<< HEAD\n    soak: 1s\n=======\n    soak: 2s\n>>>>>>> b'),
      'f:4 has a merge conflict',
    ],
    ['a leftover conflict marker', keys('>>>>>>> b'), 'f:4 has a merge conflict'],
    ['a no-break space that YAML accepts', cluster('soak:\u00a01s'), 'f:3 has a non-breaking'],
    ['a no-break space in the indentation', 'clusters:\n\u00a0 a:\n    soak: 1s', 'f:2 has a non-breaking'],
    ['a no-break space after a key', keys('    soak\u00a0: 1s'), 'f:4 has a non-breaking'],
  ])('reports %s as one error', (_, text, problem) =>
    expect(problemsOf(text)).toEqual([expect.stringContaining(problem)]),
  )

  it('reports each value that needs quotes', () =>
    expect(problemsOf(cluster('ca-cert: @a', 'hosts: @b'))).toHaveLength(2))

  it('points out a no-break space in an invalid value', () =>
    expect(problemsIn({ ...deploy, ...valuesOf(cluster('ssh-port: 22\u00a0# default')) })).toEqual([
      expect.stringContaining('non-breaking space'),
    ]))

  it.each([...MASKED_INPUTS])('rejects %s without printing its value', (key) => {
    expect(problemsOf(cluster(`${key}: hunter22`))).toEqual([expect.stringContaining(`f:3: ${key} must not`)])
    for (const value of ['hunter22', '@hunter22', '!hunter22', '*hunter22', '|hunter22', '"hunter22'])
      expect(problemsOf(cluster(`${key}: ${value}`)).join()).not.toContain('hunter22')
  })

  it.each(['before-member', 'after-member', 'ca-sign-command', 'ssh-proxy-command'])(
    'rejects %s only in a pull request',
    (key) => {
      expect(problemsOf(cluster(`${key}: id`))).toEqual([])
      expect(problemsOf(cluster(`${key}: id`), true)).toEqual([expect.stringContaining('is a command')])
    },
  )

  it('reports all problems in line order, and those of an anchor only once', () => {
    const text = 'x: &s { sok: 1s }\nclusters:\n  a: *s\n  b: *s\n  c: { wave: x, confirm: a }\n'
    expect(problemsOf(text).map((problem) => problem.split(' ', 2).join(' '))).toEqual([
      'f:1: x',
      'f:1: sok',
      'f:5: wave',
      'f:5: confirm',
    ])
  })
})

it('action.yml has no default that would override the cluster file', () => {
  const { inputs } = readActionAsRunner(ACTION_YML)
  const withDefault = Object.keys(inputs).filter((name) => isFileKey(name) && 'default' in inputs[name]!)
  expect(withDefault.filter((name) => inputs[name]!.default !== OMITTED)).toEqual([])
})

it('action.yml marks exactly the guards as omitted by default', () => {
  const { inputs } = readActionAsRunner(ACTION_YML)
  expect(Object.keys(inputs).filter((name) => inputs[name]!.default === OMITTED)).toEqual(GUARD_INPUTS)
})

describe('a run with a cluster file', () => {
  const FILE = [
    'defaults: { ssh-user: ops, ssh-port: 23, soak: 1s, ssh-known-hosts: "@keys/known" }',
    'clusters:',
    '  staging: { hosts: 10.0.1.1, ssh-port: 24, soak: "", archive: etcd.tgz }',
    '  production: { hosts: 10.0.2.1 }',
  ].join('\n')
  const start = process.cwd()
  let dir: string
  const write = (path: string, text: string | Buffer): void => {
    mkdirSync(dirname(join(dir, path)), { recursive: true })
    writeFileSync(join(dir, path), text)
  }
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), 'clusters-'))
    write('etcd-clusters.yml', FILE)
    write('keys/known', 'the keys')
    process.chdir(dir)
  })
  afterEach(() => {
    process.chdir(start)
    rmSync(dir, { recursive: true })
  })
  const sourceOf = (line: string, env: Record<string, string> = {}, where: 'ci' | 'terminal' = 'terminal') =>
    collectInputTexts({
      env,
      commandLine: parseProgramArguments(line.split(' ').filter(Boolean)),
      plugin: false,
      readFile: readTextFile,
      where,
    })
  const problemsOfRun = (...given: Parameters<typeof sourceOf>) =>
    sourceOf(...given).problems.map(renderProblem)

  it('prefers inputs, then the cluster entry, then defaults, then built-in defaults', () => {
    const env = { INPUT_CLUSTER: 'staging', 'INPUT_SSH-USER': 'me', 'INPUT_SSH-PORT': '', INPUT_SOAK: '' }
    const { read, clusterFileLines, problems } = sourceOf('', env, 'ci')
    const names = ['ssh-user', 'ssh-port', 'ssh-known-hosts', 'soak'] as const
    expect([names.map(read), problems]).toEqual([['me', '24', 'the keys', '5s'], []])
    expect(names.map((name) => clusterFileLines[name])).toEqual([
      undefined,
      'etcd-clusters.yml:3',
      'etcd-clusters.yml:1',
      undefined,
    ])
  })

  it('finds the file in a parent directory at a terminal, and resolves paths relative to it', () => {
    process.chdir('keys')
    const { read } = sourceOf('health staging')
    expect([read('ssh-known-hosts'), read('archive')]).toEqual(['the keys', '../etcd.tgz'])
  })

  it.runIf(process.getuid?.() === 0)(
    'does not trust a file in a parent directory that another user owns',
    () => {
      chownSync('etcd-clusters.yml', 4711, 4711)
      process.chdir('keys')
      expect(problemsOfRun('health staging')).toEqual([expect.stringContaining('pass it with --config')])
      expect(problemsOfRun('health staging --config ../etcd-clusters.yml')).toEqual([])
    },
  )

  it('ignores the file if hosts or endpoints are given, or in CI unless it is requested', () => {
    expect(sourceOf('health --hosts a').clustersFile).toBeUndefined()
    expect(sourceOf('health', { ETCD_DEPLOY_ENDPOINTS: 'a' }).clustersFile).toBeUndefined()
    expect(sourceOf('health', {}, 'ci').clustersFile).toBeUndefined()
  })

  it.each([
    ['allow-v2-loss', 'true', 'False'],
    ['cancel-restore', 'true', 'false'],
    ['restore-overwrite', 'true', 'false'],
    ['gone-members', 'etcd-3', '[]'],
    ['restore-keys', '/shop/', "''"],
  ] as const)('warns that %s in the file is meant for a single run, but accepts it', (name, value, off) => {
    const withFile = (text: string, flag = '') => {
      write('one.yml', `defaults:\n  ${name}: ${text}\n${cluster('hosts: b')}`)
      return sourceOf(`plan --config one.yml ${flag}`)
    }
    const { read, problems, warnings } = withFile(value)
    expect([read(name), problems]).toEqual([value, []])
    expect(warnings).toEqual([expect.stringContaining(`one.yml:2: ${name} is meant for a single run`)])
    expect(withFile(off).warnings).toEqual([])
    expect(withFile(off, `--${name}=${value}`).warnings).toEqual([])
  })

  it('needs no cluster name if the file has only one cluster', () => {
    write('one.yml', cluster('hosts: b'))
    expect(sourceOf('health --config one.yml', {}, 'ci').read('hosts')).toBe('b')
  })

  it('ignores the hosts in the file if --endpoints is given', () =>
    expect(sourceOf('health staging --endpoints http://a:1').read('hosts')).toBe(''))

  it.each([
    [
      'health',
      'cluster is not set, and etcd-clusters.yml has several clusters; choose one of staging, production',
    ],
    ['health prod', 'the cluster name is not in etcd-clusters.yml: did you mean production?'],
    ['health hunter22', 'the cluster name is not in etcd-clusters.yml, which has staging, production'],
    ['health all', 'the cluster name is not in etcd-clusters.yml: did you mean --all?'],
    ['health --config none.yml', 'none.yml does not exist'],
    ['health --config keys', 'keys cannot be read: EISDIR'],
  ])('explains why "%s" selects no cluster', (line, problem) =>
    expect(problemsOfRun(line)).toEqual([problem]),
  )

  it('does not treat @cert-authority in ssh-known-hosts as a file reference', () => {
    write('etcd-clusters.yml', cluster('ssh-known-hosts: "@cert-authority * k"'))
    expect(sourceOf('health').read('ssh-known-hosts')).toBe('@cert-authority * k')
  })

  it.each(['/etc/passwd', 'link', '.git/config'])(
    'does not follow a file reference to %s in a pull request',
    (path) => {
      symlinkSync('/etc/passwd', 'link')
      write('.git/config', 'token')
      write('etcd-clusters.yml', cluster(`hosts: '@${path}'`))
      const source = sourceOf('plan a', { GITHUB_EVENT_NAME: 'pull_request_target' }, 'ci')
      expect([source.read('hosts'), source.problems]).toMatchObject([
        '',
        [{ input: 'etcd-clusters.yml:3: hosts' }],
      ])
    },
  )

  it('does not follow a symlinked config out of the checkout in a pull request', () => {
    symlinkSync('/etc/passwd', 'link')
    expect(problemsOfRun('plan --config link', { CI_MERGE_REQUEST_IID: '1' }, 'ci')).toEqual([
      expect.stringContaining('link is a link that leaves the checkout'),
    ])
  })

  it.each([
    ['CRLF', (text: string) => text.replaceAll('\n', '\r\n')],
    ['CR', (text: string) => text.replaceAll('\n', '\r')],
    ['a byte order mark', (text: string) => `\ufeff${text}`],
    ['UTF-16', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ])('reads the same file saved with %s', (_, save) => {
    const plain = sourceOf('health staging').clustersFile
    write('etcd-clusters.yml', save(FILE))
    expect(sourceOf('health staging').clustersFile).toEqual(plain)
  })

  const inputsOf = (line: string) => {
    const source = sourceOf(line)
    return readInputs(source.read, {}, now, source)
  }

  it('reports the line of an invalid value together with the other problems of the file', () => {
    write('etcd-clusters.yml', cluster('endpoints: http://a:1', 'sok: 1s', 'canary: yes'))
    expect(() => inputsOf('health')).toThrow(
      /- etcd-clusters.yml:4: sok is not an input.*\n- etcd-clusters.yml:5: canary "yes" is neither/,
    )
  })

  it.each(OPERATION_VALUES)(
    'does not warn during %s about values in the file that apply to other operations',
    (operation) => {
      const { 'ssh-private-key': key = '', 'ca-key': caKey = '', ...open } = deploy
      const others = {
        layout: 'own',
        'remove-old-data': '30d',
        'max-snapshot-age': '26h',
        'restore-leases': 'revoke',
        'recover-space': true,
        'client-certificates': 'api=/run/api',
        'snapshot-encrypt-to': 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p',
      }
      const standing = Object.entries({ ...open, ...others }).filter(
        ([name, text]) => isFileKey(name) && text,
      )
      write('etcd-clusters.yml', JSON.stringify({ clusters: { a: Object.fromEntries(standing) } }))
      const flags = [
        ...(operation.includes('restore') ? ['--restore-from=latest'] : []),
        ...(operation.includes('keys') ? ['--restore-keys=/a'] : []),
        ...(operation === 'destroy' ? ['--confirm=1'] : []),
      ]
      const secrets = {
        ETCD_DEPLOY_SSH_PRIVATE_KEY: key,
        ETCD_DEPLOY_CA_KEY: operation === 'deploy' ? caKey : '',
      }
      const source = sourceOf([operation, ...flags].join(' '), secrets)
      const { warnings, request: desired } = readInputs(source.read, {}, now, source)
      expect(warnings.filter((warning) => warning.includes('does nothing'))).toEqual([])
      expect(desired.certificates.clients !== undefined).toBe(desired.operation === 'deploy')
    },
  )

  it.each([
    [
      'ca-cert: keys/ca.pem',
      "4: ca-cert needs the contents of a file, not its path: put @ in front of the path (example: '@FILE')",
    ],
    ['hosts: [{ address: a }]', '3: hosts must be a list'],
    ['hosts: 10.0.0.[1:3]', '3: hosts "10.0.0.[1:3]" is a range'],
  ])('reports one error for %s', (line, problem) => {
    write('etcd-clusters.yml', line.startsWith('hosts') ? cluster(line) : cluster('hosts: a', line))
    const source = sourceOf('health --ssh-host-key-checking accept-new')
    expect(() => readInputs(source.read, { SSH_AUTH_SOCK: 'agent' }, now, source)).toThrow(
      `1 invalid input; no host was contacted and nothing was changed:\n- etcd-clusters.yml:${problem}`,
    )
  })

  it('suggests renaming etcd-clusters.yaml', () => {
    renameSync('etcd-clusters.yml', 'etcd-clusters.yaml')
    expect(problemsOfRun('status')).toEqual([expect.stringContaining('rename etcd-clusters.yaml')])
  })

  it('warns about a flag that applies to another operation', () => {
    write('etcd-clusters.yml', cluster('endpoints: http://a:1'))
    expect(inputsOf('health --layout own').warnings).toEqual([expect.stringContaining('does nothing here')])
  })
})
