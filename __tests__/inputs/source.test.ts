import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { readAction } from '../../script/generators/action-tables.js'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { readInputs } from '../../src/inputs/read.js'
import { collectInputTexts, readTextFile, type Source } from '../../src/inputs/source.js'
import { MASKED_INPUTS, INPUT_NAMES, renderProblem, variableOf } from '../../src/inputs/table.js'
import { ACTION_YML, deploy, now, setIn } from './setting.js'

interface Given {
  readonly env?: Record<string, string>
  readonly words?: readonly string[]
  readonly plugin?: boolean
  readonly files?: Record<string, string>
}

const sourceOf = ({ env = {}, words = [], plugin = false, files = {} }: Given): Source =>
  collectInputTexts({
    env,
    commandLine: parseProgramArguments(words),
    plugin,
    readFile: (path) => {
      const text = files[path]
      if (text === undefined) throw Object.assign(new Error('no such file'), { code: 'ENOENT' })
      return text
    },
  })

const problemsOf = (given: Given): readonly string[] => sourceOf(given).problems.map(renderProblem)

describe('an input', () => {
  const cases: readonly [name: string, given: Given, port: string][] = [
    ['has the default of action.yml', {}, '22'],
    ["is read from GitHub's INPUT_ variable", { env: { 'INPUT_SSH-PORT': ' 23\n' } }, '23'],
    [
      'has its default if the INPUT_ variable is empty',
      { env: { 'INPUT_SSH-PORT': '', ETCD_DEPLOY_SSH_PORT: '1' } },
      '22',
    ],
    ['is read from an ETCD_DEPLOY_ variable', { env: { ETCD_DEPLOY_SSH_PORT: '23' } }, '23'],
    ['has its default if the ETCD_DEPLOY_ variable is empty', { env: { ETCD_DEPLOY_SSH_PORT: '' } }, '22'],
    ['is read from a PLUGIN_ variable', { plugin: true, env: { PLUGIN_SSH_PORT: '23' } }, '23'],
    [
      'is read from a PLUGIN_ variable with a hyphen, as Drone sets it',
      { plugin: true, env: { 'PLUGIN_SSH-PORT': '23' } },
      '23',
    ],
    [
      'prefers the PLUGIN_ variable to the ETCD_DEPLOY_ variable',
      { plugin: true, env: { PLUGIN_SSH_PORT: '23', ETCD_DEPLOY_SSH_PORT: '24' } },
      '23',
    ],
    [
      'falls back to the ETCD_DEPLOY_ variable if the PLUGIN_ variable is empty',
      { plugin: true, env: { PLUGIN_SSH_PORT: '', ETCD_DEPLOY_SSH_PORT: '24' } },
      '24',
    ],
    ['ignores PLUGIN_ variables outside plugin mode', { env: { PLUGIN_SSH_PORT: '23' } }, '22'],
    ['prefers a flag to a variable', { words: ['--ssh-port', '25'], env: { 'INPUT_SSH-PORT': '23' } }, '25'],
    ['may be emptied by a flag', { words: ['--ssh-port='] }, ''],
    ['is read from a file with @PATH', { words: ['--ssh-port=@/port'], files: { '/port': '26\n' } }, '26'],
    [
      'is read from a file if its variable holds the path of a file with the same name',
      {
        env: { ETCD_DEPLOY_SSH_PORT: '/b/p.tmp/ETCD_DEPLOY_SSH_PORT' },
        files: { '/b/p.tmp/ETCD_DEPLOY_SSH_PORT': '27' },
      },
      '27',
    ],
    [
      'keeps any other path as its value',
      { env: { ETCD_DEPLOY_SSH_PORT: '/port' }, files: { '/port': '27' } },
      '/port',
    ],
  ]
  it.each(cases)('%s', (_, given, port) => {
    expect(sourceOf(given).read('ssh-port')).toBe(port)
    expect(problemsOf(given)).toEqual([])
  })

  it('becomes a list if its flag is repeated', () => {
    expect(sourceOf({ words: ['--hosts', 'a', '--hosts', '@f'], files: { f: 'b\nc\n' } }).read('hosts')).toBe(
      'a\nb\nc',
    )
  })

  it.each(INPUT_NAMES)('has the same default as on a GitHub runner: %s', (name) => {
    expect(sourceOf({}).read(name)).toBe(readAction(ACTION_YML).inputs[name]?.default ?? '')
  })

  it.each(INPUT_NAMES)('can be set by a flag and by each kind of variable: %s', (name) => {
    const sources = [
      sourceOf({ env: { [`INPUT_${name.toUpperCase()}`]: 'v' } }),
      sourceOf({ env: { [variableOf(name)]: 'v' } }),
      sourceOf({ plugin: true, env: { [variableOf(name, 'PLUGIN_')]: 'v' } }),
      sourceOf({ words: [`--${name}=@f`], files: { f: 'v' } }),
    ]
    for (const { read, problems, warnings } of sources) {
      expect(read(name)).toBe('v')
      expect([...problems, ...warnings]).toEqual([])
    }
  })
})

