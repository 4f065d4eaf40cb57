import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { sh } from '../../src/host/scripts.js'
import { localSession } from './local-session.js'
import { privateDirectory } from './private-directory.js'

/** A stub systemctl that reports every service as loaded and stopped. */
const SYSTEMCTL = `#!/bin/sh
case $* in *LoadState*) echo LoadState=loaded ;; *ActiveState*) echo ActiveState=inactive ;; esac
`

it.skipIf(process.getuid?.() !== 0).each([
  ['# tls: close', true],
  ['# program: /opt/etcd', true],
  ['# etcd-args: --max-txn-ops=256', false],
])(
  'destroy keeps only drop-ins that a later restore needs: one with "%s" is kept: %s',
  async (request, stays) => {
    const dir = privateDirectory('destroy-')
    onTestFinished(() => rmSync(dir, { recursive: true }))
    const dropIn = join(dir, 'units/etcd.service.d/zz-etcd-deploy.conf')
    for (const path of ['units/etcd.service.d', 'state/destroyed'])
      mkdirSync(join(dir, path), { recursive: true })
    writeFileSync(dropIn, `${request}\n`)
    writeFileSync(join(dir, 'systemctl'), SYSTEMCTL, { mode: 0o755 })
    const { code, stderr } = await localSession().run({
      label: 'rename the data directory',
      script: `PATH=${dir}:$PATH\n${sh['destroy-data']}`,
      args: [`${dir}/state`, `${dir}/units`, 'etcd', `${dir}/data`, '', 'c1', 'now', 'set-aside', ''],
      timeoutMs: 30_000,
    })
    expect([code, existsSync(dropIn)], stderr).toEqual([0, stays])
  },
)
