import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { playFirstDay, type Scene } from '../../../lab/first-day.js'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE } from '../../../lab/runner.js'
import { COLUMNS, textOfLine } from '../../../lab/screen.js'
import { firstDayPicture } from '../../../script/generators/terminal-picture.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'

const HOSTS = [1, 2, 3]
const FROM = '3.5.16'

const shown = ({ screen }: Scene): string => screen.map(textOfLine).join('\n')

/** Returns the lines of a screen that have all of these words. */
const linesWith = ({ screen }: Scene, ...words: readonly string[]): readonly string[] =>
  screen.map(textOfLine).filter((line) => words.every((word) => line.includes(word)))

test('the CLI takes a user from an empty repository through deploy, upgrade and restore-keys with only three flags', async () => {
  const lab = await e2eLab()
  await resetHosts(lab, HOSTS)
  const home = mkdtempSync(join(tmpdir(), 'etcd-deploy-first-day-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  const { init, ...day } = await playFirstDay({ lab, hosts: HOSTS, from: FROM, to: VERSION, home })

  const flags = [init, ...Object.values(day)].flatMap(({ typed }) => typed.match(/--\S+/g) ?? [])
  expect(flags).toEqual(['--version', '--restore-from', '--restore-keys'])
  expect(shown(init)).toContain('etcd-deploy status')
  expect(linesWith(day.status, 'follower', FROM), shown(day.status)).toHaveLength(2)
  expect(linesWith(day.status, 'leader', FROM)).toHaveLength(1)

  const [asked = '', done = ''] = shown(day.upgrade).split('[y/N] y')
  expect(asked).toContain(VERSION)
  expect(done).toContain(`\nUpgraded 3 members to ${VERSION}; 3 of 3 endpoints healthy`)
  const [, clusterId] = /^Cluster ID +(\w+)$/m.exec(shown(day.status)) ?? []
  expect(shown(day.create)).toContain(
    `  etcd-deploy health production --client-certificates app=~/etcd-app\nCreated cluster ${clusterId} with 3 members`,
  )
  for (const host of HOSTS) {
    const running = await lab.on(host, '/proc/$(systemctl show -p MainPID --value etcd)/exe --version')
    expect(running).toContain(VERSION)
  }
  expect(linesWith(day.lastStatus, 'follower', VERSION), shown(day.lastStatus)).toHaveLength(2)

  const snapshots = await Promise.all(HOSTS.map((host) => lab.on(host, 'ls /var/backups/etcd || true')))
  const [taken = 'no snapshot'] = /etcd-[^\s/]+\.db/.exec(shown(day.backup)) ?? []
  expect(snapshots.join('')).toContain(taken)
  expect(shown(day.mishap)).toMatch(/^1$/m)
  expect(shown(day.restore)).toContain(taken)
  expect(shown(day.get)).toMatch(/^\/shop\/price\n42$/m)

  for (const scene of Object.values(day))
    expect(shown(scene)).not.toMatch(/\b(?:job|workflow|runner|secret)s?\b/)
  // Only a single word, a command or a line of a diff may be left for the terminal to break.
  const lines = Object.values(day).flatMap(({ screen }) => screen.map(textOfLine))
  const prose = lines.filter((line) => !/^ *\S*$|^ +etcd-deploy |^ {4,}[-+]/.test(line))
  expect(prose.filter((line) => line.length > COLUMNS)).toEqual([])
  expect(firstDayPicture({ init, ...day })).toContain('~ restart ')
  const repository = join(home, 'infra')
  const files = execFileSync('git', ['ls-files', '--others'], { cwd: repository, encoding: 'utf8' })
  for (const file of files.trim().split('\n'))
    expect(readFileSync(join(repository, file), 'utf8'), file).not.toContain('PRIVATE KEY')
  const below = { cwd: join(repository, '.github'), env: {}, encoding: 'utf8' } as const
  expect(execFileSync(NODE, [BUNDLE, 'completion', 'clusters'], below)).toBe('production\n')
}, 600_000)
