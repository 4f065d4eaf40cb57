import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { readMemberJournal } from '../../src/observe/health/journal.js'
import { ENVIRONMENT } from '../../src/ssh/shell.js'
import { localSession, SHELLS } from './local-session.js'
import { siteOf } from './site.js'

const NOW = 1_800_000_000
const STARTED = 'MESSAGE_ID=39f53479d3a045ac8e11786248231fbf'

const exported = (secondsAgo: number, boot: string, field: string): string =>
  `printf '%s\\n' __REALTIME_TIMESTAMP=${NOW - secondsAgo}000000 _BOOT_ID=${boot} '${field}' ''`
const logged = (secondsAgo: number, text: string): string =>
  `'${NOW - secondsAgo}.000000 host etcd[7]: ${text}'`

describe.each(SHELLS)('the read of the last hour under $name', ({ argv }) => {
  /** Each argument is the shell command that stands in for one query of journalctl. */
  const read = ({ unit = ':', lastOfBoot = ':', etcd = ':' }) => {
    const bin = mkdtempSync(join(tmpdir(), 'last hour '))
    onTestFinished(() => rmSync(bin, { recursive: true }))
    const stub = (name: string, script: string) =>
      writeFileSync(join(bin, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
    stub('date', `echo ${NOW}`)
    stub(
      'journalctl',
      `case $* in *_PID=1*) ${unit} ;; *_BOOT_ID=aa) ${lastOfBoot} ;; *--reverse*) ${etcd} ;; esac`,
    )
    return readMemberJournal(siteOf(localSession(argv, { PATH: `${bin}:${ENVIRONMENT.PATH}` })))
  }
  const ago = (seconds: number): number => (NOW - seconds) * 1000

  it('merges the entries of systemd, runs and etcd, and dates a power loss by the last entry of its boot', async () => {
    const journal = await read({
      unit: [
        exported(9000, 'aa', STARTED),
        exported(100, 'bb', STARTED),
        exported(50, 'bb', 'MESSAGE=etcd-1: rolled, serves 3.6.15 run=a=b'),
      ].join('; '),
      lastOfBoot: exported(130, 'aa', 'MESSAGE=other'),
      etcd: `printf '%s\\n' ${logged(60, 'raft.node: a lost leader b at term 2')} ${logged(70, 'other')}`,
    })
    expect(journal).toEqual({
      ok: true,
      value: {
        since: ago(3600),
        loggedSince: ago(70),
        slowWrites: [],
        defragmentations: [],
        events: [
          { type: 'started', at: ago(9000) },
          { type: 'booted', at: ago(100), aliveAt: ago(130) },
          { type: 'started', at: ago(100) },
          { type: 'lost-leader', at: ago(60) },
          { type: 'changed', at: ago(50) },
        ],
      },
    })
  })

  it('finds slow writes and defragmentations in both log formats, but not in the names of keys', async () => {
    const stats = (spent: string, type: string, blank = '') =>
      `{"msg":"request stats","time spent":${blank}"${spent}","response type":${blank}"/etcdserverpb.${type}"}`
    const lines = [
      logged(10, stats('7.5s', 'KV/Put')),
      logged(10, stats('6s', 'KV/Put')),
      logged(20, stats('1m2s', 'KV/Txn', ' ')),
      logged(30, stats('12s', 'Maintenance/Defragment')),
      logged(40, stats('450.5ms', 'KV/Put')),
      logged(50, stats('3.9s', 'KV/Put')),
      logged(60, stats('9s', 'KV/Range')),
      logged(70, JSON.stringify({ msg: 'request stats', key: stats('9s', 'KV/Put') })),
    ]
    expect(await read({ etcd: `printf '%s\\n' ${lines.join(' ')}` })).toMatchObject({
      value: {
        slowWrites: [
          { from: ago(17.5), to: ago(10) },
          { from: ago(82), to: ago(20) },
        ],
        defragmentations: [{ from: ago(42), to: ago(30) }],
      },
    })
  })

  it('stops at the first line that is older than an hour, however long the journal is', async () => {
    const etcd = `yes ${logged(3601, 'raft.node: a lost leader b at term 2')}`
    expect(await read({ etcd })).toMatchObject({ value: { loggedSince: ago(3600), events: [] } })
  })

  it('stops after 10,000 lines of the last hour, and reports how far it got', async () => {
    const etcd = `yes ${logged(10, 'other')} | head -n 10001; yes ${logged(20, 'other')}`
    expect(await read({ etcd })).toMatchObject({ value: { loggedSince: ago(10) } })
  })

  it('is a gap if journalctl fails', async () => {
    expect(await read({ unit: 'exit 1' })).toEqual({
      ok: false,
      reason: 'journalctl failed or took too long',
    })
  })
})
