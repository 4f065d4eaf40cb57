import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { readSettingSources } from '../../src/host/setting-sources.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

let dir: string
beforeEach(() => (dir = privateDirectory('sources-')))
afterEach(() => rmSync(dir, { recursive: true, force: true }))

it.each(SHELLS)(
  'finds the lines that concern systemd-settings, and no secret, under $name',
  async ({ argv }) => {
    mkdirSync(`${dir}/kv.service.d`)
    writeFileSync(`${dir}/kv.service`, `[Service]\nEnvironmentFile=${dir}/env\n`)
    writeFileSync(`${dir}/env`, 'ETCD_NAME=a\nGOGC=50\nMY_PASSWORD=hunter22\nOTHER=hunter22\n')
    writeFileSync(
      `${dir}/kv.service.d/a.conf`,
      '[Service]\n Nice=1\nIOWeight=5\nEnvironment="NOTE=hunter22 x"\nUnsetEnvironment=GOGC\n',
    )
    writeFileSync(`${dir}/systemctl`, '#!/bin/sh\n', { mode: 0o755 })
    const session = localSession(argv, { ...process.env, PATH: `${dir}:${process.env['PATH']}` })
    const names = { variables: ['GOGC', 'MY_PASSWORD', 'NOTE'], settings: ['Nice'] }
    const rows = await readSettingSources(siteOf(session, { serviceName: 'kv' }), names, dir)
    expect(
      rows.map(({ kind, file, line, text, hidden }) => [kind, `${file}:${line}`, text.trim(), hidden]),
    ).toEqual([
      ['file', `${dir}/env:2`, 'GOGC=50', false],
      ['file', `${dir}/env:3`, 'MY_PASSWORD=', true],
      ['unit', `${dir}/kv.service.d/a.conf:4`, 'NOTE=', true],
      ['unset', `${dir}/kv.service.d/a.conf:5`, 'GOGC', false],
      ['setting', `${dir}/kv.service.d/a.conf:2`, 'Nice=1', false],
    ])
  },
)
