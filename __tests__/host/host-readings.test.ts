import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, type TestContext } from 'vitest'
import { type DiscoveredMember, STATE_DIR } from '../../src/cluster/paths.js'
import { holdLock, lockFilePath } from '../../src/host/lock.js'
import { inspectMemberHost } from '../../src/observe/health/host-readings.js'
import { ENVIRONMENT } from '../../src/ssh/shell.js'
import { failed, ok } from '../cluster/answers.fixture.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

const SEGMENT = '0000000000000000-0000000000000000.wal'
const DB = 'data/member/snap/db'
const WAL = `data/member/wal/${SEGMENT}`

interface Holder {
  /** `@` stands for the test's directory. */
  readonly flags?: readonly string[]
  readonly env?: Readonly<Record<string, string>>
  readonly before?: string
  readonly opens?: string
}

describe.each(SHELLS)("the health check's readings from a host under $name", ({ argv }) => {
  /** Starts a process that has etcd's flags, and holds its files open. */
  const holder = async (
    { onTestFinished }: TestContext,
    { flags = ['--data-dir=@/data'], env, before = ':', opens = `3>${DB} 4>${WAL}` }: Holder = {},
  ) => {
    const cwd = realpathSync(mkdtempSync(join(tmpdir(), 'host signals ')))
    const shell = (script: string) => execFileSync('sh', ['-ec', script], { cwd })
    const stub = (name: string, script: string) =>
      writeFileSync(join(cwd, 'bin', name), `#!/bin/sh\ncd '${cwd}'\n${script}\n`, { mode: 0o755 })
    shell(`mkdir -p bin data/member/snap data/member/wal; ${before}`)
    const args = flags.map((flag) => flag.replace('@', cwd))
    const child = spawn('sh', ['-c', `exec ${opens}; echo; read -r _`, 'etcd', ...args], {
      cwd,
      env: { PATH: ENVIRONMENT.PATH, ...env },
    })
    onTestFinished(() => {
      child.kill('SIGKILL')
      rmSync(cwd, { recursive: true })
    })
    await once(child.stdout, 'data')
    const unit = (...properties: readonly string[]) => {
      writeFileSync(join(cwd, 'unit'), ['LoadState=loaded', 'ActiveState=active', ...properties].join('\n'))
      stub('systemctl', `echo MainPID=${child.pid}; [ "$3" = MainPID ] || cat unit`)
    }
    unit()
    stub('sleep', ':')
    const session = localSession(argv, { PATH: `${cwd}/bin:${ENVIRONMENT.PATH}` })
    const run: typeof session.run = (command) =>
      session.run({
        ...command,
        script: command.script.replaceAll('</etc/fstab', `<"${cwd}/fstab"`),
        args: (command.args ?? []).map((arg) => (arg === STATE_DIR ? cwd : arg)),
      })
    const site = siteOf({ ...session, run }, { serviceName: 'no-such-etcd' })
    const read = async (discovery?: Partial<DiscoveredMember>) =>
      (await inspectMemberHost({ ...site, ...(discovery && { discovery: discovery as DiscoveredMember }) }))
        .readings
    return { cwd, child, shell, stub, unit, read }
  }

  it.for([
    ['etcd', true],
    ['etcdutl', false],
  ] as const)(
    'report a process %s with the database open as outside the stopped unit: %s',
    async ([name, isEtcd], context) => {
      const { child, cwd, stub, read } = await holder(context, {
        opens: `3>${DB}; printf ${name} >/proc/$$/comm`,
      })
      stub('systemctl', 'echo MainPID=0; [ "$3" = MainPID ] || echo ActiveState=failed')
      const { service } = await read({ dataDir: `${cwd}/data` })
      expect(service.ok && service.value.outsidePid).toBe(isEtcd ? child.pid : undefined)
    },
  )

  describe('of other runs', () => {
    const info = { run: 'https://ci/7', actor: 'octocat', since: '2026-11-23T08:00:00Z', operation: 'reboot' }
    const setUp = ({ onTestFinished }: TestContext) => {
      const dir = privateDirectory('other-runs-')
      onTestFinished(() => rmSync(dir, { recursive: true }))
      const files = { lock: lockFilePath('etcd', dir), turn: join(dir, 'turn') }
      const site = siteOf(localSession(argv), { serviceName: 'pid:0' })
      const take = () => holdLock(site, { serviceName: 'etcd', info, directory: dir })
      return { files, take, read: () => inspectMemberHost(site, files) }
    }

    it('report the holder of the lock only while it is alive, and do not block the next run', async (context) => {
      const { files, take, read } = setUp(context)
      expect((await read()).lockHolder).toBeUndefined()
      const lock = await take()
      const text = readFileSync(files.lock)
      expect((await read()).lockHolder).toEqual(info)
      await lock.release()
      // A killed run leaves its name.
      writeFileSync(files.lock, text)
      expect((await read()).lockHolder).toBeUndefined()
      await (await take()).release()
    })

    it('report a member whose rolling step an earlier run left unfinished', async (context) => {
      const { files, read } = setUp(context)
      expect((await read()).turnMarkers).toEqual([])
      writeFileSync(files.turn, '{"act":"reboot","soak":"passed","hooks":"both"}\n')
      expect((await read()).turnMarkers).toMatchObject([{ act: 'reboot', mayBeDrained: true }])
    })
  })

  it.for<readonly [string, Holder]>([
    ['a data-dir that differs from the inputs', {}],
    ['a flag with a separate, relative value', { flags: ['-data-dir', 'data/'] }],
    ['a variable', { flags: [], env: { ETCD_DATA_DIR: 'data' } }],
    [
      'a wal-dir',
      {
        flags: ['--data-dir=@/data', '--wal-dir=@/log'],
        before: 'mkdir log',
        opens: `3>${DB} 4>log/${SEGMENT}`,
      },
    ],
    ['a linked data-dir', { before: 'mv data real; ln -s "$PWD/real" data' }],
    ['a start before the WAL is open', { opens: `3>${DB}` }],
    ['a defragmentation', { before: `touch ${DB}`, opens: `3>${DB}.tmp.1 4>${WAL}` }],
    ['a received snapshot', { opens: `3>${DB} 4>${WAL}; rm ${DB}; exec 5>${DB}` }],
  ])('report no lost file with %s', async ([, options], context) => {
    const { read } = await holder(context, options)
    expect(await read()).toMatchObject({
      lostFiles: ok([]),
      disks: ok([{ usedFor: 'data', isReadOnly: false }, { usedFor: 'wal' }]),
    })
  })

  it.for([
    [`rm ${DB}`, ['database']],
    [`cp ${DB} copy; mv copy ${DB}`, ['database']],
    [`mv ${DB} elsewhere`, ['database']],
    [`rm ${WAL}`, ['wal']],
    [`mv ${WAL} ${WAL}.bak`, ['wal moved']],
    ['rm -r data', ['wal', 'snap-directory']],
    ['mv data old', ['wal moved', 'snap-directory moved']],
  ] as const)('report lost files after %s', async ([command, kinds], context) => {
    const { read, shell } = await holder(context)
    shell(command)
    const { lostFiles } = await read()
    expect(
      lostFiles.ok && lostFiles.value.map(({ kind, movedTo }) => (movedTo ? `${kind} moved` : kind)),
    ).toEqual(kinds)
  })

  it.for([
    ['/bin/etcd --name=a --data-dir /d', 'ETCD_NAME=b "ETCD_DATA_DIR=/a b"', ['ETCD_NAME', 'ETCD_DATA_DIR']],
    ['/bin/etcd --initial-cluster-state=new', 'ETCD_INITIAL_CLUSTER=a ETCD_STATE=b', []],
    ['/bin/etcd --name=a --config-file=/c', 'ETCD_NAME=b', []],
    ['/bin/docker run --name a etcd', 'ETCD_NAME=b', []],
  ] as const)(
    'list the variables that repeat a flag of "%s"',
    async ([command, variables, shadowed], context) => {
      const { read, unit } = await holder(context)
      unit(
        `ExecStart={ path=${command.split(' ')[0]} ; argv[]=${command} ; pid=0 }`,
        `Environment=${variables}`,
      )
      expect((await read()).boot).toMatchObject(ok({ shadowed }))
    },
  )

  describe('of the release that the unit would start', () => {
    /** A file without `#!` stands in for a binary. */
    const INSTALL = `chmod 755 .; mkdir old; echo "echo etcd Version: 3.5.33" >old/etcd; chmod -R 755 old`
    const nextRelease = async (context: TestContext, properties: (dir: string) => string[], more = ':') => {
      const { read, unit, cwd } = await holder(context, { before: `${INSTALL}; ${more}` })
      // A unit would have to quote the spaces in the directory's name.
      const dir = `${cwd.replaceAll(' ', '-')}-link`
      symlinkSync(cwd, dir)
      context.onTestFinished(() => rmSync(dir))
      writeFileSync(
        join(cwd, 'etcd.service'),
        `[Service]\nExecStart=/bin/nice \\\n  ${dir}/old/etcd --name a\n`,
      )
      unit(...properties(dir))
      const { boot } = await read()
      return boot.ok ? boot.value.nextRelease : boot
    }
    const starting = (command: string) =>
      `ExecStart={ path=${command.split(' ')[0]} ; argv[]=${command} ; pid=0 }`

    it.for(['DIR/old/etcd --name a', '/bin/sh -c GOGC=50 DIR/old/etcd'])(
      'report it for %s',
      async (command, context) =>
        expect(await nextRelease(context, (dir) => [starting(command.replace('DIR', dir))])).toBe('3.5.33'),
    )

    it('take it from the files if systemd has not loaded them', async (context) => {
      const properties = (dir: string) => [
        starting('/opt/gone/etcd'),
        'NeedDaemonReload=yes',
        `FragmentPath=${dir}/etcd.service`,
      ]
      expect(await nextRelease(context, properties)).toBe('3.5.33')
    })

    it.for([
      ['the running binary', 'ln -sf /bin/sh old/etcd', undefined],
      ['a script', 'sed -i "1i #!/bin/sh" old/etcd', undefined],
      ['a binary that does not run', 'chmod 644 old/etcd', ''],
    ] as const)('report no version for %s', async ([, change, expected], context) =>
      expect(await nextRelease(context, (dir) => [starting(`${dir}/old/etcd`)], change)).toBe(expected),
    )
  })

  describe('of a deleted drop-in', () => {
    const path = '/etc/systemd/system/no-such-etcd.service.d/zz-etcd-deploy.conf'
    const QUOTA = '--quota-backend-bytes=4'
    const RECORD = `printf '%s\\n' first '0123  ${path}' >.no-such-etcd.loaded`
    const starts = (flags: string) => `ExecStart={ path=/bin/etcd ; argv[]=/bin/etcd ${flags} ; pid=0 }`

    it.for<readonly [string, readonly string[], boolean, Holder['env']?]>([
      ['the recorded process', ['InvocationID=first', starts(QUOTA)], true],
      ['a later process, before systemd is reloaded', [`DropInPaths=/a.conf ${path}`, starts(QUOTA)], true],
      ['a later process with a flag that the unit lacks', [starts('$ARGS')], true],
      ['a later process with another value', [starts('--quota-backend-bytes=2')], true],
      ['a later process with the flags of the unit', [starts(QUOTA)], false],
      ['a later process with a value from a variable', [starts('--quota-backend-bytes=${N}')], false],
      ['a later process with flags from a variable', [starts('$ARGS')], false, { ARGS: QUOTA }],
    ])('tell whether it is in use by %s', async ([, properties, isInUse, env = {}], context) => {
      const { read, unit } = await holder(context, { flags: [QUOTA], before: RECORD, env })
      unit(...properties)
      expect((await read()).service).toMatchObject(ok({ deletedDropIn: { path, isInUse } }))
    })

    it.for([':', RECORD.replace('zz-etcd-deploy', 'zzz-etcd-deploy-join')])(
      'report none that was not recorded: %s',
      async (before, context) => {
        const { read, unit } = await holder(context, { before })
        unit('InvocationID=first')
        expect((await read()).service).toMatchObject(ok({ deletedDropIn: undefined }))
      },
    )
  })

  it("take a stopped member's unmounted disk and log file from the settings of its unit", async (context) => {
    const before = `printf '/dev/x %s ext4 nofail 0 0\\n' / /no-disk /other >fstab`
    const { read, stub } = await holder(context, { before })
    stub('systemctl', 'echo MainPID=0; [ "$3" = MainPID ] || echo ActiveState=failed')
    const pathFlags = [
      { name: 'data-dir', value: '/no-disk/etcd' },
      { name: 'log-outputs', value: '/var/log/etcd.log' },
    ]
    expect((await read({ pathFlags })).service).toMatchObject(
      ok({ unmounted: ['/no-disk'], onlyLogFile: '/var/log/etcd.log' }),
    )
  })

  it.for([
    ['/var/log/etcd.log', '/var/log/etcd.log'],
    ['/var/log/etcd.log,stderr', undefined],
  ] as const)(
    'tell whether --log-outputs %s bypasses the journal',
    async ([outputs, onlyLogFile], context) => {
      const { read } = await holder(context, { flags: ['--log-outputs', outputs] })
      expect((await read()).service).toMatchObject(ok({ onlyLogFile }))
    },
  )

  it('ignore a file that is only missing for a moment', async (context) => {
    const { read, shell, stub } = await holder(context)
    shell(`mv ${DB} away`)
    stub('sleep', `mv away ${DB}`)
    expect((await read()).lostFiles).toEqual(ok([]))
  })

  it("take the data paths from etcd's config file instead of its flags", async (context) => {
    const { read, cwd } = await holder(context, {
      flags: ['--config-file=@/etcd.yml', '--data-dir=/a', '--wal-dir=/b'],
    })
    expect(
      (await read({ dataDir: '/c', config: [{ name: 'data-dir', value: `${cwd}/data` }] })).lostFiles,
    ).toEqual(ok([]))
    expect((await read()).lostFiles.ok).toBe(false)
  })

  it('do not assume the data-dir of the inputs for a process that sets none', async (context) => {
    const { read } = await holder(context, { flags: [] })
    expect((await read()).lostFiles.ok).toBe(false)
  })

  it('do not mistake a wrapper script for etcd', async (context) => {
    const { read } = await holder(context, { opens: '' })
    expect((await read()).lostFiles.ok).toBe(false)
  })

  it('do not follow symlinks for a process in a container', async (context) => {
    const { read, child } = await holder(context, { before: 'mv data real; ln -s "$PWD/real" data' })
    const process = { pid: child.pid!, uid: 0, gid: 0, groups: '', container: 'x' }
    expect(await read({ process })).toMatchObject({ lostFiles: { ok: false }, disks: { ok: false } })
  })

  it('include the disks if etcd exits during the reading, as in a crash loop', async (context) => {
    const { child, stub, read } = await holder(context)
    const exit = `kill -s KILL ${child.pid}; while [ -e /proc/${child.pid}/root ]; do :; done`
    stub('stat', `[ "$1" != -f ] || { ${exit}; }; exec /usr/bin/stat "$@"`)
    expect((await read()).disks).toMatchObject({ ok: true, value: [{ usedFor: 'data' }, { usedFor: 'wal' }] })
  })

  it('include the disks if systemd has yet to execute etcd, as in a crash loop', async (context) => {
    const { unit, read } = await holder(context, { flags: [], opens: '; printf "(etcd)" >/proc/$$/comm' })
    unit(`ExecStart={ path=/bin/etcd ; argv[]=/bin/etcd --data-dir=${tmpdir()} ; pid=1 }`)
    expect((await read()).disks).toMatchObject({ ok: true, value: [{ usedFor: 'data', path: tmpdir() }] })
  })

  it('report a suspended process', async (context) => {
    const { read, child } = await holder(context)
    expect((await read()).process).toEqual(ok({ pid: child.pid, serviceName: 'no-such-etcd' }))
    child.kill('SIGSTOP')
    await expect.poll(() => readFileSync(`/proc/${child.pid}/stat`, 'utf8')).toContain(') T ')
    expect((await read()).process).toMatchObject(ok({ frozen: { by: 'signal' } }))
  })

  it('list missing files that the next start needs', async (context) => {
    const { read, unit, cwd } = await holder(context, {
      flags: ['--cert-file=@/cert', '--key-file=@/key'],
      before: 'touch cert',
    })
    unit(`FragmentPath=${cwd}/unit`, `ExecStart={ path=${cwd}/etcd ; argv[]=${cwd}/etcd ; pid=1 }`)
    expect((await read()).boot).toMatchObject(ok({ missing: [`${cwd}/etcd`, `${cwd}/key`] }))
  })

  it('report a WAL in memory', async (context) => {
    const wal = mkdtempSync('/dev/shm/wal-')
    context.onTestFinished(() => rmSync(wal, { recursive: true }))
    const { read } = await holder(context, { flags: ['--data-dir=@/data', `--wal-dir=${wal}`] })
    const inMemory = { kind: 'memory', path: wal, place: '/dev/shm' }
    expect((await read()).boot).toMatchObject(ok({ nonPersistent: ok(expect.arrayContaining([inMemory])) }))
  })

  it('count restarts since the last manual start, within the last hour', async (context) => {
    const { read, unit, stub } = await holder(context)
    stub('journalctl', 'printf "INVOCATION_ID=%s\\n" a b c')
    unit('NRestarts=9')
    expect((await read()).restarts).toMatchObject(ok({ recent: 3 }))
    unit('NRestarts=2')
    expect((await read()).restarts).toMatchObject(ok({ recent: 2 }))
    stub('date', `echo ${Math.round(Date.now() / 1000) + 3700}`)
    expect((await read()).restarts).toMatchObject(ok({ recent: 0 }))
  })

  it('include a fatal error that precedes thousands of lines of stacks', async (context) => {
    const { read, unit, stub } = await holder(context)
    const line = (text: string) => `'2027-01-04T10:00:00+0000 h etcd[7]: ${text}'`
    const fatal = 'fatal error: runtime: cannot allocate memory'
    const stacks = `yes ${line('goroutine 1 [select]:')} | head -n`
    stub(
      'journalctl',
      `case $* in *export*) echo INVOCATION_ID=a ;; *--reverse*) ${stacks} 3000; echo ${line(fatal)} ;; *) ${stacks} 500 ;; esac`,
    )
    unit('NRestarts=1')
    expect((await read()).service).toMatchObject(ok({ lastExit: { fatalMessage: fatal } }))
  })

  it('list the CA files whose inode has changed since etcd started', async (context) => {
    const flags = ['--data-dir=@/data', '--trusted-ca-file=@/ca.pem', '--peer-trusted-ca-file', 'peer-ca.pem']
    const { read, stub, cwd } = await holder(context, { flags, before: 'touch ca.pem peer-ca.pem' })
    const { caFiles } = await read()
    expect(caFiles).toMatchObject(ok({ newer: [], hasChanged: false }))
    expect(caFiles?.ok && Math.abs(caFiles.value.etcdStartedAt.getTime() - Date.now())).toBeLessThan(60_000)
    stub('stat', `case $* in *9Z*) echo ${Math.round(Date.now() / 1000) + 60} ;; esac`)
    expect((await read()).caFiles).toMatchObject(
      ok({ newer: [`${cwd}/ca.pem`, 'peer-ca.pem'], hasChanged: undefined }),
    )
  })

  it.for([
    ['notify', -100, ['peer-ca.pem']],
    ['notify', 100, []],
    ['simple', -100, []],
  ] as const)(
    'with Type=%s and readiness %i ms after a CA file was written, list %j',
    async ([type, offsetMs, newer], context) => {
      const flags = ['--data-dir=@/data', '--peer-trusted-ca-file=peer-ca.pem']
      const { read, stub, unit } = await holder(context, { flags, before: 'touch peer-ca.pem' })
      const { caFiles } = await read()
      const writtenMs = (caFiles?.ok ? caFiles.value.etcdStartedAt.getTime() : NaN) + 1500
      stub('stat', `echo ${(writtenMs / 1000).toFixed(9)}`)
      // Like the date of uutils 0.0.30, this one drops the fraction of the time that it reads.
      stub('date', `/bin/date "$@" | sed 's/\\.[0-9]*$/.000000000/'`)
      const ready = new Date(writtenMs + offsetMs).toISOString().replace('T', ' ').replace('Z', '000 UTC')
      unit(`Type=${type}`, `ActiveEnterTimestamp=Sat ${ready}`)
      expect((await read()).caFiles).toMatchObject(ok({ newer, wasWritten: newer.length > 0 }))
    },
  )

  it('do not wait for a hung disk', { timeout: 30_000 }, async (context) => {
    const { read, stub, cwd } = await holder(context)
    // With setsid, the stub survives the timeout, like a process that is blocked on a disk.
    stub('stat', 'echo $$ >hung; exec setsid /bin/sleep 25')
    const signals = await read()
    process.kill(Number(readFileSync(join(cwd, 'hung'), 'utf8')))
    expect(signals).toMatchObject({
      disks: failed('the disk did not respond in time'),
      lostFiles: { ok: false },
      service: { ok: true },
    })
  })
})
