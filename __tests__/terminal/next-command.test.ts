import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { ACCEPT_CRASH } from '../../src/cluster/roll/history.js'
import type { AdvisedRun } from '../../src/failure.js'
import { collectInputTexts } from '../../src/inputs/source.js'
import { makeRedactor } from '../../src/report/redact.js'
import { commandBuilder } from '../../src/terminal/next-command.js'

const commandAfter = (words: readonly string[], run: AdvisedRun, lacksCa = false): string | undefined => {
  const commandLine = parseProgramArguments(words)
  const readFile = (): string => 'clusters: { prod: { hosts: 127.0.0.1, layout: own, stop-after: 1 } }'
  const source = collectInputTexts({ env: {}, commandLine, plugin: false, readFile, where: 'ci' })
  return commandBuilder({
    flags: commandLine.flags,
    source,
    env: {},
    redact: makeRedactor(['hunter22']),
    lacksCa,
  })(run)
}

const DEPLOY = { set: { operation: 'deploy' } }

it.each<[string, AdvisedRun, string | undefined]>([
  ['deploy prod --yes --soak=1s', { set: { prune: 'true' } }, 'deploy prod --soak 1s --prune'],
  ['plan prod --version 3.6.1', { set: { version: '3.5.30' } }, 'plan prod --version 3.5.30'],
  ['deploy prod --tls on', { set: { tls: '', layout: '' } }, 'deploy prod --layout='],
  ['deploy prod', { set: { 'stop-after': '' } }, 'deploy prod --stop-after none'],
  ['health prod --version 3.6.1 --fail-on warning --ssh-user me', DEPLOY, 'deploy prod --ssh-user me'],
  ['plan prod --stop-after 2', ACCEPT_CRASH, 'restart prod --stop-after crashed'],
  ['restart prod --stop-after crashed', DEPLOY, 'deploy prod'],
  ['health prod --health-timeout 5s', DEPLOY, 'deploy prod'],
  [
    'health prod --ssh-user monitor --ssh-private-key @monitor.key',
    { set: { operation: 'defrag', 'ssh-user': 'DEPLOY_USER' } },
    'defrag prod --ssh-user DEPLOY_USER --ssh-private-key @FILE',
  ],
  ['defrag prod --allow-downtime --expect-plan ab', DEPLOY, 'deploy prod'],
  ['deploy prod --expect-plan ab --no-canary', {}, 'deploy prod --expect-plan ab --no-canary'],
  ['deploy prod --ca-key @~/key.pem', {}, 'deploy prod --ca-key @~/key.pem'],
  ['health --endpoints https://127.0.0.1:2379', DEPLOY, undefined],
  ['deploy prod', { asBefore: ['hosts'] }, undefined],
  ['deploy prod', { onlyHosts: ['127.0.0.1'] }, undefined],
  ['deploy prod', { set: { 'service-user': '@/file' } }, undefined],
])(
  'after the CLI command "%s", the suggested input change %j is printed as the command "%s"',
  (typed, run, command) => {
    expect(commandAfter(typed.split(' '), run)).toBe(command && `etcd-deploy ${command}`)
  },
)

it.each([
  ['etcd-password', 'abc'],
  ['ca-key', '@/dev/fd/63'],
  ['ssh-user', 'hunter22'],
  ['ssh-user', 'a\u001b[2J'],
  ['cluster-token', 'abc'],
  ['before-member', 'notify abc'],
  ['download-base-url', 'https://me:abc@127.0.0.1'],
  ['etcd-args', '--initial-cluster-token=abc'],
  ['systemd-settings', 'Nice=1\nEnvironment=HEADERS=abc'],
])('an advised command does not repeat the value of --%s %j', (name, value) => {
  expect(commandAfter(['deploy', 'prod', `--${name}=${value}`], {})).toBe(
    `etcd-deploy deploy prod --${name} @FILE`,
  )
})

it.each(["it's $(echo a) `echo b`; *", '~', '--a=1\n--b=2 3'])(
  'an advised command quotes %j so that a shell reads it back',
  (value) => {
    const command = commandAfter(['deploy', 'prod'], { set: { 'etcd-args': value } })
    expect(command).not.toContain('\n')
    const words = execFileSync('sh', ['-c', `printf '%s\\n' ${command}`], { encoding: 'utf8' }).split('\n')
    expect(parseProgramArguments(words.slice(1, -1)).flags.get('etcd-args')?.join('\n')).toBe(value)
  },
)

it.each([
  ['health', 'plan', ' --ca-cert @FILE'],
  ['health', 'deploy', ' --ca-cert @FILE --ca-key @FILE'],
  ['health', 'defrag', ''],
  ['plan', 'deploy', ''],
])('after %s without a CA, an advised %s gets the options "%s"', (current, operation, options) =>
  expect(commandAfter([current, '--hosts', '127.0.0.1'], { set: { operation } }, true)).toBe(
    `etcd-deploy ${operation} --hosts 127.0.0.1${options}`,
  ),
)
