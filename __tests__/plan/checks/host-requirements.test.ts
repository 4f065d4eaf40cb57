import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { readShell } from '../../../script/generators/shell-json.js'
import type { Desired } from '../../../src/cluster/desired.js'
import type { HostCapabilities } from '../../../src/cluster/facts/capabilities.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { renderUnit } from '../../../src/etcd/unit/unit.js'
import { checkHost } from '../../../src/plan/checks/checks.js'
import { REQUIRED_BINARIES, SYSTEMD_NEEDS } from '../../../src/plan/checks/needs.js'
import type { HostTask } from '../../../src/plan/checks/space.js'
import { expectWording } from '../findings.js'
import * as w from '../fixtures.js'

const WORKS = [
  'bootstrap',
  'restart',
  'start',
  'install',
  'renew',
  'fix-files',
  'backup',
  'restore',
  'move-or-rewrite-data',
] as const
const CHANGES = WORKS.slice(0, -3)
const member = w.members[0]!
const BIN = w.desired.layout.binDir

interface Case {
  readonly offers: Partial<HostCapabilities>
  readonly host?: Partial<HostObserved>
  readonly desired?: Desired
}

const found = (work: HostTask, { offers, host: more, desired = w.desired }: Case) => {
  const base = (work === 'bootstrap' ? w.bareHost : w.runningHost)(member)
  const host = { ...base, capabilities: { lacks: [], closed: [], systemd: 252, ...offers }, ...more }
  return checkHost({ desired, observed: w.observedState([host]), host, tasks: new Set([work]) })
}

const withLayout = (layout: Partial<Desired['layout']>): Desired => ({
  ...w.desired,
  layout: { ...w.desired.layout, ...layout },
})
const adopted = withLayout({ adopted: { serviceGroup: 'etcd' } as never })
const withHardening = (hardening: boolean): Desired => ({
  ...w.desired,
  etcd: { ...w.desired.etcd, hardening },
})
const closed = (of: 'bin' | 'other', path: string) => ({ of, path, how: 'drwxr-x---, owner root' })
const fapolicyd = (allowed: string[], nearest = BIN) => ({ fapolicyd: { binDir: BIN, nearest, allowed } })
const stopped = { process: undefined }
const otherUnit = {
  service: { ...w.runningHost(member).service, unit: { mode: '644', owner: 'root', text: '[Service]\n' } },
}
const replacesVariable = {
  desired: { ...adopted, etcd: { ...adopted.etcd, args: [{ name: 'snapshot-count', value: '5' }] } },
  host: { environment: { given: [{ kind: 'unit', text: 'ETCD_SNAPSHOT_COUNT=9', hidden: false }] } },
} as const
const on34 = { ...w.desired, release: { ...w.desired.release, version: '3.4.45' } }

