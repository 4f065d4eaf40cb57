import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import {
  attachLocalEtcdctl,
  childEnvironment,
  etcdctlFromArchive,
  requireTools,
  programOnPath,
  runLocalEtcdctl,
  whyToolUnusable,
} from '../../src/runner/etcdctl.js'
import { makeArchive, withTempDir } from './mirror.fixture.js'

const withProgram = <T>(script: string, work: (program: string) => Promise<T>): Promise<T> =>
  withTempDir((dir) => {
    const program = join(dir, 'etcdctl')
    writeFileSync(program, `#!/bin/sh\n${script}\n`, { mode: 0o755 })
    return work(program)
  })

describe('running etcdctl on the runner', () => {
  it('returns the exit code, stdout and stderr separately, and passes arguments unchanged', () =>
    withProgram('echo "out $2"; echo err >&2; exit 1', async (program) =>
      expect(await runLocalEtcdctl([program, 'endpoint', 'a "b" $c\n*'], 20_000)).toEqual({
        code: 1,
        stdout: 'out a "b" $c\n*\n',
        stderr: 'err\n',
      }),
    ))

  it('passes the password in the environment, and not as an argument', () =>
    withProgram('echo "$ETCDCTL_USER:$ETCDCTL_PASSWORD"; echo "$@" >&2', async (program) => {
      const login = { user: 'root', password: () => 'hunter22' }
      const { stdout, stderr } = await runLocalEtcdctl([program, 'get'], 20_000, login)
      expect([stdout, stderr.includes('hunter22')]).toEqual(['root:hunter22\n', false])
    }))

  it("gives the user's own etcdctl command no inputs either, and returns its exit status", () =>
    withProgram('[ -z "$ETCD_DEPLOY_CA_KEY" ] && exit 7', async (program) => {
      vi.stubEnv('ETCD_DEPLOY_CA_KEY', 'x')
      onTestFinished(() => void vi.unstubAllEnvs())
      expect(await attachLocalEtcdctl([program], undefined, new AbortController().signal)).toBe(7)
    }))

  it('does not pass on ETCDCTL_* variables, inputs or tokens', () =>
    withProgram('env', async (program) => {
      const secret = {
        ETCDCTL_ENDPOINTS: 'x',
        'INPUT_CA-KEY': 'x',
        GITHUB_TOKEN: 'x',
        ACTIONS_RUNTIME_TOKEN: 'x',
      }
      Object.assign(process.env, secret)
      try {
        const { stdout } = await runLocalEtcdctl([program], 20_000)
        expect(stdout).toMatch(/^PATH=/m)
        expect(stdout).not.toMatch(/ETCDCTL|INPUT|TOKEN/)
      } finally {
        for (const name of Object.keys(secret)) delete process.env[name]
      }
    }))

  it('recognizes the status 125 with which uutils 0.0.30 reports a timeout', () =>
    withTempDir(async (dir) => {
      writeFileSync(join(dir, 'timeout'), '#!/bin/sh\nsleep 0.1\nexit 125\n', { mode: 0o755 })
      const path = process.env['PATH']
      process.env['PATH'] = `${dir}:${path}`
      try {
        await expect(runLocalEtcdctl(['etcdctl'], 50)).rejects.toThrow('did not end within 50 ms')
        expect((await runLocalEtcdctl(['etcdctl'], 60_000)).code).toBe(125)
      } finally {
        process.env['PATH'] = path
      }
    }))

  it('prints nothing about directories on PATH that cannot be searched', () =>
    withTempDir(async (dir) => {
      // Unlike missing permissions, a symlink loop also stops root.
      symlinkSync('loop', join(dir, 'loop'))
      const unusual = join(dir, 'a "b"')
      symlinkSync('/usr/bin', unusual)
      vi.stubEnv('PATH', `${dir}/loop:${unusual}`)
      const log = vi.spyOn(console, 'log')
      onTestFinished(() => {
        vi.unstubAllEnvs()
        log.mockRestore()
      })
      expect(await runLocalEtcdctl(['/bin/true'], 20_000)).toMatchObject({ code: 0 })
      expect(log).not.toHaveBeenCalled()
    }))

  it('terminates a hung etcdctl and reports the timeout', () =>
    withProgram('sleep 60', async (program) => {
      await expect(runLocalEtcdctl([program, '--key=/k', 'endpoint', 'health'], 1000)).rejects.toThrow(
        /\/etcdctl endpoint health was not finished on this machine: it did not end within 1000 ms; its outcome is unknown; check/,
      )
    }))

  it('fails if another process kills etcdctl', () =>
    withProgram('kill -9 $$', async (program) => {
      await expect(runLocalEtcdctl([program], 60_000)).rejects.toThrow(
        /etcdctl was not finished .*: it was killed; /,
      )
    }))

  it('kills an etcdctl that ignores SIGTERM', () =>
    withProgram("trap '' TERM; while :; do sleep 1; done", async (program) => {
      await expect(runLocalEtcdctl([program], 1000)).rejects.toThrow(/did not end within 1000 ms/)
    }))

  it('returns exit status 127 for a missing binary', () =>
    withTempDir(async (dir) => {
      const { code, stderr } = await runLocalEtcdctl([join(dir, 'none')], 20_000)
      expect(code).toBe(127)
      expect(stderr).toMatch(/none/)
    }))
})