describe('validation of flags and variables', () => {
  const cases: readonly [name: string, given: Given, problems: string[]][] = [
    [
      'suggests the closest input for an unknown flag',
      { words: ['--host', 'a'] },
      ['--host is not an input: did you mean --hosts?'],
    ],
    [
      'points to the help for a flag that resembles no input',
      { words: ['--frobnicate', 'a'] },
      ['--frobnicate is not an input; etcd-deploy help inputs lists them'],
    ],
    [
      'points to etcd-args for an etcd flag',
      { words: ['--election-timeout', '5000'] },
      [
        '--election-timeout is not an input, but a flag of etcd; add it to etcd-args, as in --etcd-args=--election-timeout=VALUE',
      ],
    ],
    ['reports a flag without a value', { words: ['--hosts'] }, ['--hosts has no value']],
    [
      'reports an unexpected argument without printing it',
      { words: ['deploy', 'production', 'hunter22'] },
      [
        'the command line has an unexpected argument; the only positional argument is one cluster name, right after the operation',
      ],
    ],
    [
      'reports an unknown plugin setting',
      { plugin: true, env: { PLUGIN_SSH_PROT: '1' } },
      ['ssh-prot is not a setting of this plugin; its settings are the inputs: did you mean ssh-port?'],
    ],
    [
      'reports a missing @ file',
      { words: ['--hosts=@x'] },
      ['--hosts refers to a file that cannot be read: x: ENOENT (no such file)'],
    ],
    [
      'reports a file variable whose file is missing',
      { env: { ETCD_DEPLOY_CA_KEY: '/t/ETCD_DEPLOY_CA_KEY' } },
      [
        'ETCD_DEPLOY_CA_KEY refers to a file that cannot be read: /t/ETCD_DEPLOY_CA_KEY: ENOENT (no such file)',
      ],
    ],
    ['ignores the variables of other programs', { env: { PLUGIN_X: '1', INPUT_X: '1', X: '1' } }, []],
  ]
  it.each(cases)('%s', (_, given, problems) => {
    expect(problemsOf(given)).toEqual(problems)
  })

  it.each([...MASKED_INPUTS])('rejects the secret %s on the command line without printing it', (name) => {
    const given = { words: [`--${name}`, 'hunter22'] }
    expect(problemsOf(given)).toEqual([
      `${name} (secret) must not be given on the command line, which every user of the machine can read: set it in the environment ` +
        `variable ${variableOf(name)}, or use a file that only you can read (example: --${name}=@/run/secrets/${name})`,
    ])
    expect(sourceOf(given).read(name)).toBe('hunter22')
    expect(problemsOf({ words: [`--${name}=`] })).toEqual([])
  })
})

it.each([
  [
    { words: ['--etcd-args=@args'], files: { args: '\ufeff\r\n' } },
    '--etcd-args refers to an empty file: args',
  ],
  [
    { env: { ETCD_DEPLOY_SSH_JUMP: '/t/ETCD_DEPLOY_SSH_JUMP' }, files: { '/t/ETCD_DEPLOY_SSH_JUMP': '' } },
    'ETCD_DEPLOY_SSH_JUMP refers to an empty file: /t/ETCD_DEPLOY_SSH_JUMP',
  ],
])(
  'an empty input file causes a warning, because the step that writes it may have failed: %o',
  (given, warning) => expect(sourceOf(given).warnings).toEqual([warning]),
)

describe('a flag with an empty value', () => {
  const env = Object.fromEntries(
    Object.entries(setIn(deploy)).map(([name, text]) => [variableOf(name), text]),
  )
  const reading = (typed: string) => {
    const source = sourceOf({ env, words: typed.split(' '), files: { empty: '\n' } })
    return () => readInputs(source.read, {}, now, source)
  }

  it.each([
    ['restore --restore-from=latest --confirm=1 --restore-keys=', 'restore-keys'],
    ['restore --restore-from=latest --confirm=1 --restore-keys=@empty', 'restore-keys'],
    ['plan-restore --restore-from=latest --restore-keys=', 'restore-keys'],
    ['deploy --expect-plan=', 'expect-plan'],
    ['deploy --expect-cluster-id=', 'expect-cluster-id'],
    ['backup --snapshot-download=copies --snapshot-encrypt-to=@empty', 'snapshot-encrypt-to'],
  ])('is rejected if omitting it would be more dangerous: %s', (typed, input) =>
    expect(reading(typed)).toThrow(`- ${input} is given, but empty`),
  )

  it.each([
    'deploy --etcd-args= --wal-dir= --restore-keys=',
    'plan --expect-plan=',
    'backup --snapshot-encrypt-to=',
    'restore --restore-from=latest --restore-keys= --restore-keys=/a/',
  ])('is otherwise treated as omitted, for scripts that pass every flag: %s', (typed) =>
    expect(reading(typed)).not.toThrow(),
  )

  it('causes a warning', () =>
    expect(sourceOf({ words: ['--etcd-args', ''] }).warnings).toEqual(['--etcd-args is given, but empty']))
})

