import { chmodSync, mkdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { judgeRaftAgreement } from '../../src/cluster/status/raft-members.js'
import { observeMemberRows, observeRaftMembers } from '../../src/observe/raft-members.js'
import { GROWN } from '../etcd/database.fixture.js'
import { snapshotFile } from '../etcd/raft-snapshot.fixture.js'
import { localSession, SHELLS } from '../host/local-session.js'
import { privateDirectory } from '../host/private-directory.js'
import { siteOf } from '../host/site.js'

const OLD = { voters: ['1', '3'], learners: [] }
const RIGHT = { voters: ['1', '4'], learners: [] }
const LISTED = ['1', '4'].map((id) => ({ id, name: id, peerUrls: [], clientUrls: [], isLearner: false }))
const GOOD = snapshotFile({ raft: RIGHT, listed: RIGHT })
const BAD = snapshotFile({ raft: OLD, listed: RIGHT })
const line = (ids: string): string => `{"level":"info","msg":"1 switched to configuration voters=(${ids})"}`

let tempDir: string
beforeEach(() => (tempDir = privateDirectory('raft-members-')))
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

interface Host {
  /** The journal lines since the current start, oldest first. */
  readonly journal?: readonly string[]
  /**
   * The age of the newest raft snapshot in seconds. The process started 1100 s ago and became active 100 s
   * later.
   */
  readonly writtenBefore?: number
}

/** Returns a host with a running etcd and stubs for systemd. */
const hostOf = (shell: readonly string[], { journal = [], writtenBefore = 1050 }: Host) => {
  const bin = join(tempDir, 'bin')
  const snap = join(tempDir, 'data/member/snap')
  mkdirSync(bin, { recursive: true })
  mkdirSync(snap, { recursive: true })
  const stub = (name: string, text: string): void => {
    writeFileSync(join(bin, name), `#!/bin/sh\n${text}\n`)
    chmodSync(join(bin, name), 0o755)
  }
  stub(
    'systemctl',
    `read -r up _ </proc/uptime
ago() { echo "$1=$(((\${up%.*} - $2) * 1000000))"; }
case $* in *InvocationID*) echo InvocationID=abc ;; *MainPID*) echo MainPID=7 ;;
*ExecMainStart*) ago ExecMainStartTimestampMonotonic 1100 ;; *ActiveEnter*) ago ActiveEnterTimestampMonotonic 1000 ;; esac`,
  )
  writeFileSync(join(tempDir, 'journal'), journal.map((text) => `${text}\n`).join(''))
  stub(
    'journalctl',
    `case $* in *--reverse*_SYSTEMD_INVOCATION_ID=abc*) tac '${join(tempDir, 'journal')}' ;; esac`,
  )
  const seconds = Date.now() / 1000
  for (const [name, age] of [
    ['0000000000000002-0000000000000010.snap', 5000],
    ['0000000000000002-0000000000000020.snap', writtenBefore],
  ] as const) {
    writeFileSync(join(snap, name), '')
    utimesSync(join(snap, name), seconds - age, seconds - age)
  }
  return localSession(shell, { ...process.env, PATH: `${bin}:${process.env['PATH']}` })
}

describe.each(SHELLS)("a member's effective raft configuration, under $name", ({ argv }) => {
  const seen = async (
    snapshotFile: Buffer | undefined,
    host: Host = {},
    { version = '3.6.14', runs = true } = {},
  ) => {
    const site = hostOf(argv, host)
    const layout = { serviceName: 'etcd', dataDir: join(tempDir, 'data') }
    const found = await observeRaftMembers(siteOf(site, layout), { version, isRunning: runs, snapshotFile })
    return { works: judgeRaftAgreement(found, LISTED), asked: site.ran.length > 0 }
  }

  it.each(['3.5.30', '3.7.1', ''])('is not checked for etcd %s', async (version) =>
    expect(await seen(BAD, {}, { version })).toEqual({ works: 'unknown', asked: false }),
  )

  it('is not looked up in the systemd journal if the newest raft snapshot has the right members or is missing', async () => {
    expect(await seen(GOOD)).toEqual({ works: 'yes', asked: false })
    expect(await seen(Buffer.of())).toEqual({ works: 'yes', asked: false })
    expect(await seen(undefined)).toEqual({ works: 'unknown', asked: false })
  })

  it('is the last one that raft has logged since the process started', async () => {
    const journal = [line('1 3'), 'something else', line('1 3 4'), line('1 4'), 'and more']
    expect(await seen(BAD, { journal })).toEqual({ works: 'until-restart', asked: true })
    expect(await seen(BAD, { journal: [line('1 4'), line('1 3')] })).toEqual({ works: 'no', asked: true })
  })

  it.each([
    ['existed before the process started', 2000, 'no'],
    ['was written during WAL replay', 1050, 'until-restart'],
    ['was written while etcd was serving', 900, 'no'],
  ])(
    'comes from the newest snapshot if the journal has none and the snapshot %s',
    async (_, writtenBefore, works) => expect(await seen(BAD, { writtenBefore })).toMatchObject({ works }),
  )

  it('comes from the journal if the snapshot is unreadable, and is otherwise unknown', async () => {
    const half = BAD.subarray(0, 50)
    expect(await seen(half, { journal: [line('1 3')] })).toMatchObject({ works: 'no' })
    expect(await seen(half, { writtenBefore: 900 })).toMatchObject({ works: 'unknown' })
  })

  it('becomes stale at the next start of a stopped member with an inconsistent snapshot', async () =>
    expect(await seen(BAD, {}, { runs: false })).toEqual({ works: 'until-restart', asked: false }))
})

it('the members can be read from a database that commits continuously', async () => {
  const [bin, snap] = [join(tempDir, 'bin'), join(tempDir, 'member/snap')]
  for (const path of [bin, snap]) mkdirSync(path, { recursive: true })
  writeFileSync(join(snap, 'db'), GROWN)
  // Each read of the headers, which start 64 bytes into a page, shows a later commit.
  const od = `n=$(PATH=/usr/bin:/bin od "$@")
case "$*" in *'u8 -j 64 '* | *'u8 -j 4160 '*) echo x >>${tempDir}/commits; n=$((n + ($(wc -l <${tempDir}/commits) - 1) / 2)) ;; esac
echo "$n"`
  writeFileSync(join(bin, 'od'), `#!/bin/sh\n${od}\n`, { mode: 0o755 })
  const session = localSession(SHELLS[0]!.argv, { PATH: `${bin}:/usr/bin:/bin` })
  expect((await observeMemberRows(siteOf(session, { dataDir: tempDir }))).rows).toHaveLength(3)
})