it('the environment of a child process omits unset variables', () =>
  expect(childEnvironment({ PATH: '/bin', LANG: '', ETCDCTL_KEY: 'x' })).toEqual({ PATH: '/bin', LANG: '' }))

describe('searching PATH for a binary', () => {
  it('returns the absolute path of the first executable match', () =>
    withTempDir(async (dir) => {
      for (const name of ['text', 'folder', 'program', 'later']) mkdirSync(join(dir, name))
      writeFileSync(join(dir, 'text', 'etcdctl'), '', { mode: 0o644 })
      mkdirSync(join(dir, 'folder', 'etcdctl'))
      writeFileSync(join(dir, 'program', 'etcdctl'), '', { mode: 0o755 })
      writeFileSync(join(dir, 'later', 'etcdctl'), '', { mode: 0o755 })
      const path = [
        '',
        'relative',
        '/none',
        ...['text', 'folder', 'program', 'later'].map((name) => join(dir, name)),
      ]
      expect(await programOnPath('etcdctl', path.join(':'))).toBe(join(dir, 'program', 'etcdctl'))
    }))

  it.each([undefined, '', '/none:/nowhere'])('finds nothing with the PATH %j', async (path) =>
    expect(await programOnPath('etcdctl', path)).toBeUndefined(),
  )
})

describe('the check that etcdctl works on the runner', () => {
  it.each([
    ['accepts an etcdctl that prints its version', '#!/bin/sh\necho "etcdctl version: 3.5.30"', undefined],
    [
      'reports a binary for another architecture',
      '\x7fELF',
      /^"etcdctl version" ended with exit status [1-9]/,
    ],
    ['reports a missing interpreter', '#!/none/sh\n', /^"etcdctl version" ended with exit status 12[67]: /],
    [
      'reports a different program',
      '#!/bin/sh\necho hello',
      /^"etcdctl version" ended with exit status 0: hello$/,
    ],
    ['reports a silent failure', '#!/bin/sh\nexit 3', /^"etcdctl version" ended with exit status 3$/],
  ])('%s', (_, text, why) =>
    withTempDir(async (dir) => {
      const etcdctl = join(dir, 'etcdctl')
      writeFileSync(etcdctl, text, { mode: 0o755 })
      const said = await whyToolUnusable(etcdctl)
      if (why === undefined) expect(said).toBeUndefined()
      else expect(said).toMatch(why)
    }),
  )
})

