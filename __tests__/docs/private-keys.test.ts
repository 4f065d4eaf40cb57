import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { projectFiles, textOf } from './pages.js'
import { blocksOf } from './quick-start.js'

it('no command in the manual writes a private key to the current directory, which is the repository', () => {
  const paths = projectFiles()
    .filter((path) => /^(?:README|docs\/(?!develop\/)).*\.(?:md|yml)$/.test(path))
    .flatMap((page) =>
      [...textOf(page).matchAll(/(?:-keyout |age-keygen -o |genrsa \d+ >|ssh-keygen .* -f )(\S+)/g)].map(
        ([, path]) => `${page}: ${path}`,
      ),
    )
  expect(paths.length).toBeGreaterThan(4)
  expect(
    paths.filter((path) => !/: (?:~\/\.config\/etcd-deploy|"\$\{(?:keys|tmp):\?\})\//.test(path)),
  ).toEqual([])
})

it('the commands that create a CA keep an existing key, and leave nothing in the repository', () => {
  const home = mkdtempSync(join(tmpdir(), 'manual-'))
  onTestFinished(() => rmSync(home, { recursive: true, force: true }))
  const repository = join(home, 'repository')
  mkdirSync(repository)
  const [setUp, createCa] = blocksOf('docs/manual-setup.md', 'sh')
  const [setUpRotation] = blocksOf('docs/ca-rotation.md', 'sh')
  // Like a terminal, this shell continues after a command fails.
  const paste = (...blocks: readonly (string | undefined)[]) =>
    spawnSync('sh', ['-c', blocks.join('\n')], {
      cwd: repository,
      env: { PATH: process.env['PATH'], HOME: home },
    })
  const caIn = (directory: string): readonly string[] =>
    ['ca-key.pem', 'ca.pem'].map((name) =>
      readFileSync(join(home, '.config/etcd-deploy', directory, name), 'utf8'),
    )

  expect(paste(setUp, createCa).status).toBe(0)
  const first = caIn('192.168.1.1')
  expect(paste(setUp, createCa).status).not.toBe(0)
  expect(paste(createCa).status).not.toBe(0)
  expect(paste(setUpRotation, createCa).status).toBe(0)
  expect(caIn('192.168.1.1')).toEqual(first)
  expect(caIn('etcd-ca-2')).not.toEqual(first)
  expect(readdirSync(repository)).toEqual([])
}, 60_000)
