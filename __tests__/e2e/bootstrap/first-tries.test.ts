import { readFile, writeFile } from 'node:fs/promises'
import { describe, expect, test } from 'vitest'
import { between, table } from '../../../script/generators/between.js'
import { ca, knownHost } from '../../inputs/setting.js'
import { startElsewhere } from '../support/elsewhere.js'
import { cell } from './mistakes.js'

const PAGE = new URL('../../../docs/develop/first-tries.md', import.meta.url)

/** What people type first, in a folder with ca.pem and ca-key.pem, where ssh knows the hosts and an agent has the key. */
const TRIES = [
  '',
  'help',
  '--help',
  '-h',
  'health --help',
  'version',
  '-v',
  'upgrade',
  'helth --hosts 192.168.1.1',
  'health',
  'deploy',
  'plan --hosts 192.168.1.1',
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
  'replay',
  'completion',
] as const

/** Enough of a long text to know it again. */
const SHOWN_LINES = 4

describe('the first tries of somebody at a terminal', () => {
  const rows: string[][] = []
  const before = {
    'ca.pem': ca.certPem,
    'ca-key.pem': ca.keyPem,
    '.ssh/known_hosts': ['192.168.1.1', '192.168.1.2'].map(knownHost).join('\n'),
  }

  test.each(TRIES)('etcd-deploy %s', async (typed) => {
    const words = typed.split(' ').filter((word) => word !== '')
    const env = { CI: '', SSH_AUTH_SOCK: '/run/agent' }
    const { exitCode, log, stdout, stderr, files } = await startElsewhere({ words, env, before })
    expect(log).not.toMatch(/\n {4}at /)
    // What is wrong is on standard error, and nothing was left behind.
    expect([exitCode === 0 ? stderr : stdout, files]).toEqual(['', {}])
    const said = log
      .trim()
      .replace(/\/tmp\/[^/]+/g, '~')
      .split('\n')
    const more = said.length > SHOWN_LINES ? '…' : ''
    rows.push([
      `\`etcd-deploy ${typed}\``,
      cell([...said.slice(0, SHOWN_LINES), more].join('\n').trim()),
      `${exitCode}`,
    ])
  })

  test('are in docs/develop/first-tries.md with what each says', async () => {
    const page = await readFile(PAGE, 'utf8')
    const made = table(['typed', 'what it says', 'exit status'], rows)
    const fresh = between(page, 'tries', 'made by __tests__/e2e/bootstrap/first-tries.test.ts', made)
    if (process.env['WRITE_DOCS']) await writeFile(PAGE, fresh)
    else expect(page).toBe(fresh)
  })
})