describe('getting etcdctl from a release archive', () => {
  it('extracts only etcdctl, and does so every time, so that a modified cached copy never runs', () =>
    withTempDir(async (dir) => {
      const archive = makeArchive(dir)
      const cacheDir = join(dir, 'cache')
      const etcdctl = await etcdctlFromArchive(archive, cacheDir)
      expect(etcdctl).toBe(join(cacheDir, archive.sha256, 'etcdctl'))
      expect((await runLocalEtcdctl([etcdctl, 'version'], 20_000)).stdout).toBe('made version\n')
      expect(readdirSync(cacheDir)).toEqual([archive.sha256])
      expect(readdirSync(join(cacheDir, archive.sha256))).toEqual(['etcdctl'])
      for (const spoil of [
        () => writeFileSync(etcdctl, '#!/bin/sh\necho owned\n', { mode: 0o755 }),
        () => (rmSync(etcdctl), symlinkSync('/bin/echo', etcdctl)),
      ]) {
        spoil()
        expect(await etcdctlFromArchive(archive, cacheDir)).toBe(etcdctl)
        expect((await runLocalEtcdctl([etcdctl, 'version'], 20_000)).stdout).toBe('made version\n')
      }
      expect(readdirSync(join(cacheDir, archive.sha256))).toEqual(['etcdctl'])
    }))

  it('supports archives with a different layout', () =>
    withTempDir(async (dir) => {
      const { sha256 } = makeArchive(dir)
      const path = join(dir, 'own.tar.gz')
      execFileSync('tar', ['-czf', path, '-C', join(dir, 'etcd-v9.9.9-linux-amd64'), './etcdctl'])
      expect(await etcdctlFromArchive({ path, sha256 }, dir)).toBe(join(dir, sha256, 'etcdctl'))
    }))

  it('reports an archive without etcdctl, and a corrupt archive', () =>
    withTempDir(async (dir) => {
      const path = join(dir, 'a.tar.gz')
      execFileSync('tar', ['-czf', path, '-C', '/', 'etc/hostname'])
      const cacheDir = join(dir, 'cache')
      await expect(etcdctlFromArchive({ path, sha256: 'a' }, cacheDir)).rejects.toThrow(
        /^no etcdctl in .*a\.tar\.gz; give a whole etcd release as archive, or install etcdctl on this machine\.$/,
      )
      writeFileSync(path, 'no archive')
      await expect(etcdctlFromArchive({ path, sha256: 'a' }, cacheDir)).rejects.toThrow(
        /^cannot unpack .* on this machine: /,
      )
    }))
})

const put = (dir: string, name: string, mode = 0o755): void =>
  writeFileSync(join(dir, name), '#!/bin/sh\n', { mode })

describe('the check for required tools on the runner', () => {
  it('passes if all tools exist in any PATH directory', () =>
    withTempDir(async (dir) => {
      for (const name of ['a', 'b']) mkdirSync(join(dir, name))
      put(join(dir, 'a'), 'tar')
      put(join(dir, 'b'), 'gzip')
      const path = ['a', 'b'].map((name) => join(dir, name)).join(':')
      await expect(requireTools(['tar', 'gzip'], path)).resolves.toBeUndefined()
      expect(await programOnPath('gzip', path)).toBe(join(dir, 'b', 'gzip'))
    }))

  it('reports the missing tools, the searched PATH and what to install', () =>
    withTempDir(async (dir) => {
      put(dir, 'tar', 0o644)
      await expect(requireTools(['tar', 'gzip', 'timeout'], dir)).rejects.toThrow(
        `this machine lacks tar and gzip and timeout: no directory in its PATH (${dir}) has them; no endpoint was queried; ` +
          'install tar and gzip and coreutils on this machine, or correct its PATH.',
      )
    }))

  it('reports an unset PATH', async () => {
    await expect(requireTools(['timeout'], undefined)).rejects.toThrow('no directory in its PATH () has it')
  })
})