it.each([
  ['snapshot-download', '~/backups', '/home/ann/backups'],
  ['restore-from', '~/etcd.db', '/home/ann/etcd.db'],
  ['archive', '~/etcd-{version}.tar.gz', '/home/ann/etcd-{version}.tar.gz'],
  ['hosts', '@~/hosts', '192.0.2.1'],
  ['snapshot-download', './~/a', './~/a'],
  ['restore-keys', '~/a', '~/a'],
] as const)('a leading ~/ is expanded only in local paths: --%s=%s', (name, value, read) => {
  const given = { env: { HOME: '/home/ann' }, files: { '/home/ann/hosts': '192.0.2.1' } }
  expect(sourceOf({ ...given, words: [`--${name}=${value}`] }).read(name)).toBe(read)
})

it("a command run by a hook does not read the member's ETCD_DEPLOY_VERSION as its version input", () => {
  const env = { ETCD_DEPLOY_MEMBER: 'etcd-1', ETCD_DEPLOY_STEP: 'roll', ETCD_DEPLOY_VERSION: '3.5.16' }
  const source = sourceOf({ env })
  expect([source.read('version'), source.warnings]).toEqual(['', []])
  expect(sourceOf({ env, words: ['deploy', '--version=3.6.14'] }).read('version')).toBe('3.6.14')
})

describe('ETCD_DEPLOY_ variables', () => {
  it('are recorded as the origin of the inputs that they set', () => {
    const env = { ETCD_DEPLOY_VERSION: '3.5.16', ETCD_DEPLOY_HOSTS: '', INPUT_OPERATION: 'plan' }
    expect(sourceOf({ env }).variables).toEqual({ version: 'ETCD_DEPLOY_VERSION' })
  })

  it('cause a warning if they match no input, unless etcd-deploy itself uses them', () => {
    const ours = [
      'RESULTS_DIR',
      'DEBUG',
      'MEMBER',
      'ENDPOINT',
      'STEP',
      'OUTPUT_HEALTHY',
      'OUTPUT_PLAN_DIGEST',
    ]
    const env = Object.fromEntries(['HOSTS', 'HOST', ...ours].map((name) => [`ETCD_DEPLOY_${name}`, 'x']))
    expect(sourceOf({ env }).warnings).toEqual([
      'ETCD_DEPLOY_HOST matches no input and is ignored: did you mean ETCD_DEPLOY_HOSTS?',
    ])
    expect(sourceOf({ env: { ETCD_DEPLOY_FROBNICATE: 'x' } }).warnings).toEqual([
      'ETCD_DEPLOY_FROBNICATE matches no input and is ignored.',
    ])
  })
})

const tempDir = mkdtempSync(join(tmpdir(), 'text-file-test-'))
afterAll(() => rmSync(tempDir, { recursive: true, force: true }))

const TEXT = '-----BEGIN CERTIFICATE-----\r\n主机 10.0.0.1\r\n'
const swapped = (text: string) => Buffer.from(text, 'utf16le').swap16()

it.each([
  ['UTF-8', Buffer.from(TEXT)],
  ["PowerShell's UTF-16", Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
  ['big-endian UTF-16', swapped(`\uFEFF${TEXT}`)],
  ['an empty file', Buffer.from('')],
])('reading an input file decodes %s', (name, bytes) => {
  const path = join(tempDir, name)
  writeFileSync(path, bytes)
  expect(readTextFile(path).replace('\uFEFF', '')).toBe(bytes.length === 0 ? '' : TEXT)
})

it.each([
  ['a spreadsheet or an archive', Buffer.from('504b030414000600', 'hex')],
  ['UTF-16 without a byte order mark', Buffer.from(TEXT, 'utf16le')],
  ['a compressed file', Buffer.from('1f8b080000000000', 'hex')],
  ['a certificate in DER', Buffer.from('3082030a308201f2a00302010202010030', 'hex')],
])('reading an input file rejects %s', (name, bytes) => {
  const path = join(tempDir, name)
  writeFileSync(path, bytes)
  expect(() => readTextFile(path)).toThrow(
    expect.objectContaining({ code: expect.stringMatching(/^not a text file/) as string }),
  )
})

it('reading an input file stops at the size limit if the file is endless', () =>
  expect(() => readTextFile('/dev/zero')).toThrow(
    expect.objectContaining({ code: 'larger than 4 MiB, the limit for an input' }),
  ))
