import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { INPUT_FLAGS, parseProgramArguments, SWITCHES } from '../../src/command-line/arguments.js'

const flagsOf = (...words: string[]) => Object.fromEntries(parseProgramArguments(words).flags)
const faultsOf = (...words: string[]) =>
  parseProgramArguments(words).errors.map(({ argument, rule }) => `${argument} ${rule}`.trim())

describe('flag parsing', () => {
  const cases: readonly [name: string, words: string[], flags: Record<string, string[]>][] = [
    ['a value after =', ['--ssh-port=22'], { 'ssh-port': ['22'] }],
    ['a value in the next argument', ['--ssh-port', '22'], { 'ssh-port': ['22'] }],
    ['= and line breaks in a value', ['--etcd-args=--a=1\n--b=2'], { 'etcd-args': ['--a=1\n--b=2'] }],
    ['an empty value', ['--wal-dir=', '--hosts', 'a'], { 'wal-dir': [''], hosts: ['a'] }],
    ['a value that begins with one dash', ['--hosts', '-1'], { hosts: ['-1'] }],
    ['all values of a repeated flag, in order', ['--hosts', 'a', '--hosts=b'], { hosts: ['a', 'b'] }],
    ['a boolean flag without a value', ['--canary'], { canary: ['true'] }],
    ['a boolean flag with --no-', ['--no-canary', '--hosts', 'a'], { canary: ['false'], hosts: ['a'] }],
    ['a boolean flag with a value', ['--canary=false'], { canary: ['false'] }],
    ['a boolean flag with a value in the next argument', ['--canary', 'false'], { canary: ['false'] }],
    ['a boolean flag with an invalid value', ['--canary=yes'], { canary: ['yes'] }],
    [
      'the operation as the first argument',
      ['health', '--hosts', 'a'],
      { operation: ['health'], hosts: ['a'] },
    ],
    ['the same operation given twice', ['plan', '--operation', 'plan'], { operation: ['plan'] }],
    [
      '--version with a value as the etcd version',
      ['deploy', '--version', '3.6.14'],
      { operation: ['deploy'], version: ['3.6.14'] },
    ],
    [
      'several etcd flags as values',
      ['--etcd-args', '--heartbeat-interval=150', '--etcd-args', '--pre-vote'],
      { 'etcd-args': ['--heartbeat-interval=150', '--pre-vote'] },
    ],
    ['an etcd flag as a value', ['--etcd-args', '--pre-vote=false'], { 'etcd-args': ['--pre-vote=false'] }],
    [
      'boolean flags without a default',
      ['--no-local-http-listener', '--hardening'],
      { 'local-http-listener': ['false'], hardening: ['true'] },
    ],
    ['an unknown flag with its likely value', ['--host', 'a'], { host: ['a'] }],
    ['a flag named like an Object property', ['--constructor', 'a'], { constructor: ['a'] }],
  ]
  it.each(cases)('reads %s', (_, words, flags) => {
    expect(flagsOf(...words)).toEqual(flags)
    expect(faultsOf(...words)).toEqual([])
  })

  it('does not treat a flag as the value of the previous one', () => {
    const words = ['--soak', '--hosts', 'a', '--version']
    expect(flagsOf(...words)).toEqual({ hosts: ['a'] })
    expect(faultsOf(...words)).toEqual(['--soak has no value', '--version has no value'])
  })

  it('accepts any value after =', async () => {
    const valued = INPUT_FLAGS.filter((name) => !SWITCHES.has(name) && name !== 'operation')
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.constantFrom(...valued), fc.string({ unit: 'binary' }))), (given) => {
        const { flags, errors } = parseProgramArguments([
          'plan',
          ...given.map(([name, value]) => `--${name}=${value}`),
        ])
        expect(errors).toEqual([])
        for (const [name] of given) {
          expect(flags.get(name)).toEqual(given.filter(([other]) => other === name).map(([, value]) => value))
        }
      }),
    )
  })

  it('never throws, and never prints an argument that may be a secret', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.oneof(fc.string(), fc.constantFrom('--hosts', '--canary', '--', '-h'))),
        (words) => {
          const { errors } = parseProgramArguments(['deploy', 'hunter22', ...words])
          expect(JSON.stringify(errors)).not.toContain('hunter22')
        },
      ),
    )
  })
})

describe('the argument parser', () => {
  const STRAY = 'has an unexpected argument'
  it.each([
    [['status', '-d', 'staging'], '-d is not an option; use --help to list the options'],
    [['deploy', '-y'], '-y is not an option: did you mean --yes?'],
    [['status', '-o', 'json'], '-o is not an option: did you mean --json?'],
    [['status', '-o=json'], '-o is not an option: did you mean --json?'],
    [['status', '-c', 'file.yml'], '-c is not an option: did you mean --config?'],
    [['deploy', '--auto-approve'], '--auto-approve is not an option: did you mean --yes?'],
    [['deploy', '-auto-approve'], '-auto-approve is not an option: did you mean --yes?'],
    [['deploy', '--verbose'], '--verbose is not an option; for debug output, set ETCD_DEPLOY_DEBUG=true'],
    [['deploy', '--dry-run'], '--dry-run is not an option; for a dry run, use plan, plan-backup and so on'],
    [['plan', '--exitcode'], '--exitcode is not an option: did you mean --exit-code?'],
    [['deploy', '--no-auth'], '--no-auth is not an option: did you mean --no-authentication?'],
    [
      ['deploy', '--no-snapshot'],
      '--no-snapshot is not an option; --snapshot takes one of auto, always, never',
    ],
    [['deploy', '--no-metrics-urls'], '--no-metrics-urls is not an option; --metrics-urls has no --no- form'],
    [['health', '-hosts', '192.168.1.1'], 'has a flag with one dash: did you mean --hosts?'],
    [['health', '-ssh-user', 'ops', '--json'], 'has a flag with one dash: did you mean --ssh-user?'],
    [['-hosts=a'], 'has a flag with one dash: did you mean --hosts?'],
    [['health', '192.168.1.1'], `${STRAY}; put addresses after --hosts`],
    [['--'], `${STRAY}; the only positional argument is one cluster name, right after the operation`],
    [
      ['health', 'production', 'now'],
      `${STRAY}; the only positional argument is one cluster name, right after the operation`,
    ],
    [['plan', '--operation=deploy'], '--operation is not plan, the operation in the first argument'],
    [['--no-canary=true'], '--no-canary takes no value: it means that canary is false'],
  ])('rejects %j with one specific error', (words, fault) => {
    expect(faultsOf(...words)).toEqual([fault])
  })
})

