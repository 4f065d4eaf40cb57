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
import { locationsOf } from '../../src/etcd/unit/found-start.js'
import { cgroupOwner, parseEtcds } from '../../src/host/parse-etcds.js'
import { sh } from '../../src/host/scripts.js'
import { ENVIRONMENT } from '../../src/ssh/shell.js'
import { localSession, SHELLS } from './local-session.js'
import { SOMEBODY } from './unprivileged-user.js'

describe('finding the unit or container of a process from its cgroup', () => {
  const units: readonly [name: string, cgroup: string, unit: string][] = [
    ['cgroup v2', '0::/system.slice/etcd.service\n', 'etcd.service'],
    [
      'cgroup v1',
      '4:memory:/x.scope\n1:name=systemd:/system.slice/my-etcd.service\n0::/\n',
      'my-etcd.service',
    ],
    ['a template instance', '0::/system.slice/system-etcd.slice/etcd@main.service\n', 'etcd@main.service'],
    ['a login session', '0::/user.slice/user-0.slice/session-3.scope\n', 'session-3.scope'],
    ['the root cgroup', '0::/\n', ''],
    ['empty input', '', ''],
  ]
  it.each(units)('parses the unit from %s', (_, cgroup, unit) =>
    expect(cgroupOwner(cgroup)).toEqual({ unit }),
  )

  const containers: readonly [name: string, cgroup: string, container: string][] = [
    [
      'the kubelet with systemd',
      '0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod1.slice/cri-containerd-abc.scope\n',
      'kubepods/cri-containerd-abc.scope',
    ],
    ['the kubelet without systemd', '1:name=systemd:/kubepods/burstable/pod1/abc\n', 'kubepods/abc'],
    ['docker with systemd', '0::/system.slice/docker-abc.scope\n', 'docker-abc.scope'],
    ['docker without systemd', '1:name=systemd:/docker/abc\n', 'docker/abc'],
    [
      'containerd',
      '0::/system.slice/containerd.service/../cri-containerd-abc.scope\n',
      'cri-containerd-abc.scope',
    ],
    ['CRI-O', '0::/kubepods.slice/kubepods-pod1.slice/crio-abc.scope\n', 'kubepods/crio-abc.scope'],
    ['podman', '0::/machine.slice/libpod-123.scope/container\n', 'libpod-123.scope'],
    ['lxc with its own etcd.service', '0::/lxc.payload.web/system.slice/etcd.service\n', 'lxc.payload.web'],
    [
      'nspawn with its own etcd.service',
      '0::/machine.slice/systemd-nspawn@web.service/payload/system.slice/etcd.service\n',
      'systemd-nspawn@web.service',
    ],
  ]
  it.each(containers)('detects a container of %s', (_, cgroup, container) =>
    expect(cgroupOwner(cgroup)).toEqual({ unit: '', container }),
  )

  it.each([
    ['/lxc/101/init.scope', '/lxc/101/system.slice/etcd.service', { unit: 'etcd.service' }],
    ['/lxc.payload.101', '/lxc.payload.101/system.slice/etcd.service', { unit: 'etcd.service' }],
    ['/lxc/101/init.scope', '/lxc/101/docker/abc', { unit: '', container: 'docker/abc' }],
    ['/init.scope', '/system.slice/etcd.service', { unit: 'etcd.service' }],
  ])('resolves the owner relative to PID 1 in %s, for etcd in %s', (root, cgroup, owner) => {
    expect(cgroupOwner(`1:name=systemd:${cgroup}\n`, `1:name=systemd:${root}\n`)).toEqual(owner)
  })

  it.each([
    ['cgroup v2, and a v1 hierarchy that systemd does not use', '/', { unit: 'containerd.service' }],
    [
      'cgroup v1 and v2, where an old container engine moves processes only in v1',
      '/init.scope',
      { unit: '', container: 'docker/abc' },
    ],
  ])('picks the right hierarchy on a host with %s', (_, initInV1, owner) => {
    const cgroup = '1:name=systemd:/docker/abc\n0::/system.slice/containerd.service\n'
    expect(cgroupOwner(cgroup, `1:name=systemd:${initInV1}\n0::/init.scope\n`)).toEqual(owner)
  })
})

const coded = (text: string): string => Buffer.from(text).toString('base64')
const parse = (...rows: readonly (readonly string[])[]) =>
  parseEtcds((key) => rows.filter((row) => row[0] === key).map((row) => row.slice(1)))
const SERVICE = coded('0::/system.slice/etcd-main.service\n')

