import { spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  chmodSync,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { findPlaces } from '../../src/etcd/unit/found-start.js'
import { cgroupOwner, parseEtcds } from '../../src/host/parse-etcds.js'
import { sh } from '../../src/host/scripts.js'
import { ENVIRONMENT } from '../../src/ssh/shell.js'
import { localSession, SHELLS } from './local-session.js'
import { SOMEBODY } from './somebody.js'

describe('cgroupOwner', () => {
  const units: readonly [name: string, cgroup: string, unit: string][] = [
    ['unified', '0::/system.slice/etcd.service\n', 'etcd.service'],
    ['older', '4:memory:/x.scope\n1:name=systemd:/system.slice/my-etcd.service\n0::/\n', 'my-etcd.service'],
    ['a template', '0::/system.slice/system-etcd.slice/etcd@main.service\n', 'etcd@main.service'],
    ['a login', '0::/user.slice/user-0.slice/session-3.scope\n', 'session-3.scope'],
    ['none', '0::/\n', ''],
    ['nothing', '', ''],
  ]
  it.each(units)('a unit: %s', (_, cgroup, unit) => expect(cgroupOwner(cgroup)).toEqual({ unit }))

  const containers: readonly [name: string, cgroup: string, container: string][] = [
    [
      'the kubelet with systemd',
      '0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod1.slice/cri-containerd-abc.scope\n',
      'kubepods/cri-containerd-abc.scope',
    ],
    ['the kubelet without', '1:name=systemd:/kubepods/burstable/pod1/abc\n', 'kubepods/abc'],
    ['docker with systemd', '0::/system.slice/docker-abc.scope\n', 'docker-abc.scope'],
    ['docker without', '1:name=systemd:/docker/abc\n', 'docker/abc'],
    [
      'containerd',
      '0::/system.slice/containerd.service/../cri-containerd-abc.scope\n',
      'cri-containerd-abc.scope',
    ],
    ['CRI-O', '0::/kubepods.slice/kubepods-pod1.slice/crio-abc.scope\n', 'kubepods/crio-abc.scope'],
    ['podman', '0::/machine.slice/libpod-123.scope/container\n', 'libpod-123.scope'],
    [
      'lxc, whose systemd has a unit of our name',
      '0::/lxc.payload.web/system.slice/etcd.service\n',
      'lxc.payload.web',
    ],
    [
      'nspawn, whose systemd has a unit of our name',
      '0::/machine.slice/systemd-nspawn@web.service/payload/system.slice/etcd.service\n',
      'systemd-nspawn@web.service',
    ],
  ]
  it.each(containers)('a container: %s', (_, cgroup, container) =>
    expect(cgroupOwner(cgroup)).toEqual({ unit: '', container }),
  )

  it.each([
    ['/lxc/101/init.scope', '/lxc/101/system.slice/etcd.service', { unit: 'etcd.service' }],
    ['/lxc.payload.101', '/lxc.payload.101/system.slice/etcd.service', { unit: 'etcd.service' }],
    ['/lxc/101/init.scope', '/lxc/101/docker/abc', { unit: '', container: 'docker/abc' }],
    ['/init.scope', '/system.slice/etcd.service', { unit: 'etcd.service' }],
  ])('a host that is a container itself: first %s, etcd %s', (root, cgroup, owner) => {
    expect(cgroupOwner(`1:name=systemd:${cgroup}\n`, `1:name=systemd:${root}\n`)).toEqual(owner)
  })

  it.each([
    ['v2, and a v1 hierarchy that systemd does not use', '/', { unit: 'containerd.service' }],
    [
      'both, where an old engine moves processes only in v1',
      '/init.scope',
      { unit: '', container: 'docker/abc' },
    ],
  ])('a host with %s', (_, initInV1, owner) => {
    const cgroup = '1:name=systemd:/docker/abc\n0::/system.slice/containerd.service\n'
    expect(cgroupOwner(cgroup, `1:name=systemd:${initInV1}\n0::/init.scope\n`)).toEqual(owner)
  })
})

const coded = (text: string): string => Buffer.from(text).toString('base64')
const parse = (...rows: readonly (readonly string[])[]) =>
  parseEtcds((key) => rows.filter((row) => row[0] === key).map((row) => row.slice(1)))
const SERVICE = coded('0::/system.slice/etcd-main.service\n')

describe('parseEtcds', () => {
  const argv = coded('etcd\0--data-dir\0/x\0')

  it('reads a process with its environment, its file and its folder', () => {
    const { foreignEtcd } = parse(
      ['first', coded('0::/init.scope\n')],
      ['foreign', '9', SERVICE, argv],
      ['start', '9', coded('ETCD_NAME=a\nETCD_DATA_DIR=/v\n'), '/srv'],
      ['config', '9', '/etc/e.yml', coded('data-dir: "/srv/x" # here\n')],
    )
    expect(foreignEtcd).toEqual([
      {
        pid: 9,
        unit: 'etcd-main.service',
        argv: ['etcd', '--data-dir', '/x'],
        folder: '/srv',
        variables: { ETCD_NAME: 'a', ETCD_DATA_DIR: '/v' },
        config: { path: '/etc/e.yml', lines: 'data-dir: "/srv/x" # here\n' },
      },
    ])
  })

  it.each([
    ['what its unit started', '9', undefined],
    ['not what its unit started', '8', true],
  ])('tells a process that is %s', (_, mainPid, byHand) => {
    const show = ['Id=etcd-main.service', 'ActiveState=active', `MainPID=${mainPid}`, 'UnitFileState=enabled']
    const { foreignEtcd } = parse(['foreign', '9', SERVICE, argv], ...show.map((line) => ['unit-show', line]))
    expect(foreignEtcd[0]?.byHand).toBe(byHand)
  })

  it('leaves out units whose process it has, and tells the state of the others', () => {
    const { dormantEtcd } = parse(
      ['foreign', '9', SERVICE, argv],
      ['dormant', 'etcd-main.service', '/etc/systemd/system/etcd-main.service', coded('[Service]\n')],
      ['dormant', 'etcd-old.service', '/lib/systemd/system/etcd-old.service', coded('[Service]\n')],
      ['holds', 'etcd-old.service', '/srv/old'],
      ...['Id=etcd-main.service', 'MainPID=9', '', 'Id=etcd-old.service', 'ActiveState=failed'].map(
        (line) => ['unit-show', line],
      ),
      ['unit-show', 'UnitFileState=enabled-runtime'],
      ['manifest', '/etc/kubernetes/manifests/etcd.yaml', coded('--data-dir=/m\n')],
      ['found-data', '/data/etcd', '7', 'k3s-server'],
      ['found-data', '/srv/etcd', '0', ''],
    )
    expect(dormantEtcd).toMatchObject([
      { kind: 'unit', name: 'etcd-old.service', state: 'failed', enabled: true, dataIn: ['/srv/old'] },
      { kind: 'manifest', argv: ['etcd', '--data-dir=/m'] },
    ])
  })

  it('leaves out one that only tells its version, as another run asks it to', () => {
    expect(parse(['foreign', '9', SERVICE, coded('/opt/kube/bin/etcd\0--version\0')]).foreignEtcd).toEqual([])
  })
})

describe.each(SHELLS)('the facts script under $name finds', ({ argv }) => {
  let folder: string
  const put = (path: string, text: string): string => {
    const file = join(folder, path)
    mkdirSync(join(file, '..'), { recursive: true })
    writeFileSync(file, text)
    return file
  }
  const member = (dir: string): string => {
    put(`${dir}/member/snap/db`, '')
    return join(folder, dir)
  }
  const look = async () => {
    // The script gives its search of all processes five seconds, which a busy machine may not keep.
    chmodSync(put('patient/timeout', '#!/bin/sh\nshift\nexec "$@"\n'), 0o755)
    const env = { ...process.env, PATH: `${folder}/patient:${ENVIRONMENT.PATH}` }
    const { stdout, code } = await localSession(argv, env).run({
      label: 'read host facts',
      script: sh.facts,
      args: [
        'etcd',
        `${folder}/bin`,
        folder,
        `${folder}/data`,
        '',
        'nobody',
        '1',
        `${folder}/state/m`,
        join(folder, 'units'),
        folder,
      ],
      timeoutMs: 60_000,
    })
    expect(code).toBe(0)
    const rows = stdout.split('\n').map((line) => line.split('\t'))
    const found = parseEtcds((key) => rows.filter((row) => row[0] === key).map((row) => row.slice(1)))
    const units = found.dormantEtcd.flatMap((fact) => {
      const places = findPlaces(fact)
      return places === undefined ? [] : [{ name: fact.name, ...places, dataIn: fact.dataIn }]
    })
    return {
      ...found,
      unit: (name: string) => units.find((one) => one.name === name),
      ownHolds: rows.flatMap(([key, of, dir]) => (key === 'holds' && of === 'etcd.service' ? [dir] : [])),
    }
  }

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'etcds-'))
    mkdirSync(join(folder, 'units'))
  })
  afterEach(() => rmSync(folder, { recursive: true, force: true }))

  it('units by flags, by a file, by environment files, by drop-ins, of templates and of shells', async () => {
    const [flags, file, variable, shell] = ['a', 'my data/b', 'c', 'd'].map((dir) =>
      member(dir.replace(' ', '-')),
    )
    put(
      'units/by-flags.service',
      `[Service]\nExecStart=\\\n  /usr/bin/etcd \\\n  --data-dir=${flags} --name=x\n`,
    )
    const yml = put(
      'etcd.yml',
      `name: x\ndata-dir: "${file}"\nclient-transport-security:\n  key-file: /secret\n`,
    )
    put('units/by-file.service', `[Service]\nExecStart=/usr/local/bin/etcd --config-file ${yml}\n`)
    const env = put('by-env.conf', `ETCD_PASSWORD=x\nETCD_DATA_DIR="${variable}"\n`)
    put('units/by-env.service', `[Service]\nEnvironmentFile=-${env}\nExecStart=/usr/bin/etcd $ARGS\n`)
    put(
      'units/wrapped.service',
      `[Service]\nExecStart=/bin/bash -c "exec /usr/bin/etcd --data-dir=${shell}"\n`,
    )
    put('units/dropped.service', '[Service]\nExecStart=/bin/true\n')
    put(
      'units/dropped.service.d/x.conf',
      `[Service]\nExecStart=\nExecStart=/usr/bin/etcd --data-dir=${flags}\n`,
    )
    put('units/many@.service', `[Service]\nExecStart=/usr/bin/etcd --data-dir=${folder}/%i\n`)
    mkdirSync(join(folder, 'units/multi-user.target.wants'))
    symlinkSync('../many@.service', join(folder, 'units/multi-user.target.wants/many@one.service'))
    member('one')
    // None of these is one, and our own is told elsewhere.
    put('units/backup.service', '[Service]\nExecStart=/usr/bin/tar -cf /x /var/lib/etcd\n')
    put('units/etcd.service', '[Service]\nExecStart=/usr/bin/etcd\n')
    const { unit, dormantEtcd } = await look()
    expect(unit('by-flags.service')).toMatchObject({ dataDir: flags, dataIn: [flags] })
    expect(unit('by-file.service')).toMatchObject({ configFile: yml, dataDir: file, dataIn: [file] })
    expect(unit('by-env.service')).toMatchObject({ dataDir: variable, dataIn: [variable] })
    expect(unit('wrapped.service')).toMatchObject({ dataDir: shell, dataIn: [shell] })
    expect(unit('dropped.service')).toMatchObject({ dataDir: flags })
    expect(unit('many@one.service')).toMatchObject({ dataDir: `${folder}/one`, dataIn: [`${folder}/one`] })
    expect(unit('backup.service')).toBeUndefined()
    expect(unit('etcd.service')).toBeUndefined()
    expect(JSON.stringify(dormantEtcd)).not.toContain('PASSWORD')
    expect(JSON.stringify(dormantEtcd)).not.toContain('/secret')
  })

  it('an instance once, with the drop-ins of its template and the file that a specifier names', async () => {
    const data = member('one')
    put('units/many@.service', '[Service]\nExecStart=/usr/bin/etcd\n')
    put('units/many@.service.d/10.conf', `[Service]\nEnvironmentFile=${folder}/%p-%i.*\n`)
    put('units/many@one.service.d/20.conf', '[Service]\nExecStart=\nExecStart=/opt/etcd --wal-dir=%S/%i\n')
    put('many-one.env', `ETCD_DATA_DIR = "${folder}/\\\none"\n`)
    const { unit, dormantEtcd } = await look()
    expect(unit('many@one.service')).toMatchObject({ dataDir: data, walDir: '/var/lib/one', dataIn: [data] })
    expect(dormantEtcd.filter(({ name }) => name.startsWith('many@'))).toHaveLength(1)
  })

  it("an administrator's unit, and not the package's that it hides and that an alias still links to", async () => {
    const packaged = put('lib/db.service', '[Service]\nExecStart=/usr/bin/etcd --name=packaged\n')
    symlinkSync(packaged, join(folder, 'units/db2.service'))
    put('units/db.service', '[Service]\nExecStart=/opt/etcd --name=ours\n')
    expect((await look()).dormantEtcd.filter(({ name }) => name.startsWith('db'))).toMatchObject([
      { unitText: expect.stringContaining('ours') as string },
    ])
  })

  it('a member in the default place below the folder of its unit, and no data where there is none', async () => {
    member('home/default.etcd')
    put('units/relative.service', `[Service]\nWorkingDirectory=${folder}/home\nExecStart=/usr/bin/etcd\n`)
    put('units/empty.service', `[Service]\nExecStart=/usr/bin/etcd --data-dir=${folder}/nothing\n`)
    const { unit } = await look()
    expect(unit('relative.service')?.dataIn).toEqual([`${folder}/home/default.etcd`])
    expect(unit('empty.service')?.dataIn).toEqual([])
  })

  it('the folder that a unit gives to a container, which is gone with its end', async () => {
    const data = member('given/data')
    put(
      'units/boxed.service',
      `[Service]\nExecStart=/usr/bin/docker run --rm -v ${folder}/given:/bitnami/etcd bitnami/etcd:3.5\n`,
    )
    expect((await look()).unit('boxed.service')?.dataIn).toEqual([data])
  })

  it('where the unit of a member that does not run has its data', async () => {
    const [data, log] = [member('old'), join(folder, 'gone')]
    put('units/etcd.service', `[Service]\nExecStart=/x/etcd --data-dir=${data} \\\n  --wal-dir=${log}\n`)
    expect((await look()).ownHolds).toEqual([data])
  })

  it.each([
    ['its program', 'etcd', 'another word', true],
    ['the word it was started with', 'renamed', '/opt/etcd', true],
    ['neither', 'renamed', '/opt/etcd-backup', false],
    ['a word that is not its first', 'renamed', 'backup', false],
  ])('a process by %s', async (_, program, word, expected) => {
    const path = join(folder, program)
    copyFileSync('/bin/sleep', path)
    chmodSync(path, 0o755)
    // A process that has no member's data open and does not listen counts only if root runs it.
    const db = openSync(join(member('held'), 'member/snap/db'), 'r')
    const child = spawn(path, ['60'], {
      argv0: word,
      stdio: ['ignore', 'ignore', 'ignore', db],
      env: { ETCD_DATA_DIR: '/srv/e', SECRET: 'no' },
      cwd: folder,
    })
    try {
      const { foreignEtcd } = await look()
      const found = foreignEtcd.find(({ pid }) => pid === child.pid)
      expect(found !== undefined).toBe(expected)
      if (expected) expect(found).toMatchObject({ variables: { ETCD_DATA_DIR: '/srv/e' }, folder })
      expect(JSON.stringify(foreignEtcd)).not.toContain('SECRET')
    } finally {
      child.kill('SIGKILL')
    }
  })

  it.skipIf(process.getuid?.() !== 0).each([
    ['does nothing', 'setInterval(() => {}, 1000); console.log()', false],
    ['listens', 'require("net").createServer().listen(0, "127.0.0.1", () => console.log())', true],
  ])(
    'a process of an ordinary user that is called etcd only where it is more: it %s',
    async (_, program, expected) => {
      const child = spawn(process.execPath, ['-e', program], {
        argv0: 'etcd',
        uid: SOMEBODY,
        cwd: '/',
        stdio: ['ignore', 'pipe', 'ignore'],
      })
      try {
        await once(child.stdout, 'data')
        const { foreignEtcd } = await look()
        expect(foreignEtcd.some(({ pid }) => pid === child.pid)).toBe(expected)
      } finally {
        child.kill('SIGKILL')
      }
    },
  )
})
