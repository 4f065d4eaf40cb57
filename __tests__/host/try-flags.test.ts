import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { tryFlags } from '../../src/host/release.js'
import { localSession, SHELLS } from './local-session.js'

let tempDir: string
beforeAll(async () => {
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-flags-'))
})
afterAll(() => rm(tempDir, { recursive: true }))

/** Creates a stub etcd that runs these shell lines. */
const etcd = async (lines: string): Promise<string> => {
  const binary = join(tempDir, 'etcd')
  await writeFile(binary, `#!/bin/sh\n${lines}\n`)
  await chmod(binary, 0o755)
  return binary
}

describe.each(SHELLS)('testing flags against the etcd binary under $name', ({ argv }) => {
  const session = localSession(argv, { ...process.env, ETCD_NAME: 'x' })
  const tried = async (lines: string, flags: readonly string[] = []) =>
    tryFlags(session, { binary: await etcd(lines), version: '3.6.14', flags })

  it('passes the flags unchanged, with --version last and without environment variables', async () => {
    const lines = `[ "$#|$1|$2|$3" = '3|--name=a b|--x=$HOME|--version' ] && [ -z "\${ETCD_NAME-}" ]`
    await expect(tried(lines, ['--name=a b', '--x=$HOME'])).resolves.toBeUndefined()
  })

  it.runIf(process.getuid?.() === 0)('runs etcd as the unprivileged user nobody', async () => {
    const lines = 'exec 2>&1; [ "$(id -u) $(id -g) $(id -G)" = "65534 65534 65534" ] || { id >&2; exit 2; }'
    await chmod(tempDir, 0o755)
    await expect(tried(lines)).resolves.toBeUndefined()
    // If the user `nobody` cannot reach the binary, it runs as root. The upload has already tested it
    // unprivileged.
    await chmod(tempDir, 0o700)
    await expect(tried('[ "$(id -u)" = 0 ]')).resolves.toBeUndefined()
  })

  // The errors of etcd 3.4 to 3.7.
  it.each([
    ['flag provided but not defined: -no-such', 'flag provided but not defined: --no-such'],
    [
      'invalid value "a" for flag -max-wals: parse error',
      'invalid value "a" for flag --max-wals: parse error',
    ],
    [
      'WARNING: Package "generator" is deprecated.\n\tA future release\n\nflag provided but not defined: -old',
      'flag provided but not defined: --old',
    ],
  ])('reports the rejected flag: %s', async (said, shown) => {
    await expect(tried(`echo '${said}' >&2; echo Usage: >&2; exit 2`)).rejects.toThrow(
      `etcd 3.6.14 rejects the flags that it would be started with: ${shown}; no member was restarted; correct the flag in etcd-args`,
    )
  })

  it.each([
    [
      'is not executable',
      '',
      0o644,
      /cannot be started on the host: the host does not permit running its etcd .*noexec/,
    ],
    [
      'has no program loader on the host',
      '#!/no/such/loader',
      0o755,
      /cannot be started on the host: its etcd needs a program loader/,
    ],
  ])('does not blame the flags if etcd %s', async (_, text, mode, sentence) => {
    const binary = join(tempDir, 'other')
    await writeFile(binary, `${text}\n`)
    await chmod(binary, mode)
    const trying = tryFlags(session, { binary, version: '3.6.14', flags: [] })
    await expect(trying).rejects.toThrow(sentence)
    await expect(trying).rejects.not.toThrow(/rejects the flags/)
  })

  it('fails if etcd exits with an error or is killed without any output', async () => {
    await expect(tried('exit 3')).rejects.toThrow(/exit status 3/)
    await expect(tried('kill -9 $$')).rejects.toThrow(/: it was killed by SIGKILL;/)
  })
})
