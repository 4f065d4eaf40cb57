import { describe, expect, it } from 'vitest'
import { answerWithoutRun } from '../../src/command-line/help.js'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { Failure } from '../../src/failure.js'
import { readInputs } from '../../src/inputs/read.js'
import { collectInputTexts, userKnownHosts } from '../../src/inputs/source.js'
import { GENERIC_WORDING } from '../../src/inputs/table.js'
import { ca, knownHost } from '../inputs/setting.js'
import { now } from '../pki/now.js'

/**
 * Commands that new users try first. The directory has ca.pem and ca-key.pem, the hosts are in known_hosts,
 * and an agent has the key.
 */
const TRIES = [
  '',
  'help',
  '--help',
  '-h',
  'health --help',
  'version',
  '-v',
  'upgrade',
  'validate',
  'rollback production',
  'helth --hosts 192.168.1.1',
  'health',
  'deploy',
  'plan --hosts 192.168.1.1 --layout own',
  'health --host 192.168.1.1',
  'health -hosts 192.168.1.1',
  'health 192.168.1.1',
  'health --hosts',
  'health --hosts http://192.168.1.1:2379',
  'health --hosts 192.168.1.1:2379',
  'health --hosts root@192.168.1.1',
  'health --hosts @hosts.txt',
  'health --hosts 192.168.1.1,192.168.1.1',
  'health --endpoints 192.168.1.1:2379',
  'health --hosts 192.168.1.9',
  'health --hosts 192.168.1.1 --key id_ed25519',
  'health --hosts 192.168.1.1 --ssh-private-key id_ed25519',
  'health --hosts 192.168.1.1 --ssh-private-key ~/.ssh/id_ed25519',
  'health --hosts 192.168.1.1 --ssh-private-key @~/.ssh/id_rsa',
  'health --hosts 192.168.1.1 --ssh-private-key @ca.pem',
  'health --hosts 192.168.1.1 --ssh-port ssh',
  'health --hosts 192.168.1.1 --health-timeout 30',
  'deploy --hosts 192.168.1.1,192.168.1.2 --ca-cert @ca.pem --ca-key @ca-key.pem',
  'deploy --hosts 192.168.1.1 --ca-cert ca.pem --ca-key @ca-key.pem',
  'deploy --hosts 192.168.1.1 --ca-cert @ca-key.pem --ca-key @ca.pem',
  'deploy --hosts 192.168.1.1 --ca-cert @ca.pem --ca-key @ca-key.pem --version v3.6',
  'deploy --hosts 192.168.1.1 --ca-cert @ca.pem --ca-key @ca-key.pem --dry-run',
  'deploy --hosts 192.168.1.1 --ca-cert @ca.pem --ca-key @ca-key.pem --canary=off',
  'deploy --hosts 192.168.1.1 --ca-cert @ca.pem --ca-key @ca-key.pem --operation plan',
  'completion',
] as const

/** Enough lines to recognize a long text. */
const SHOWN_LINES = 4

const ENV = { HOME: '~', SSH_AUTH_SOCK: 'agent' }
const FILES: Readonly<Record<string, string>> = {
  'ca.pem': ca.certPem,
  'ca-key.pem': ca.keyPem,
  '~/.ssh/known_hosts': ['192.168.1.1', '192.168.1.2'].map(knownHost).join('\n'),
}

const readFile = (path: string): string => {
  const text = FILES[path]
  if (text === undefined) throw Object.assign(new Error(`there is no ${path}`), { code: 'ENOENT' })
  return text
}

/**
 * Returns the help or the error for a command, or an empty string if its inputs are valid. It only reads
 * inputs, as src/job.ts does, so it never connects to anything.
 */
const answerTo = (typed: string): string => {
  const commandLine = parseProgramArguments(typed.split(' ').filter((word) => word !== ''))
  const { text } = answerWithoutRun(commandLine, {
    bare: typed === '',
    atTerminal: false,
    env: ENV,
    version: 'X.Y.Z',
  })
  if (text !== '') return text
  const fallbacks = { 'ssh-known-hosts': () => userKnownHosts(ENV, readFile) }
  const source = collectInputTexts({ env: ENV, commandLine, plugin: false, readFile, fallbacks })
  try {
    readInputs(source.read, ENV, now, { ...source, wording: GENERIC_WORDING })
    return ''
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    return `error: ${error.message}`
  }
}

/** Returns a command with the first lines of its output. */
const transcriptOf = (typed: string): string => {
  const lines = answerTo(typed).trim().split('\n')
  const shown = [...lines.slice(0, SHOWN_LINES), ...(lines.length > SHOWN_LINES ? ['…'] : [])]
  return `${[`$ etcd-deploy ${typed}`.trim(), ...shown].join('\n')}\n`
}

describe("a new user's first commands", () => {
  it.each(TRIES)('print help or an error: etcd-deploy %s', (typed) => {
    expect(answerTo(typed)).not.toBe('')
  })

  it.each(['id_ed25519', '~/.ssh/id_ed25519', '/home/me/.ssh/id_ed25519', './key.pem'])(
    'report one error for the path %s without @',
    (path) =>
      expect(answerTo(`health --hosts 192.168.1.1 --ssh-private-key ${path}`).split('\n').slice(1)).toEqual([
        '- --ssh-private-key needs the contents of a file, not its path: put @ in front of the path (example: --ssh-private-key @FILE).',
      ]),
  )

  // `vitest --update` rewrites the file.
  it('print the output in first-tries.txt', () =>
    expect(TRIES.map(transcriptOf).join('\n')).toMatchFileSnapshot('first-tries.txt'))
})
