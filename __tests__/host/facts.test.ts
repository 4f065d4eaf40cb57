import { spawn, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { chmodSync, mkdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { type FactsRequest, readFacts as readHost } from '../../src/host/facts.js'
import type { Site } from '../../src/host/site.js'
import { type LocalSession, localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

let tempDir: string

beforeEach(() => {
  tempDir = privateDirectory('facts of ')
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

const readFacts = async (
  session: LocalSession,
  { layout, ...request }: FactsRequest & Pick<Site, 'layout'>,
) => (await readHost(siteOf(session, layout), request)).host

const layout = (walDir = '') => ({
  binDir: join(tempDir, 'bin'),
  caDir: join(tempDir, 'my ssl'),
  dataDir: join(tempDir, 'data'),
  walDir,
  serviceName: 'no-such-service-here',
  serviceUser: userInfo().username,
})
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')
const put = (path: string, text: string | Buffer, mode = 0o644): void => {
  mkdirSync(join(path, '..'), { recursive: true })
  writeFileSync(path, text)
  chmodSync(path, mode)
}

describe.each(SHELLS)("gathering a host's facts under $name", ({ argv }) => {
  const session = localSession(argv)
  const read = (walDir?: string, ports: readonly number[] = [2379]) =>
    readFacts(session, { layout: layout(walDir), ports })

  it('describes a host without etcd', async () => {
    const facts = await read()
    expect(facts).toMatchObject({
      member: 'etcd-local',
      binaries: {},
      files: { ca: undefined, serverCertificate: undefined, serverKey: undefined },
      process: undefined,
      hasMemberData: false,
      walDir: undefined,
      userExists: true,
      bootstrapMarker: undefined,
      service: { loadState: 'not-found', activeState: 'inactive', mainPid: 0, unit: undefined },
      dataDir: { exists: false, empty: true, writable: true, mode: '', owner: '' },
      unitDir: { exists: true },
      tempDir: { exists: true, mode: '1777' },
    })
    expect(facts.machine).not.toBe('')
    expect(facts.init).not.toBe('')
    expect(facts.dataDir.availableBytes).toBeGreaterThan(1e6)
    // The runner and the host share one clock in this test.
    expect(Math.abs(facts.clockSkewMs)).toBeLessThanOrEqual(facts.clockErrorMs + 2)
  })

  it('lists the entries that etcd-deploy never creates, with the versions of binaries', async () => {
    const { binDir, caDir } = layout()
    chmodSync(tempDir, 0o755)
    put(join(binDir, '.etcd/v3.6.1-ab/etcd'), "#!/bin/sh\necho 'etcd Version: 3.6.1'\n", 0o755)
    symlinkSync('.etcd/v3.6.1-ab/etcd', join(binDir, 'etcd'))
    symlinkSync('.etcd/deleted/etcdutl', join(binDir, 'etcdutl'))
    put(join(caDir, 'etcd.pem'), 'a file')
    expect((await read()).foreignEntries).toBeUndefined()

    put(join(binDir, 'etcdctl'), '#!/bin/sh\necho "etcdctl $1: 3.5.9"\n', 0o755)
    rmSync(join(binDir, 'etcdutl'))
    symlinkSync('/no/such/etcdutl', join(binDir, 'etcdutl'))
    symlinkSync('/no/such/ca.pem', join(caDir, 'ca.pem'))
    mkdirSync(join(caDir, 'etcd-key.pem'))
    expect((await read()).foreignEntries).toEqual([
      { path: join(binDir, 'etcdctl'), version: '3.5.9' },
      { path: join(binDir, 'etcdutl'), version: '' },
      { path: join(caDir, 'ca.pem'), version: '' },
      { path: join(caDir, 'etcd-key.pem'), version: '' },
    ])
  })

  it('lists the addresses that a host can bind, or returns undefined if it cannot list them all', async () => {
    const seenWith = async (script: string) => {
      put(join(tempDir, 'stub/ip'), `#!/bin/sh\n${script}\n`, 0o755)
      const env = { ...process.env, PATH: `${join(tempDir, 'stub')}:${process.env['PATH']}` }
      const { addresses } = await readFacts(localSession(argv, env), { layout: layout(), ports: [] })
      // The /0 entries depend on this machine's kernel settings.
      return addresses?.filter((one) => !one.endsWith('/0'))
    }
    const routes = `echo 'local 10.0.0.1 dev eth0 proto kernel'; echo 'local 10.8.0.0/16 dev lo proto kernel'
echo 'local 10.7.0.1 dev eth0 proto 66'; echo 'broadcast 10.0.0.255 dev eth0'`
    const own = "echo '2: eth0 inet 10.0.0.1/24 brd'; echo '2: eth0 inet6 fd00::1/64 scope'"
    expect(await seenWith(`case $* in *route*) ${routes} ;; *) ${own} ;; esac`)).toEqual([
      '10.0.0.1',
      'fd00::1',
      '10.8.0.0/16',
      '10.7.0.1/32',
    ])
    expect(await seenWith('exit 1')).toBeUndefined()
    expect(await seenWith("seq -f '3: ipvs inet 10.96.0.%g/32' 300")).toBeUndefined()
  })

  it('reports the first directory in each path that non-root users can write to', async () => {
    expect((await read()).exposedParents).toBeUndefined()
    mkdirSync(join(tempDir, 'shared/wal'), { recursive: true })
    chmodSync(join(tempDir, 'shared'), 0o1777)
    symlinkSync('shared', join(tempDir, 'link'))
    const how = expect.stringMatching(/^drwxrwxrwt, owner \S+$/)
    const path = join(tempDir, 'shared')
    const facts = await readFacts(session, {
      layout: { ...layout(join(tempDir, 'link/wal')), caDir: path, binDir: join(tempDir, 'gone/shared') },
      ports: [],
      snapshotDir: join(tempDir, 'link/snapshots/new'),
    })
    expect(facts.exposedParents).toEqual(
      (['ca', 'wal', 'snapshot'] as const).map((of) => ({ of, path, how, isEtcds: false })),
    )
  })

  it('reports a group-writable data directory that contains wal-dir', async () => {
    const { dataDir } = layout()
    mkdirSync(join(dataDir, 'wal'), { recursive: true })
    chmodSync(dataDir, 0o770)
    const facts = await read(join(dataDir, 'wal'))
    expect(facts.exposedParents).toEqual([
      expect.objectContaining({ of: 'wal', path: dataDir, isEtcds: true }),
    ])
  })

  it("reports mounts, inodes and the service user's account", async () => {
    const facts = await readFacts(session, {
      layout: { ...layout('/dev/shm'), caDir: '/proc/self' },
      ports: [],
      snapshotDir: join(tempDir, 'no', 'such'),
    })
    expect(facts.account).toEqual({
      uid: String(userInfo().uid),
      nameOfUid: userInfo().username,
      // Not every user has a group of the same name, for example the user `nobody`.
      groupExists: spawnSync('getent', ['group', userInfo().username]).status === 0,
    })
    expect(facts.walDir?.mount).toMatchObject({ point: '/dev/shm', type: 'tmpfs' })
    expect(facts.caDir.mount).toMatchObject({ point: '/proc', type: 'proc' })
    expect(facts.dataDir.mount?.device).toMatch(/^\d+:\d+$/)
    expect(facts.snapshotDir).toMatchObject({ exists: false, mount: facts.dataDir.mount })
    expect(facts.stateDir?.mount?.type).not.toBe('')
    expect(facts.walDir?.availableInodes).toBeGreaterThan(0)
  })

  it('reports no account if the service user does not exist', async () => {
    const facts = await readFacts(session, { layout: { ...layout(), serviceUser: 'nobody-here' }, ports: [] })
    expect(facts.userExists).toBe(false)
    expect(facts.account).toBeUndefined()
    expect(facts.snapshotDir).toBeUndefined()
  })

  it('reads certificates, but only the mode and owner of the private key', async () => {
    const { caDir } = layout()
    put(join(caDir, 'ca.pem'), 'the ca\nünder\n')
    put(join(caDir, 'etcd.pem'), 'c'.repeat(9000), 0o640)
    put(join(caDir, 'etcd-key.pem'), 'SECRET', 0o600)
    const owner = userInfo().username
    const facts = await read()
    const certificate = { path: join(caDir, 'etcd.pem'), mode: '640', owner, text: 'c'.repeat(9000) }
    const key = { path: join(caDir, 'etcd-key.pem'), mode: '600', owner, text: '' }
    expect(facts.files).toEqual({
      ca: { path: join(caDir, 'ca.pem'), mode: '644', owner, text: 'the ca\nünder\n' },
      serverCertificate: certificate,
      serverKey: key,
      peerCertificate: certificate,
      peerKey: key,
    })
    expect(JSON.stringify(facts)).not.toContain('SECRET')
  })

  it('hashes an unrecorded etcd binary and reads its version', async () => {
    const etcd = '#!/bin/sh\necho etcd Version: 3.5.16\necho Git SHA: 123\n'
    put(join(tempDir, 'bin/etcd'), etcd, 0o755)
    put(join(tempDir, 'bin/etcdctl'), 'ctl', 0o755)
    expect((await read()).binaries).toEqual({
      etcd: { sha256: sha256(etcd), version: '3.5.16' },
      etcdctl: { sha256: '-', version: '' },
    })
  })

  it.each([
    ['cannot run', '\x7fELF'],
    ['prints something else', '#!/bin/sh\necho hello\n'],
    ['fails', '#!/bin/sh\necho etcd Version: x >&2; exit 1\n'],
  ])('reports no version for an etcd binary that %s', async (_name, script) => {
    put(join(tempDir, 'bin/etcd'), script, 0o755)
    expect((await read()).binaries.etcd).toEqual({ sha256: sha256(script), version: '' })
  })

  it('uses the recorded digest of an unchanged binary, and hashes a changed one', async () => {
    const { size, ctime } = recordRelease()
    writeFileSync(join(tempDir, 'bin/.etcd/v1/.manifest'), `etcd ${'a'.repeat(64)} 3.5.16 ${size} ${ctime}\n`)
    expect((await read()).binaries.etcd).toEqual({ sha256: 'a'.repeat(64), version: '3.5.16' })
    writeFileSync(join(tempDir, 'bin/.etcd/v1/etcd'), '#!/bin/sh\necho 2\n')
    expect((await read()).binaries.etcd?.sha256).toBe(sha256('#!/bin/sh\necho 2\n'))
  })

  it.each([
    ['a copy of the installed binary', '/bin/sleep', /^-$/],
    ['another binary', '/bin/cat', /^[0-9a-f]{64}$/],
  ])('detects that the process runs %s, although no digest was recorded', async (_, installed, digest) => {
    const { size, ctime } = recordRelease(readFileSync(installed))
    writeFileSync(join(tempDir, 'bin/.etcd/v1/.manifest'), `etcd - 3.5.16 ${size} ${ctime}\n`)
    const child = spawn('/bin/sleep', ['60'])
    const facts = await readFacts(session, {
      layout: { ...layout(), serviceName: `pid:${child.pid}` },
      ports: [],
    }).finally(() => child.kill())
    expect(facts.binaries.etcd).toEqual({ sha256: '-', version: '3.5.16' })
    expect(facts.process?.exeSha256).toMatch(digest)
  })

  it.each([
    ['true', undefined, false],
    ['rm snap/db', 'snap/db', true],
    ['cp snap/db copy && mv copy snap/db', 'snap/db', true],
    ['rm snap/*', 'snap/db', false],
    ['rm snap/db wal/*', 'wal', false],
    ['rm wal/1.wal', undefined, false],
  ])('reports the deleted files of a running member after %s', async (command, path, isRewritable) => {
    const cwd = join(tempDir, 'data/member')
    for (const file of ['snap/db', 'snap/1-1.snap', 'wal/1.wal', 'wal/2.wal']) put(join(cwd, file), '')
    const script = `exec 3<snap/db 4<wal/1.wal 5<wal/2.wal; ${command}; echo; exec sleep 60`
    const child = spawn('sh', ['-c', script], { cwd })
    await once(child.stdout, 'data')
    const { deletedOpenFile } = await readFacts(session, {
      layout: { ...layout(), serviceName: `pid:${child.pid}` },
      ports: [],
    }).finally(() => child.kill())
    expect(deletedOpenFile).toEqual(path && { path: join(cwd, path), isRewritable })
  })

  it.each([
    ['in the data directory', 'data/member/wal', '', true],
    ['in wal-dir', 'wal', 'wal', true],
    ['in a subdirectory of wal-dir', 'wal/wal', 'wal', true],
    ['in a wal-dir that is not configured', 'wal', '', false],
    ['outside the member directory', 'data/wal', '', false],
  ])('decides whether a WAL file %s is member data', async (_name, place, walDir, expected) => {
    put(join(tempDir, place, '0000000000000000-0000000000000000.wal'), '')
    const facts = await read(walDir === '' ? '' : join(tempDir, walDir))
    expect(facts.hasMemberData).toBe(expected)
  })

  it('reads the WAL in the configured wal-dir, not an old one in the data directory', async () => {
    put(join(tempDir, 'data/member/wal/0.wal'), 'old')
    put(join(tempDir, 'wal/wal/0.wal'), 'new')
    const { walHead } = await readHost(siteOf(session, layout(join(tempDir, 'wal'))), { ports: [] })
    expect(walHead.toString()).toBe('new')
  })

  it.each([
    ['nothing', [], true],
    ['only lost+found', ['lost+found/x'], true],
    ['a hidden file', ['.hidden'], false],
    ['a file', ['some file'], false],
  ])('decides whether a directory that contains %s is empty', async (_name, files, empty) => {
    mkdirSync(join(tempDir, 'data'))
    for (const file of files) put(join(tempDir, 'data', file), '')
    expect((await read()).dataDir).toMatchObject({ exists: true, empty })
  })

  it.each([
    ['using ss', 'ss -Htne state listening'],
    ['if ss is not installed', 'no-such-program'],
  ])('reports the process that listens on a port once, %s', async (_, program) => {
    const without: typeof session = {
      ...session,
      run: (command) => {
        expect(command.script).toContain('ss -Htne state listening')
        return session.run({
          ...command,
          script: command.script.replace('ss -Htne state listening', program),
        })
      },
    }
    const server = createServer().listen(0, '::')
    await new Promise((resolve) => server.once('listening', resolve))
    const { port } = server.address() as AddressInfo
    try {
      const { listeners } = await readFacts(without, { layout: layout(''), ports: [2379, port] })
      expect(listeners).toHaveLength(1)
      expect(listeners[0]).toMatchObject({ port, pid: process.pid })
      expect(listeners[0]?.command).not.toBe('')
    } finally {
      server.close()
    }
  })

  it('reports that the service user does not exist', async () => {
    const facts = await readFacts(session, {
      layout: { ...layout(), serviceUser: 'nobody-has-this-name' },
      ports: [],
    })
    expect(facts.userExists).toBe(false)
    expect(facts.listeners).toEqual([])
  })

  it('measures clock skew', async () => {
    const hourAgo = (): number => Date.now() - 3_600_000
    const facts = await readFacts(session, { layout: layout(), ports: [], now: hourAgo })
    expect(Math.abs(facts.clockSkewMs - 3_600_000)).toBeLessThanOrEqual(facts.clockErrorMs + 2)
  })
})

/** Installs a release under `bin` and links to it. Returns the size and ctime of etcd for the manifest. */
const recordRelease = (program: string | Buffer = '#!/bin/sh\necho 1\n'): { size: number; ctime: string } => {
  const path = join(tempDir, 'bin/.etcd/v1/etcd')
  put(path, program, 0o755)
  symlinkSync('.etcd/v1/etcd', join(tempDir, 'bin/etcd'))
  const { size, ctimeNs } = statSync(path, { bigint: true })
  return {
    size: Number(size),
    ctime: `${ctimeNs / 1_000_000_000n}.${String(ctimeNs % 1_000_000_000n).padStart(9, '0')}`,
  }
}