describe("parsing the subcommand and the CLI's own options", () => {
  it.each([
    [['--help'], 'help', ''],
    [['--hosts', 'a', '-h'], 'help', ''],
    [['health', '--help'], 'help', 'health'],
    [['help'], 'help', ''],
    [['help', 'plan'], 'help', 'plan'],
    [['--version'], 'version', ''],
    [['version'], 'version', ''],
    [['-v'], 'version', ''],
    [['-V'], 'version', ''],
    [['--version', '3.6.14'], 'run', ''],
    [['--version=3.6.14'], 'run', ''],
    [['completion', 'bash'], 'completion', 'bash'],
    [['completion'], 'completion', ''],
    [['replay', 'report.json'], 'replay', 'report.json'],
    [[], 'run', ''],
    [['health'], 'run', ''],
    [['upgrade'], 'unknown', 'deploy'],
    [['staging', 'status'], 'unknown', 'status CLUSTER'],
    [['helth'], 'unknown', 'health'],
    [['plann', '--hosts', 'a'], 'unknown', 'plan'],
    [['hunter22'], 'unknown', ''],
    [[''], 'unknown', ''],
  ])('reads %j as the request "%s" with the argument "%s"', (words, command, argument) => {
    expect(parseProgramArguments(words)).toMatchObject({ command, argument })
  })

  it.each([
    [['plan'], { json: false, exitCode: false, yes: false, resultsDir: '' }],
    [['deploy', '--yes'], { yes: true }],
    [['plan', '--json', '--exit-code', '--results-dir=/r'], { json: true, exitCode: true, resultsDir: '/r' }],
    [['plan', '--json=false'], { json: false }],
  ])('reads options such as --json and --yes from %j without treating them as inputs', (words, asked) => {
    expect(parseProgramArguments(words)).toMatchObject(asked)
    expect([...parseProgramArguments(words).flags.keys()]).toEqual(['operation'])
  })
})

it.each(['false', '@file', ''])('a boolean flag takes the next argument %j as its value', (value) =>
  expect(parseProgramArguments(['--authentication', value])).toMatchObject({
    flags: new Map([['authentication', [value]]]),
    errors: [],
  }),
)

it.each(['authentication', 'hardening', 'local-http-listener'])(
  '%s is a boolean flag, although action.yml has no default',
  (name) => {
    expect(parseProgramArguments([`--${name}`, `--no-${name}`])).toMatchObject({
      flags: new Map([[name, ['true', 'false']]]),
      errors: [],
    })
  },
)

it.each([
  [['--json', 'TRUE'], { json: true, errors: [] }],
  [['--exit-code=True'], { exitCode: true, errors: [] }],
  [['--json=False'], { json: false, errors: [] }],
  [['--json=yes'], { errors: [{ argument: '--json' }] }],
])('a boolean CLI option accepts true and false in any case, and rejects other values: %j', (words, read) =>
  expect(parseProgramArguments(['plan', ...words])).toMatchObject(read),
)

describe('the etcdctl subcommand', () => {
  it('takes a cluster and flags like status, and passes on everything after -- unchanged', () => {
    const line = parseProgramArguments('etcdctl production --ssh-port 2 -- get --help -- --json'.split(' '))
    expect(line).toMatchObject({ command: 'etcdctl', errors: [], json: false })
    expect(line.etcdctlArgs).toEqual(['get', '--help', '--', '--json'])
    expect(Object.fromEntries(line.flags)).toEqual({
      cluster: ['production'],
      'ssh-port': ['2'],
      operation: ['status'],
    })
  })

  it('has its own help, and rejects flags that would have no effect', () => {
    expect(parseProgramArguments(['etcdctl', '--help'])).toMatchObject({
      command: 'help',
      argument: 'etcdctl',
    })
    expect(parseProgramArguments(['etcdctl', '--json', '--', 'version']).errors).toMatchObject([
      { argument: '--json' },
    ])
  })
})

describe('arguments for several clusters', () => {
  it('include overview, with a cluster as the second argument', () =>
    expect(flagsOf('overview', 'eu')).toEqual({ operation: ['overview'], cluster: ['eu'] }))

  it('include --all, and --parallel from 1 to 64', () => {
    expect(parseProgramArguments(['status', '--all'])).toMatchObject({
      allClusters: true,
      parallel: 10,
      errors: [],
    })
    expect(parseProgramArguments(['status', '--parallel', '2', '--all'])).toMatchObject({ parallel: 2 })
    for (const value of ['0', '65', '1.5', 'x', ''])
      expect(faultsOf('status', `--parallel=${value}`)).toEqual([
        '--parallel is not a whole number from 1 to 64',
      ])
  })
})