/** What a host lacks, the kind of the finding, and the work that it blocks. All other work continues. */
const CASES: readonly (readonly [string, Case, string, readonly HostTask[]])[] = [
  ['no tar', { offers: { lacks: ['tar'] } }, 'program-missing', ['install']],
  ['no awk', { offers: { lacks: ['awk'] } }, 'program-missing', CHANGES],
  ['no flock', { offers: { lacks: ['flock'] } }, 'program-missing', [...CHANGES, 'backup']],
  ['no setsid', { offers: { lacks: ['setsid'] } }, 'program-missing', ['restore']],
  [
    'no runuser or setpriv',
    { offers: { lacks: ['runuser', 'setpriv'] } },
    'program-missing',
    ['restore', 'move-or-rewrite-data'],
  ],
  [
    'no runuser or setpriv, with max-fsync',
    { offers: { lacks: ['runuser', 'setpriv'] }, desired: { ...w.desired, maxFsyncMs: 10 } },
    'program-missing',
    ['bootstrap', 'restore', 'move-or-rewrite-data'],
  ],
  [
    'no runuser or setpriv, with an inherited directory',
    {
      offers: { lacks: ['runuser', 'setpriv'] },
      desired: withLayout({ inheritsDirectories: true }),
      host: {
        exposedParents: [{ of: 'data', path: '/var/lib', how: 'drwxr-xr-x, owner etcd', isEtcds: false }],
      },
    },
    'program-missing',
    ['bootstrap', 'restart', 'fix-files', 'restore', 'move-or-rewrite-data'],
  ],
  ['only one of two alternative programs', { offers: { lacks: ['adduser', 'setpriv'] } }, '', []],
  ['no adduser or useradd', { offers: { lacks: ['adduser', 'useradd'] } }, 'program-missing', ['bootstrap']],
  [
    'no user management tools, with root as the service user',
    {
      offers: { lacks: ['adduser', 'useradd', 'setpriv', 'runuser'] },
      desired: withLayout({ serviceUser: 'root' }),
    },
    '',
    [],
  ],
  [
    'systemd 219',
    { offers: { systemd: 219 }, host: otherUnit, desired: withHardening(false) },
    'systemd-too-old',
    ['bootstrap', 'restart'],
  ],
  [
    'systemd 238',
    { offers: { systemd: 238 }, host: otherUnit, desired: withHardening(true) },
    'systemd-too-old',
    ['bootstrap', 'restart'],
  ],
  ['systemd 239', { offers: { systemd: 239 }, host: otherUnit, desired: withHardening(true) }, '', []],
  [
    'systemd 229 without hardening',
    { offers: { systemd: 229 }, host: otherUnit, desired: withHardening(false) },
    '',
    [],
  ],
  [
    "systemd 219 and a member with this action's unit",
    { offers: { systemd: 219 } },
    'systemd-too-old',
    ['bootstrap'],
  ],
  [
    'systemd 219 and an adopted unit',
    { offers: { systemd: 219 }, host: otherUnit, desired: adopted },
    '',
    [],
  ],
  [
    'systemd 234 and a flag that replaces an adopted variable',
    { offers: { systemd: 234 }, ...replacesVariable },
    'systemd-too-old',
    ['restart'],
  ],
  [
    'systemd 235 and a flag that replaces an adopted variable',
    { offers: { systemd: 235 }, ...replacesVariable },
    '',
    [],
  ],
  [
    'etcd 3.4 on arm64',
    { offers: {}, host: { machine: 'aarch64' }, desired: on34 },
    'release-not-for-machine',
    ['bootstrap'],
  ],
  ['etcd 3.5 on arm64', { offers: {}, host: { machine: 'aarch64' } }, '', []],
  [
    'an inaccessible parent of two directories',
    { offers: { closed: [closed('bin', '/opt'), closed('other', '/opt')] } },
    'folder-closed',
    ['bootstrap', 'restart', 'install'],
  ],
  [
    'inaccessible directories of an adopted member',
    { offers: { closed: [closed('bin', '/opt'), closed('other', '/srv')] }, desired: adopted },
    'folder-closed',
    ['install'],
  ],
  [
    'default_t',
    { offers: { selinuxType: 'default_t' }, host: stopped },
    'selinux-type',
    ['bootstrap', 'install'],
  ],
  ['default_t and a running member', { offers: { selinuxType: 'default_t' } }, 'selinux-type', ['bootstrap']],
  ['usr_t', { offers: { selinuxType: 'usr_t' }, host: stopped }, '', []],
  [
    'no matching fapolicyd rule',
    { offers: fapolicyd([`${BIN}2/`]), host: stopped },
    'fapolicyd-denies',
    ['install'],
  ],
  [
    'a fapolicyd rule for a parent directory',
    { offers: fapolicyd(['/opt/'], '/opt'), host: stopped },
    '',
    [],
  ],
  [
    'a fapolicyd rule for a missing directory',
    { offers: fapolicyd([`${BIN}/`], '/opt'), host: stopped },
    'fapolicyd-denies',
    ['restore'],
  ],
]

describe('the checks of host requirements', () => {
  it.each(CASES)('block exactly the affected work on a host with %s', (_, given, kind, stops) => {
    const kinds = WORKS.map((work) => [work, found(work, given).map((finding) => finding.kind)])
    expect(kinds).toEqual(WORKS.map((work) => [work, stops.includes(work) ? [kind] : []]))
  })

  it('apply fapolicyd to the restore of an adopted member only if it installs a release', () => {
    const capabilities = { lacks: [], closed: [], ...fapolicyd([`${BIN}/`], '/opt') }
    const host = { ...w.runningHost(member), capabilities }
    const kindsFor = (...tasks: HostTask[]) =>
      checkHost({ desired: adopted, observed: w.observedState([host]), host, tasks: new Set(tasks) }).map(
        ({ kind }) => kind,
      )
    expect([kindsFor('restore'), kindsFor('restore', 'install')]).toEqual([[], ['fapolicyd-denies']])
  })

  it('have the expected wording for each unmet requirement', () =>
    expectWording(
      'needs',
      CASES.flatMap(([, given, , stops]) => stops.flatMap((work) => found(work, given))),
    ))

  const programs = [...new Set(REQUIRED_BINARIES.flatMap((need) => need.binaries))].sort()

  it('list the same programs as the script that inspects hosts', () => {
    expect(readShell('facts/prerequisites.sh')).toContain(`for program in ${programs.join(' ')}; do`)
  })

  it('refer only to lines that the unit contains', () => {
    const lines = renderUnit(withHardening(true), member, { requiresWal: false } as never).split('\n')
    expect(lines).toEqual(expect.arrayContaining(Object.values(SYSTEMD_NEEDS).map(({ line }) => line)))
  })

  it('are all stated in docs/hosts.md', () => {
    const page = readFileSync('docs/hosts.md', 'utf8')
    const versions = Object.values(SYSTEMD_NEEDS).map(({ since }) => `systemd ${since}`)
    expect(
      [...programs.map((name) => `\`${name}\``), ...versions].filter((one) => !page.includes(one)),
    ).toEqual([])
  })
})
