import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { SERVICE_SETTING_NAMES, whySettingRefused } from '../../src/etcd/unit/service-settings.js'

const ANALYZE = '/usr/bin/systemd-analyze'

/** Values at and beyond the limits of every syntax. */
const VALUES = [
  ...'0 1 7 8 19 20 -20 -21 99 100 1000 -1000 1001 10000 10001 999999999999999 08 1.5 infinity'.split(' '),
  ...'1K 1.5G 999999T 4GB 4g 0% 1% 100% 200% 99999% 1:2 2:1 1G:1M 1M:infinity infinity:1 0:0'.split(' '),
  ...'realtime best-effort idle other batch fifo rr a-b.slice -a.slice 0-3,8 3-1 999'.split(' '),
  ...'/var/log -/var/log/ /a/../b /a/. etcd a/b ../a %h A=b A= 1A=b A=%% A=%z "A=b'.split(' '),
  '0 1',
  '/a /b',
  '/var/lib/etcd 100M',
  '/var/lib/etcd 1000',
  `"A=b c" B='d e' C="f g"`,
]

/** Returns systemd's complaints about the lines of a section [Service]. */
const complaintsAbout = (lines: readonly string[]): readonly string[] => {
  const dir = mkdtempSync(join(tmpdir(), 'unit-'))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  const file = join(dir, 'etcd-under-test.service')
  writeFileSync(file, ['[Service]', 'ExecStart=/bin/true', ...lines, ''].join('\n'))
  const { stderr } = spawnSync(ANALYZE, ['verify', '--man=no', file], { encoding: 'utf8' })
  return [...stderr.matchAll(/etcd-under-test\.service:(\d+): (.*)/g)].map(
    ([, line, text]) => `${lines[Number(line) - 3]}: ${text}`,
  )
}

it.runIf(existsSync(ANALYZE))('systemd ignores no setting that systemd-settings accepts', () => {
  expect(complaintsAbout(['Nice=20', 'Nise=1'])).toHaveLength(2)
  const accepted = SERVICE_SETTING_NAMES.map((name) =>
    VALUES.filter((value) => whySettingRefused({ name, value }) === undefined).map(
      (value) => `${name}=${value}`,
    ),
  )
  expect(SERVICE_SETTING_NAMES.filter((_, at) => accepted[at]!.length === 0)).toEqual([])
  expect(complaintsAbout(accepted.flat())).toEqual([])
})
