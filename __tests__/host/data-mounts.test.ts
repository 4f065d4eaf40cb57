import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { parseFacts } from '../../src/host/parse-facts.js'
import { sh } from '../../src/host/scripts.js'
import { SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

let dir: string
beforeEach(() => (dir = privateDirectory('mounts-')))
afterEach(() => rmSync(dir, { recursive: true, force: true }))

it.each(SHELLS)(
  "finds the mounts of the unit's directories unless they are the requested ones, under $name",
  ({ argv: [shell, ...options] }) => {
    mkdirSync(`${dir}/old`)
    for (const name of ['member', 'wal']) symlinkSync('/dev/shm', `${dir}/old/${name}`)
    const flags = [`--data-dir=${dir}/old`, `--wal-dir=${dir}/old/wal`, '--name=kv']
    writeFileSync(`${dir}/kv.service`, `[Service]\nExecStart=${['/bin/etcd', ...flags].join(' \\\n  ')}\n`)
    writeFileSync(`${dir}/systemctl`, '#!/bin/sh\necho LoadState=loaded\n', { mode: 0o755 })
    const mountsFor = (dataDir: string) => {
      const args = ['kv', dir, dir, dataDir, dataDir, 'root', '', `${dir}/state/bootstrap`, dir, dir]
      const text = execFileSync(shell!, [...options, '-c', sh.facts, 'sh', ...args], {
        encoding: 'utf8',
        stdio: ['ignore', 'pipe', 'pipe'],
        env: { PATH: `${dir}:${process.env['PATH']}` },
      })
      const { layout } = siteOf({}, { serviceName: 'kv', dataDir, walDir: dataDir })
      const trip = { sentMs: 0, receivedMs: 0 }
      return parseFacts({ member: 'kv', layout, tempDir: dir, trip, text }).unitDataMounts
    }
    expect(mountsFor(`${dir}/new`)).toEqual([
      { path: `${dir}/old/member`, point: '/dev/shm' },
      { path: `${dir}/old/wal`, point: '/dev/shm' },
    ])
    expect(mountsFor(`${dir}/old`)).toBeUndefined()
  },
)
