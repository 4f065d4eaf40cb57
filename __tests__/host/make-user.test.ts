import { appendFileSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { spawnSync } from 'node:child_process'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { shellScript } from '../../script/generators/shell-json.js'
import { ensureUser } from '../../src/host/files.js'
import { parseAccount } from '../../src/host/parse-facts.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'

const canMount = spawnSync('unshare', ['--mount', 'true']).status === 0

describe.skipIf(!canMount).each(SHELLS)('the service user under $name', ({ argv }) => {
  let etc: string
  beforeEach(() => {
    etc = privateDirectory('accounts-')
    writeFileSync(`${etc}/passwd`, 'root:x:0:0::/root:/bin/sh\n')
    writeFileSync(`${etc}/group`, 'root:x:0:\nusers:x:100:\n')
    for (const name of ['shadow', 'gshadow']) writeFileSync(`${etc}/${name}`, '')
    cpSync('/etc/login.defs', `${etc}/login.defs`)
  })
  afterEach(() => rmSync(etc, { recursive: true }))

  /** The real useradd and groupadd work on this test's own /etc. */
  const session = () =>
    localSession(['unshare', '--mount', 'sh', '-c', 'mount --bind "$0" /etc && exec "$@"', etc, ...argv])
  const entry = (file: string, name = 'etcd') =>
    readFileSync(`${etc}/${file}`, 'utf8')
      .split('\n')
      .map((line) => line.split(':'))
      .find(([first]) => first === name)
  const observed = async () => {
    const script = shellScript(`user=etcd\nprint_row() { echo "$2,$3,$4"; }\n. facts/account.sh`)
    const { stdout } = await session().run({ label: 'read the account', script, timeoutMs: 30_000 })
    return parseAccount(stdout.trim().split(','))
  }

  it('is created once, with a login group of its own name', async () => {
    expect(await ensureUser(session(), 'etcd')).toBe(true)
    expect(entry('passwd')![3]).toBe(entry('group')![2])
    expect(await ensureUser(session(), 'etcd')).toBe(false)
  })

  it('never exists without its group, even if writing the group fails', async () => {
    mkdirSync(`${etc}/group+`)
    await expect(ensureUser(session(), 'etcd')).rejects.toThrow('cannot create the system user etcd')
    expect(entry('passwd')).toBeUndefined()

    rmSync(`${etc}/group+`, { recursive: true, force: true })
    await ensureUser(session(), 'etcd')
    expect(entry('passwd')![3]).toBe(entry('group')![2])
  })

  it('gets the group that was created before an interruption', async () => {
    appendFileSync(`${etc}/group`, 'etcd:x:970:\n')
    await ensureUser(session(), 'etcd')
    expect(entry('passwd')![3]).toBe('970')
  })

  it('is reported and left alone if it exists without its group', async () => {
    appendFileSync(`${etc}/passwd`, 'etcd:x:990:970::/nonexistent:/usr/sbin/nologin\n')
    expect(await observed()).toEqual({ uid: '990', nameOfUid: 'etcd', groupExists: false })
    expect(await ensureUser(session(), 'etcd')).toBe(false)
    expect(entry('group')).toBeUndefined()
  })
})
