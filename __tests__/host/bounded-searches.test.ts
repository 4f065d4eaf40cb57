/** What scripts report about sockets and names, and when a search runs out of time. */
import { once } from 'node:events'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { readDataExcerpts } from '../../src/host/data.js'
import { readFacts } from '../../src/host/facts.js'
import { checkMemberFiles } from '../../src/host/find-etcds.js'
import { resolveOwnAddresses, decodeSocket, readRunningFacts } from '../../src/host/network.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

let tempDir: string
beforeEach(() => (tempDir = privateDirectory('late-')))
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

describe.each(SHELLS)('host searches, sockets and addresses under $name', ({ argv }) => {
  const sessionWith = (programs: Readonly<Record<string, string>>) => {
    mkdirSync(join(tempDir, 'stub'), { recursive: true })
    for (const [name, script] of Object.entries({
      systemctl: 'echo LoadState=loaded; echo MainPID=0',
      ...programs,
    }))
      writeFileSync(join(tempDir, 'stub', name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
    return localSession(argv, { ...process.env, PATH: `${tempDir}/stub:${process.env['PATH']}` })
  }
  /** Only the command that contains this word times out. Other commands with a time limit find nothing. */
  const lateAt = (word: string) => sessionWith({ timeout: `case "$*" in *${word}*) exit 124 ;; esac` })
  const layout = () => ({
    binDir: tempDir,
    caDir: tempDir,
    dataDir: tempDir,
    walDir: '',
    serviceName: 'etcd',
    serviceUser: 'root',
  })
  const giveData = (): void => {
    mkdirSync(join(tempDir, 'member/wal'), { recursive: true })
    writeFileSync(join(tempDir, 'member/wal/0000000000000000-0000000000000000.wal'), 'x')
  }

  it.each([
    ['cmdline', 'processes'],
    ['-lsE', 'units'],
  ])('a host is not treated as empty if the search with %s times out', async (word, what) => {
    const observe = () => readFacts(siteOf(lateAt(word), layout()), { ports: [] })
    await expect(observe()).rejects.toMatchObject({ facts: { kinds: ['search-incomplete'] } })
    giveData()
    expect((await observe()).host.unsearched).toEqual([what])
  })

  it('reading member history from the WAL fails if it times out', async () => {
    giveData()
    await expect(readDataExcerpts(siteOf(lateAt('attributes'), layout()))).rejects.toThrow(
      'more than a minute',
    )
  })

  it('a file read that times out is an error, not a missing file', async () => {
    const path = join(tempDir, 'etcd.yml')
    writeFileSync(path, 'name: a')
    const root = { pid: 0, uid: 0, gid: 0, groups: '', container: '' }
    await expect(checkMemberFiles(lateAt('head'), root, [{ kind: 'text', path }])).rejects.toThrow('too long')
  })

  it('lists only the listening sockets of the given process', async () => {
    const server = createServer().listen(0, '127.0.0.2')
    await once(server, 'listening')
    const socket = { address: '127.0.0.2', port: (server.address() as AddressInfo).port }
    const of = async (pid: number) =>
      (await readRunningFacts(siteOf(localSession(argv), { serviceName: `pid:${pid}`, caDir: tempDir })))
        .sockets ?? []
    const [own, parents] = await Promise.all([of(process.pid), of(process.ppid)]).finally(() =>
      server.close(),
    )
    expect(own).toContainEqual(socket)
    expect(parents).not.toContainEqual(socket)
  })

  it("resolves a name to the host's own addresses only", async () => {
    const session = sessionWith({
      getent: String.raw`printf '%s STREAM\n' 10.0.0.3 10.0.0.3 192.0.2.3 0.0.0.3 fd00::3`,
      ip: String.raw`printf '2: eth0 inet %s scope global\n' 10.0.0.3/24 fd00::3/64`,
    })
    expect(await resolveOwnAddresses(session, 'db3')).toEqual(['10.0.0.3', 'fd00::3'])
  })
})

it.each([
  ['0100007F:094B', 'x86_64', '127.0.0.1'],
  ['7F000001:094B', 's390x', '127.0.0.1'],
  ['000000FD000000000000000003000000:094B', 'aarch64', 'fd00::3'],
  [`${'0'.repeat(32)}:094B`, 'x86_64', '::'],
])("the kernel's socket address %s on %s is decoded as %s", (text, machine, address) =>
  expect(decodeSocket(text, machine)).toEqual({ address, port: 2379 }),
)
