import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'

const PROJECT = join(import.meta.dirname, '../..')
const tempDir = mkdtempSync(join(tmpdir(), 'package-test-'))
afterAll(() => rmSync(tempDir, { recursive: true, force: true }))

const { version, scripts } = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8')) as {
  readonly version: string
  readonly scripts: Readonly<Record<string, string>>
}

describe('the npm package', () => {
  it('contains only dist/, the READMEs, the license and package.json', () => {
    const told = execFileSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
      cwd: PROJECT,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    })
    const [packed] = JSON.parse(told) as readonly [{ readonly files: readonly { readonly path: string }[] }]
    expect(packed.files.map(({ path }) => path).filter((path) => !path.startsWith('dist/'))).toEqual([
      'LICENSE',
      'README.md',
      'README.zh-CN.md',
      'package.json',
    ])
    expect(packed.files.map(({ path }) => path)).toContain('dist/index.js')
  })

  it('installs from a tarball without any other package, and runs', () => {
    const npm = (...args: readonly string[]): string =>
      execFileSync('npm', [...args, '--silent', '--offline', '--no-audit', '--no-fund'], {
        cwd: tempDir,
        encoding: 'utf8',
      })
    const tarball = npm('pack', PROJECT).trim().split('\n').at(-1)!
    writeFileSync(join(tempDir, 'package.json'), '{}')
    npm('install', `./${tarball}`)
    expect(
      execFileSync('node_modules/.bin/etcd-deploy', ['--version'], { cwd: tempDir, encoding: 'utf8' }),
    ).toBe(`${version}\n`)
    const { packages } = JSON.parse(readFileSync(join(tempDir, 'package-lock.json'), 'utf8')) as {
      packages: object
    }
    expect(Object.keys(packages)).toEqual(['', 'node_modules/etcd-deploy'])
  })

  it('has no script that makes npm install development dependencies for a git URL', () =>
    // The scripts that pacote checks for (lib/git.js).
    expect(Object.keys(scripts)).not.toEqual(
      expect.arrayContaining([expect.stringMatching(/^(?:build|(?:pre|post)?install|prepack|prepare)$/)]),
    ))
})
