import { execFileSync } from 'node:child_process'
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { storeOnRunner } from '../src/host/snapshot.js'
import { writePrivately } from '../src/runner/files.js'
import { privateDirectory } from './host/private-directory.js'
import { sha256 } from './runner/mirror.fixture.js'

const SNAPSHOT = 'etcd-c1-20260101T000000Z-rev7.db'
let home: string
let root: string
let warnings: string[]

const git = (...args: readonly string[]): string =>
  execFileSync('git', args, { cwd: root, env: { PATH: process.env['PATH'], HOME: home }, encoding: 'utf8' })
const wouldAdd = (): readonly string[] => git('add', '-A', '--dry-run').match(/(?<=^add ').*(?='$)/gm) ?? []

beforeEach(() => {
  home = privateDirectory('git')
  root = join(home, 'repository')
  warnings = []
  mkdirSync(join(root, 'out'), { recursive: true })
  git('init', '-q')
})
afterEach(() => rmSync(home, { recursive: true }))

const writeSecrets = async (directory: string): Promise<void> => {
  const warn = (text: string): void => void warnings.push(text)
  await writePrivately(directory, { 'client.key': 'key' }, warn)
  for (const name of [SNAPSHOT, `${SNAPSHOT}.age`])
    await storeOnRunner({ to: join(directory, name), sha256: sha256('a'), size: 1, warn }, (content) =>
      Promise.resolve(void content.end('a')),
    )
}

it.each(['.', 'out', 'a [b]/#c'])(
  'git ignores the keys and snapshots that the action writes to the directory %s, and no other file',
  async (path) => {
    await writeSecrets(join(root, path))
    mkdirSync(join(root, path, 'test'))
    const own = [`${SNAPSHOT}.sha256`, 'etcd-clusters.yml', 'mine.db', 'test/client.key']
    const leftByKilledRun = [`${SNAPSHOT}.part`, `${SNAPSHOT}.age.part`, '.client.key.0a1b']
    for (const name of [...own, ...leftByKilledRun]) writeFileSync(join(root, path, name), '')
    expect(wouldAdd()).toEqual(['.gitignore', ...own].map((name) => join(path, name)))
    expect(warnings).toEqual([])
  },
)

it('writing keys extends an existing .gitignore once, and overrides the rules of parent directories', async () => {
  writeFileSync(join(root, '.gitignore'), '!*.key\n!*.db\n')
  writeFileSync(join(root, 'out/.gitignore'), '*.tmp\r\n*.log')
  writeFileSync(join(root, 'out/a.log'), '')
  await writeSecrets(join(root, 'out'))
  const first = readFileSync(join(root, 'out/.gitignore'), 'utf8')
  await writeSecrets(join(root, 'out'))
  expect(readFileSync(join(root, 'out/.gitignore'), 'utf8')).toBe(first)
  expect(wouldAdd()).toEqual(['.gitignore', 'out/.gitignore'])
})

it('writing keys detects a git work tree behind a symbolic link, and one whose .git is a file', async () => {
  git('init', '-q', '--separate-git-dir', join(home, 'git-dir'))
  symlinkSync(join(root, 'out'), join(home, 'link'))
  await writeSecrets(join(home, 'link/new'))
  expect(wouldAdd()).toEqual(['out/new/.gitignore'])
})

it('writing keys outside a git work tree creates no .gitignore', async () => {
  await writeSecrets(join(home, 'out'))
  expect(readdirSync(join(home, 'out'))).not.toContain('.gitignore')
})

it('no key is written if .gitignore is a symbolic link, which git does not read', async () => {
  symlinkSync(join(home, 'rules'), join(root, '.gitignore'))
  await expect(writeSecrets(root)).rejects.toThrow(/cannot update .*\.gitignore/)
  expect([join(root, 'client.key'), join(home, 'rules')].filter(existsSync)).toEqual([])
})

it.each([
  ['untracked', () => git('rm', '-q', '--cached', 'client.key')],
  ['allowed by a rule', () => appendFileSync(join(root, '.gitignore'), '!client.key\n')],
])('writing a key that git tracks causes a warning until the key is %s', async (_, followAdvice) => {
  writeFileSync(join(root, 'client.key'), 'key')
  git('add', 'client.key')
  await writeSecrets(root)
  followAdvice()
  await writeSecrets(root)
  expect(warnings).toEqual([expect.stringContaining(`git already tracks ${root}/client.key`)])
})