describe('parsing the other etcd instances on a host', () => {
  const argv = coded('etcd\0--data-dir\0/x\0')

  it('parses a process with its environment, config file and working directory', () => {
    const { otherRunningEtcds } = parse(
      ['first', coded('0::/init.scope\n')],
      ['foreign', '9', SERVICE, argv],
      ['start', '9', coded('ETCD_NAME=a\nETCD_DATA_DIR=/v\n'), '/srv'],
      ['config', '9', '/etc/e.yml', coded('data-dir: "/srv/x" # here\n')],
    )
    expect(otherRunningEtcds).toEqual([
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
    ["its unit's main process", '9', undefined],
    ["not its unit's main process", '8', true],
  ])(
    "treats etcd as started manually only if it is not its unit's main process: %s",
    (_, mainPid, byHand) => {
      const show = [
        'Id=etcd-main.service',
        'ActiveState=active',
        `MainPID=${mainPid}`,
        'UnitFileState=enabled',
      ]
      const { otherRunningEtcds } = parse(
        ['foreign', '9', SERVICE, argv],
        ...show.map((line) => ['unit-show', line]),
      )
      expect(otherRunningEtcds[0]?.byHand).toBe(byHand)
    },
  )

  it('omits units whose process is already listed, and reports the state of the others', () => {
    const { otherStoppedEtcds } = parse(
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
    expect(otherStoppedEtcds).toMatchObject([
      { kind: 'unit', name: 'etcd-old.service', state: 'failed', enabled: true, dataIn: ['/srv/old'] },
      { kind: 'manifest', argv: ['etcd', '--data-dir=/m'] },
    ])
  })

  it.each(['gateway', 'grpc-proxy'])('ignores a running etcd %s and its unit', (subcommand) => {
    const unit = coded('[Service]\nEnvironmentFile=/etc/default/proxy\nExecStart=/usr/bin/etcd $ARGS\n')
    expect(
      parse(
        ['foreign', '9', SERVICE, coded(`/usr/bin/etcd\0${subcommand}\0start\0`)],
        ['dormant', 'etcd-main.service', '/etc/systemd/system/etcd-main.service', unit],
      ),
    ).toMatchObject({ otherRunningEtcds: [], otherStoppedEtcds: [] })
  })

  it('ignores an etcd --version process, which another run may have started', () => {
    expect(
      parse(['foreign', '9', SERVICE, coded('/opt/kube/bin/etcd\0--version\0')]).otherRunningEtcds,
    ).toEqual([])
  })
})

describe.each(SHELLS)('the search for other etcd instances under $name', ({ argv }) => {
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
  const observe = async () => {
    // The script allows five seconds for searching all processes, which may be too short on a busy machine.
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
    const units = found.otherStoppedEtcds.flatMap((fact) => {
      const places = locationsOf(fact)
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

  it('finds units configured by flags, config files, environment files, drop-ins, templates and shells', async () => {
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
    // The first unit does not run etcd, and our own unit is reported separately.
    put('units/backup.service', '[Service]\nExecStart=/usr/bin/tar -cf /x /var/lib/etcd\n')
    put('units/etcd.service', '[Service]\nExecStart=/usr/bin/etcd\n')
    const { unit, otherStoppedEtcds } = await observe()
    expect(unit('by-flags.service')).toMatchObject({ dataDir: flags, dataIn: [flags] })
    expect(unit('by-file.service')).toMatchObject({ configFile: yml, dataDir: file, dataIn: [file] })
    expect(unit('by-env.service')).toMatchObject({ dataDir: variable, dataIn: [variable] })
    expect(unit('wrapped.service')).toMatchObject({ dataDir: shell, dataIn: [shell] })
    expect(unit('dropped.service')).toMatchObject({ dataDir: flags })
    expect(unit('many@one.service')).toMatchObject({ dataDir: `${folder}/one`, dataIn: [`${folder}/one`] })
    expect(unit('backup.service')).toBeUndefined()
    expect(unit('etcd.service')).toBeUndefined()
    expect(JSON.stringify(otherStoppedEtcds)).not.toContain('PASSWORD')
    expect(JSON.stringify(otherStoppedEtcds)).not.toContain('/secret')
  })

  it("finds a template instance once, with the template's drop-ins and with specifiers expanded", async () => {
    const data = member('one')
    put('units/many@.service', '[Service]\nExecStart=/usr/bin/etcd\n')
    put('units/many@.service.d/10.conf', `[Service]\nEnvironmentFile=${folder}/%p-%i.*\n`)
    put('units/many@one.service.d/20.conf', '[Service]\nExecStart=\nExecStart=/opt/etcd --wal-dir=%S/%i\n')
    put('many-one.env', `ETCD_DATA_DIR = "${folder}/\\\none"\n`)
    const { unit, otherStoppedEtcds } = await observe()
    expect(unit('many@one.service')).toMatchObject({ dataDir: data, walDir: '/var/lib/one', dataIn: [data] })
    expect(otherStoppedEtcds.filter(({ name }) => name.startsWith('many@'))).toHaveLength(1)
  })

  it("finds an administrator's unit instead of the packaged unit that it overrides, despite an alias", async () => {
    const packaged = put('lib/db.service', '[Service]\nExecStart=/usr/bin/etcd --name=packaged\n')
    symlinkSync(packaged, join(folder, 'units/db2.service'))
    put('units/db.service', '[Service]\nExecStart=/opt/etcd --name=ours\n')
    expect((await observe()).otherStoppedEtcds.filter(({ name }) => name.startsWith('db'))).toMatchObject([
      { unitText: expect.stringContaining('ours') as string },
    ])
  })

  it('finds data in the default location below the working directory, and none in a missing directory', async () => {
    member('home/default.etcd')
    put('units/relative.service', `[Service]\nWorkingDirectory=${folder}/home\nExecStart=/usr/bin/etcd\n`)
    put('units/empty.service', `[Service]\nExecStart=/usr/bin/etcd --data-dir=${folder}/nothing\n`)
    const { unit } = await observe()
    expect(unit('relative.service')?.dataIn).toEqual([`${folder}/home/default.etcd`])
    expect(unit('empty.service')?.dataIn).toEqual([])
  })

  it('finds data in a directory that a unit mounts into a temporary container', async () => {
    const data = member('given/data')
    put(
      'units/boxed.service',
      `[Service]\nExecStart=/usr/bin/docker run --rm -v ${folder}/given:/bitnami/etcd bitnami/etcd:3.5\n`,
    )
    expect((await observe()).unit('boxed.service')?.dataIn).toEqual([data])
  })

  it('finds the data directory in the unit of a stopped member', async () => {
    const [data, log] = [member('old'), join(folder, 'gone')]
    put('units/etcd.service', `[Service]\nExecStart=/x/etcd --data-dir=${data} \\\n  --wal-dir=${log}\n`)
    expect((await observe()).ownHolds).toEqual([data])
  })

  it.each([
    ['its binary is named etcd', 'etcd', 'another word', true],
    ['its argv[0] is etcd', 'renamed', '/opt/etcd', true],
    ['its argv[0] only starts with etcd', 'renamed', '/opt/etcd-backup', false],
    ['neither its binary nor its argv[0] is etcd', 'renamed', 'backup', false],
  ])('decides whether a process is etcd if %s', async (_, program, word, expected) => {
    const path = join(folder, program)
    copyFileSync('/bin/sleep', path)
    chmodSync(path, 0o755)
    // A process that neither listens nor has member data open counts only if it runs as root.
    const db = openSync(join(member('held'), 'member/snap/db'), 'r')
    const child = spawn(path, ['60'], {
      argv0: word,
      stdio: ['ignore', 'ignore', 'ignore', db],
      env: { ETCD_DATA_DIR: '/srv/e', SECRET: 'no' },
      cwd: folder,
    })
    try {
      const { otherRunningEtcds } = await observe()
      const found = otherRunningEtcds.find(({ pid }) => pid === child.pid)
      expect(found !== undefined).toBe(expected)
      if (expected) expect(found).toMatchObject({ variables: { ETCD_DATA_DIR: '/srv/e' }, folder })
      expect(JSON.stringify(otherRunningEtcds)).not.toContain('SECRET')
    } finally {
      child.kill('SIGKILL')
    }
  })

  it.skipIf(process.getuid?.() !== 0).each([
    ['does nothing', 'setInterval(() => {}, 1000); console.log()', false],
    ['listens', 'require("net").createServer().listen(0, "127.0.0.1", () => console.log())', true],
  ])(
    'counts a non-root process named etcd only if it acts like a server: it %s',
    async (_, program, expected) => {
      const child = spawn(process.execPath, ['-e', program], {
        argv0: 'etcd',
        uid: SOMEBODY,
        cwd: '/',
        stdio: ['ignore', 'pipe', 'ignore'],
      })
      try {
        await once(child.stdout, 'data')
        const { otherRunningEtcds } = await observe()
        expect(otherRunningEtcds.some(({ pid }) => pid === child.pid)).toBe(expected)
      } finally {
        child.kill('SIGKILL')
      }
    },
  )
})
