import { afterEach, expect, it, vi } from 'vitest'
import type { Ci } from '../../src/ci/port.js'
import { readInputs } from '../../src/inputs/read.js'
import { collectInputTexts } from '../../src/inputs/source.js'
import { readWithFoundKeys } from '../../src/terminal/found-inputs.js'
import { anyHost, now, sshKey } from '../inputs/setting.js'
import { homeWith } from './home.js'

afterEach(() => void vi.unstubAllEnvs())

const linesOfStatus = async (more: Readonly<Record<string, string>>): Promise<readonly string[]> => {
  vi.stubEnv('HOME', homeWith({ '.ssh/id_ed25519': sshKey }).home)
  vi.stubEnv('SSH_AUTH_SOCK', '')
  const given = Object.entries({
    operation: 'status',
    hosts: '10.0.0.1',
    'ssh-known-hosts': anyHost,
    ...more,
  })
  const commandLine = { flags: new Map(given.map(([name, value]) => [name, [value]])), errors: [] }
  const lines: string[] = []
  await readWithFoundKeys({
    ci: { info: (line: string) => void lines.push(line) } as Ci,
    source: collectInputTexts({ env: {}, commandLine, plugin: false, readFile: () => '' }),
    signal: new AbortController().signal,
    maskSecret: () => {},
    parse: ({ read, problems }, keyring) => readInputs(read, {}, now, { problems, keyring }),
  }).catch((error: Error) => lines.push(error.message))
  return lines
}

it('the CLI says which keys it uses only if its arguments are valid', async () => {
  expect(await linesOfStatus({})).toEqual(['Using SSH keys from ~/.ssh/id_ed25519.'])
  expect(await linesOfStatus({ hots: 'a' })).toEqual([expect.stringContaining('--hots is not an input')])
})
