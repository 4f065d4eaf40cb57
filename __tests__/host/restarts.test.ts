import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { dirname } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import {
  finishRestart,
  deleteRestartMarker,
  beginRestart,
  readBootFacts,
  requestReboot,
} from '../../src/host/restarts.js'
import { unwantedServicesFile } from '../../src/plan/restart/neighbours.js'
import { ENVIRONMENT } from '../../src/ssh/shell.js'
import { desiredOf } from '../etcd/desired.fixture.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'

/** The real programs that the scripts may use. Programs that report on packages and disks are stubs. */
const TOOLS =
  'sh dash bash env timeout cat cut date grep head id mkdir chmod mv readlink rm sed sleep sort stat sync tail tr'

describe.each(SHELLS)('restart and reboot scripts under $name', ({ argv }) => {
  let root: string
  const put = (path: string, text = '', mode = 0o644): void => {
    mkdirSync(dirname(root + path), { recursive: true, mode: 0o755 })
    writeFileSync(root + path, text, { mode })
  }
  const program = (name: string, script: string): void => put(`/bin/${name}`, `#!/bin/sh\n${script}\n`, 0o755)
  const site = () => ({
    ...localSession(argv, { PATH: `${root}/bin` }),
    layout: desiredOf().layout,
    metricsUrl: undefined,
    root,
  })
  const real = (name: string): string =>
    ENVIRONMENT.PATH.split(':')
      .map((dir) => `${dir}/${name}`)
      .find(existsSync)!
  beforeEach(() => {
    root = privateDirectory('restarts-')
    mkdirSync(`${root}/bin`)
    for (const name of TOOLS.split(' ')) symlinkSync(real(name), `${root}/bin/${name}`)
    program('systemctl', '')
  })
  afterEach(() => rmSync(root, { recursive: true }))

  it('detect whether the process has the configured database and WAL open', async () => {
    const files = ['used', 'stale'].flatMap((name) => [
      `/${name}/member/snap/db`,
      `/${name}/member/wal/0.wal`,
    ])
    for (const file of files) put(file)
    const open = files.slice(0, 2).map((file) => openSync(root + file, 'r'))
    onTestFinished(() => open.forEach((descriptor) => closeSync(descriptor)))
    program('systemctl', `case $* in *MainPID*) echo MainPID=${process.pid} ;; esac`)
    const holds = async (data: string, log = '') => {
      const layout = { ...site().layout, dataDir: root + data, walDir: log && root + log }
      return (await readBootFacts({ ...site(), layout }, 'restart', [])).holdsData
    }
    expect([await holds('/used'), await holds('/stale'), await holds('/used', '/stale/member')]).toEqual([
      true,
      undefined,
      undefined,
    ])
  })

  it.each(['yes', 'no'])(
    'reload systemd before a restart only if it is needed (NeedDaemonReload=%s)',
    async (needs) => {
      program(
        'systemctl',
        `case $* in *NeedDaemonReload*) echo NeedDaemonReload=${needs} ;; daemon-reload) : >${root}/read ;; esac`,
      )
      await beginRestart(site(), 'restart')
      expect(existsSync(`${root}/read`)).toBe(needs === 'yes')
    },
  )

  it('do not reboot a host that has rebooted since its turn began', async () => {
    program('systemd-cat', 'cat')
    program('systemctl', `[ "$1" != reboot ] || : >${root}/rebooted`)
    await requestReboot(site(), 'an earlier boot', { what: 'rebooting', run: '', actor: '' })
    expect(existsSync(`${root}/rebooted`)).toBe(false)
  })

  it('request a full reboot, because a soft reboot keeps the boot ID', async () => {
    program('systemd-cat', 'cat')
    program('systemctl', `[ "$1" != reboot ] || echo "$SYSTEMCTL_SKIP_AUTO_SOFT_REBOOT" >${root}/skips`)
    const bootId = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()
    await requestReboot(site(), bootId, { what: 'rebooting', run: '', actor: '' })
    expect(readFileSync(`${root}/skips`, 'utf8')).toBe('1\n')
  })

  describe('detect whether a reboot is needed', () => {
    const exits =
      (name: string, code: number, says = '') =>
      () =>
        program(name, `echo '${says}'; exit ${code}`)
    const file =
      (path: string, text = '') =>
      () =>
        put(path, text)
    const [debian, container] = [exits('dpkg', 0), exits('systemd-detect-virt', 0, 'lxc')]
    // No file can be given an older time of creation or change.
    const withTimes = (created: number, changed: number) => () => {
      rmSync(`${root}/bin/stat`)
      const times = `case $3 in %W) echo ${created}; exit ;; %Z) echo ${changed}; exit ;; esac`
      program('stat', `${times}; exec ${real('stat')} "$@"`)
    }
    const LATER = 2 ** 32
    const oldKernel = () => {
      mkdirSync(`${root}/boot`)
      symlinkSync(real('env'), `${root}/boot/vmlinuz-6.1.0-17`)
      withTimes(1, 1)()
    }

    it.each<[string, readonly (() => void)[], string, string]>([
      [
        'Ubuntu',
        [file('/run/reboot-required'), file('/run/reboot-required.pkgs', 'libc6\nlibc6\n')],
        'yes',
        '(libc6)',
      ],
      ['SUSE, by its file', [file('/run/reboot-needed')], 'yes', 'reboot-needed'],
      ['SUSE, by zypper', [exits('zypper', 102)], 'yes', 'zypper'],
      [
        'RHEL',
        [exits('needs-restarting', 1, 'Reboot is required to fully utilize these updates.')],
        'yes',
        'needs-restarting',
      ],
      ['RHEL, up to date', [exits('needs-restarting', 0)], 'no', 'needs-restarting'],
      ['dnf without its plugin', [exits('dnf', 1, 'No such command')], 'unknown', 'No such command'],
      ['Debian with a new kernel', [debian, file('/boot/vmlinuz-6.1.0-18')], 'yes', '6.1.0-18'],
      ['Debian, up to date', [debian, oldKernel], 'no', 'no new kernel'],
      ['a relabelled kernel', [debian, oldKernel, withTimes(1, LATER)], 'no', 'no new kernel'],
      ['a new kernel without a creation time', [debian, oldKernel, withTimes(0, LATER)], 'yes', '6.1.0-17'],
      ['Debian whose kernel is elsewhere', [debian], 'unknown', '/boot'],
      ["a container, which uses its host's kernel", [debian, container, file('/boot/vmlinuz-6')], 'no', ''],
      ['an unknown distribution', [oldKernel], 'unknown', 'none of'],
    ])('%s', async (_, setUp, answer, words) => {
      for (const step of setUp) step()
      const { need } = await readBootFacts(site(), 'reboot', [])
      expect(need).toEqual({ answer, reason: expect.stringContaining(words) as unknown })
    })
  })

  describe('check whether storage is available after a reboot', () => {
    interface Disk {
      readonly type?: string
      readonly fstab?: string
      readonly unit?: string
      readonly crypttab?: string
      readonly tokens?: string
      /** When systemd first saw the mount. It mounted file systems from 500 to 700. */
      readonly mountedAt?: number
      readonly isContainer?: boolean
    }
    /** The real findmnt reads a fake mount table in which /data is a separate disk. */
    const faultsOf = async ({
      type = 'ext4',
      fstab = '',
      unit = 'FragmentPath=',
      crypttab,
      tokens = '',
      mountedAt = 900,
      isContainer = false,
    }: Disk) => {
      put('/data/etcd/db')
      put('/mounts', `1 0 8:1 / / rw - ext4 /dev/a rw\n2 1 8:2 / ${root}/data rw - ${type} /dev/b rw\n`)
      put('/etc/fstab', fstab && `/dev/b ${root}/data ${type} ${fstab} 0 0\n`)
      program('findmnt', `[ "$2" = -s ] || set -- -F ${root}/mounts "$@"; exec ${real('findmnt')} "$@"`)
      program(
        'systemctl',
        `case $3,$5 in
          FragmentPath,SourcePath*) printf '%s\\n' ${unit} ;;
          Active*,local-fs-pre.target) echo ActiveEnterTimestampMonotonic=${isContainer ? 0 : 500} ;;
          Active*,local-fs.target) echo ActiveEnterTimestampMonotonic=700 ;;
          Active*) echo ActiveEnterTimestampMonotonic=${mountedAt} ;;
        esac`,
      )
      program('zfs', 'case $5 in canmount*) echo noauto ;; esac')
      program('cryptsetup', `echo ${tokens}`)
      if (crypttab !== undefined) {
        put('/etc/crypttab', crypttab)
        put('/etc/key')
        program(
          'lsblk',
          `[ "$8" != /dev/b ] || printf '%s\\n' 'lvm /dev/b' 'crypt /dev/mapper/vault' 'part /dev/c'`,
        )
      }
      const { fleeting } = await readBootFacts(site(), 'reboot', [`${root}/data/etcd`])
      return fleeting.map(({ kind }) => kind).join()
    }
    const listed = { fstab: 'defaults' }

    it.each<[string, Disk, string]>([
      ['a disk in fstab', listed, ''],
      ['a manually mounted disk', {}, 'unlisted'],
      ['a disk that the initramfs has mounted', { mountedAt: 400 }, ''],
      ['a disk that fstab listed only at the last boot', { mountedAt: 600 }, 'unlisted'],
      ["a volume that a container's manager has mounted", { mountedAt: 400, isContainer: true }, ''],
      ['a disk that was mounted manually in a container', { isContainer: true }, 'unlisted'],
      ['a ZFS dataset that nothing mounts', { type: 'zfs' }, 'unlisted'],
      [
        'a ZFS dataset with a mount unit',
        { type: 'zfs', unit: 'FragmentPath=/etc/systemd/system/data.mount UnitFileState=enabled' },
        '',
      ],
      ['a disk with noauto', { fstab: 'noatime,noauto' }, 'noauto'],
      ['a disk that is mounted on demand', { fstab: 'noauto,x-systemd.automount' }, ''],
      ['a tmpfs in fstab', { ...listed, type: 'tmpfs' }, 'memory'],
      [
        'an enabled mount unit',
        { unit: 'FragmentPath=/etc/systemd/system/data.mount UnitFileState=enabled' },
        '',
      ],
      [
        'a mount unit that no target wants',
        { unit: 'FragmentPath=/etc/systemd/system/data.mount WantedBy=' },
        'unlisted',
      ],
      [
        'a mount that was removed from fstab',
        { unit: 'FragmentPath=/run/x SourcePath=/etc/fstab RequiredBy=a.target' },
        'unlisted',
      ],
      [
        'an encrypted disk with a passphrase',
        { ...listed, crypttab: 'vault /dev/c none luks\n' },
        'passphrase',
      ],
      [
        'an encrypted disk that was unlocked manually',
        { ...listed, crypttab: '', tokens: 'clevis' },
        'passphrase',
      ],
      ['an encrypted disk with a key file', { ...listed, crypttab: 'vault /dev/c /etc/key\n' }, ''],
      [
        'an encrypted disk whose key file is missing',
        { ...listed, crypttab: 'vault /dev/c /etc/gone luks\n' },
        'passphrase',
      ],
      [
        'an encrypted disk that a TPM unlocks',
        { ...listed, crypttab: 'vault /dev/c - tpm2-device=auto\n' },
        '',
      ],
      [
        'an encrypted disk that clevis unlocks',
        { ...listed, crypttab: 'vault /dev/c none _netdev\n', tokens: '0: clevis' },
        '',
      ],
    ])('%s', async (_, disk, faults) => expect(await faultsOf(disk)).toBe(faults))

    it('a file below /run is reported as volatile, and a missing file as missing', async () => {
      put('/run/secrets/key.pem')
      const [key, gone] = [`${root}/run/secrets/key.pem`, `${root}/gone`]
      expect(await readBootFacts(site(), 'reboot', [key, gone])).toMatchObject({
        fleeting: [{ kind: 'memory', path: key, place: '/run' }],
        missing: [gone],
      })
    })
  })

  it('record the progress and age of a restart in a marker file', async () => {
    const note = async () => (await readBootFacts(site(), 'restart', [])).note
    const startedAt = (time: number) => program('systemctl', `[ "$1" != show ] || echo Started=${time}`)
    startedAt(1)
    expect(await beginRestart(site(), 'restart')).toBe(
      readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim(),
    )
    expect(await note()).toMatchObject({ hadEffect: false, isOpen: true })
    startedAt(2)
    expect(await note()).toMatchObject({ hadEffect: true, isOpen: true })
    expect(await finishRestart(site(), 'restart', 0)).toEqual([])
    const dayAgo = new Date(Date.now() - 86_400_000)
    utimesSync(`${root}/var/lib/etcd-deploy/etcd/restart`, dayAgo, dayAgo)
    expect(await note()).toEqual({
      hadEffect: true,
      isOpen: false,
      ageMs: expect.closeTo(86_400_000, -6) as unknown,
    })
    await deleteRestartMarker(site(), 'restart')
    expect(await note()).toBeUndefined()
  })

  it.each([
    ['is running', 'boot', 'ActiveState=active', undefined, false],
    ['has failed', 'boot', 'ActiveState=failed Result=exit-code', 'failed', true],
    ['was not started', 'boot', 'Result=success ExecMainStartTimestampMonotonic=0', 'inactive', true],
    ['needs a manual start', 'manual', 'Result=success ExecMainStartTimestampMonotonic=0', 'inactive', true],
    [
      'ran and exited successfully',
      'boot',
      'Result=success ExecMainStartTimestampMonotonic=5',
      'ended',
      false,
    ],
    ['has been disabled', 'boot', 'Result=exit-code UnitFileState=disabled', 'ended', false],
  ])(
    'service continuity: report the state of another service on the host that %s after the reboot',
    async (_, kind, facts, state, isOpen) => {
      put('/var/lib/etcd-deploy/etcd/reboot', `earlier\nopen\nshop.service\t${kind}\n`)
      program('systemctl', `printf '%s\\n' ${facts}`)
      expect(await finishRestart(site(), 'reboot', 0)).toEqual(state ? [{ unit: 'shop.service', state }] : [])
      const { note, stillDown = [] } = await readBootFacts(site(), 'reboot', [])
      expect(note).toMatchObject({ isOpen })
      expect(stillDown).toEqual(isOpen ? [{ unit: 'shop.service', state }] : [])
    },
  )

  it('actionable advice: stop waiting for a service that the user lists as unwanted, for this reboot only', async () => {
    const noteService = () => put('/var/lib/etcd-deploy/etcd/reboot', 'earlier\nopen\nshop.service\tmanual\n')
    const file = unwantedServicesFile('etcd')
    noteService()
    program('systemctl', 'echo Result=exit-code')
    expect(await finishRestart(site(), 'reboot', 0)).toEqual([{ unit: 'shop.service', state: 'failed' }])
    put(file, 'shop\n')
    expect((await readBootFacts(site(), 'reboot', [])).stillDown).toBeUndefined()
    expect(await finishRestart(site(), 'reboot', 0)).toEqual([{ unit: 'shop.service', state: 'ended' }])
    expect((await readBootFacts(site(), 'reboot', [])).note).toMatchObject({ isOpen: false })
    for (const end of [deleteRestartMarker, beginRestart]) {
      put(file)
      await end(site(), 'reboot')
      expect(existsSync(root + file)).toBe(false)
    }
  })

  it('do not blame the reboot for a service that stopped before it', async () => {
    const bootId = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8')
    put('/var/lib/etcd-deploy/etcd/reboot', `${bootId}open\nshop.service\tboot\n`)
    expect((await readBootFacts(site(), 'reboot', [])).stillDown).toBeUndefined()
  })
})
