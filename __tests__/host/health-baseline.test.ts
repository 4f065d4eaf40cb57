import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { sh } from '../../src/host/scripts.js'
import { parseServiceState } from '../../src/host/service.js'
import { ENVIRONMENT } from '../../src/ssh/shell.js'
import { localSession } from './local-session.js'
import { privateDirectory } from './private-directory.js'

const USER = userInfo().username

let root: string
let marker: string

beforeEach(() => {
  root = privateDirectory('baseline-')
  marker = `${root}/etcd/health-before`
  for (const directory of ['bin', 'etcd']) mkdirSync(`${root}/${directory}`, { mode: 0o700 })
  writeFileSync(`${root}/bin/systemctl`, '#!/bin/sh\necho LoadState=not-found\n', { mode: 0o755 })
  writeFileSync(marker, 'excused\nopen\t10.0.0.2:2379\n')
})
afterEach(() => rmSync(root, { recursive: true }))

const runInRoot = async (script: string, args: readonly string[]): Promise<string> => {
  const session = localSession(undefined, { PATH: `${root}/bin:${ENVIRONMENT.PATH}` })
  const result = await session.run({
    label: 'test',
    script: script.replaceAll(/\/(?:run\/etcd-deploy|var\/lib\/etcd-deploy|etc\/systemd\/system)/g, root),
    args,
    timeoutMs: 30_000,
  })
  expect(result).toMatchObject({ code: 0 })
  return result.stdout
}

it('host facts include the health baseline marker file while it exists', async () => {
  const observe = async () => {
    const args = ['etcd', `${root}/bin`, root, `${root}/data`, '', USER, '', `${root}/etcd/bootstrap`]
    const rows = (await runInRoot(sh.facts, [...args, root, root])).split('\n').map((row) => row.split('\t'))
    return parseServiceState(rows.flatMap(([key, line = '']) => (key === 'show' ? line : [])))
  }
  expect((await observe()).healthBaselineFile).toBe(marker)
  rmSync(marker)
  expect(await observe()).not.toHaveProperty('healthBaselineFile')
})

it('removing or replacing a member deletes the health baseline marker file, even if its data is lost', async () => {
  await runInRoot(sh['set-aside'], ['etcd', `${root}/data`, '', 'a1', '20260101T000000Z'])
  expect(existsSync(marker)).toBe(false)
})

it('a restore deletes the health baseline marker file', async () => {
  writeFileSync(`${root}/etcd/restore`, '')
  await runInRoot(sh['restore-activate'], [
    `${root}/etcd`,
    'etcd',
    USER,
    `${root}/data`,
    '',
    '{}',
    'disable',
    '',
  ])
  expect(existsSync(marker)).toBe(false)
})
