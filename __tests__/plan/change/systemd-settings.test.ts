import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { EnvironmentRow } from '../../../src/cluster/facts/service.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { parseExecStart, parseUnit } from '../../../src/etcd/unit/parse-unit.js'
import { inheritFrom } from '../../../src/etcd/unit/read-unit.js'
import { renderMessage } from '../../../src/message.js'
import { logDirectoryCheck } from '../../../src/plan/checks/log-directories.js'
import { unitForExistingMember, wantedUnit } from '../../../src/plan/differences/unit.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { recordFacts } from '../../../src/plan/record.js'
import { membersIn } from '../../../src/plan/stage.js'
import { restoreInputsDigest } from '../../../src/plan/steps/digest.js'
import { fillUnsetInputs } from '../../../src/plan/unset-inputs/retained-inputs.js'
import { deploy, readWith, type Texts } from '../../inputs/setting.js'
import { findingsOf, readyOf, stagesOf } from '../acts.js'
import { digestFor } from '../digest.fixture.js'
import { finding } from '../findings.js'
import * as w from '../fixtures.js'
import { ALWAYS, planFor, RESTART } from '../restart/restart.fixture.js'
import { cluster } from './fixtures.js'

const MEMORY = 'Environment=GOMEMLIMIT=4GiB'
const SETTINGS = `${MEMORY}\nNice=-5`

const asking = (text: string, more: Texts = {}): Desired => {
  const { args, systemdSettings } = readWith({ ...deploy, 'systemd-settings': text, ...more }).desired.etcd
  return { ...w.desired, etcd: { ...w.desired.etcd, args, ...(systemdSettings && { systemdSettings }) } }
}

const unitOf = (desired: Desired, at = 0): string => wantedUnit(desired, w.members[at]!)

/** Returns a cluster whose members run with these units. */
const running = (
  unitAt: (at: number) => string,
  service: Partial<HostObserved['service']> = {},
): Observed => ({
  ...w.convergedState,
  hosts: w.convergedState.hosts.map((host, at) => ({
    ...host,
    service: { ...host.service, ...service, unit: w.publicFile(unitAt(at)) },
    process: { ...host.process!, argv: parseExecStart(unitAt(at))! },
  })),
})

const having = (...texts: readonly string[]): Observed =>
  running((at) => unitOf(asking(texts[at] ?? texts[0]!), at))

const withHosts = (observed: Observed, change: Partial<HostObserved>): Observed => ({
  ...observed,
  hosts: observed.hosts.map((host) => ({ ...host, ...change })),
})

const planOf = (observed: Observed, desired = asking('')) =>
  makePlan(fillUnsetInputs(desired, observed), observed, { now: w.now })

const restarted = (observed: Observed, desired?: Desired) =>
  membersIn(readyOf(planOf(observed, desired)).stages, 'roll').toSorted()

const warningsOf = (observed: Observed, desired?: Desired) =>
  (readyOf(planOf(observed, desired)).warnings ?? []).map(renderMessage)

const valuesOf = (unit: string, name: string) =>
  parseUnit(unit).flatMap(({ section, key, value }) => (section === 'Service' && key === name ? value : []))

describe('systemd-settings in our unit', () => {
  it('restarts every member, and shows the change', () => {
    expect(restarted(having(''), asking(SETTINGS))).toEqual(w.names)
    expect(JSON.stringify(stagesOf(planOf(having(''), asking(SETTINGS))))).toContain(
      'Environment: (none) -> GOMEMLIMIT=4GiB, Nice: (none) -> -5',
    )
  })

  it('replaces a default, and adds to the paths of the sandbox', () => {
    const unit = unitOf(asking('LimitNOFILE=100000\nReadWritePaths=/srv'))
    expect(valuesOf(unit, 'LimitNOFILE')).toEqual(['100000'])
    expect(valuesOf(unit, 'ReadWritePaths')).toEqual(['/var/lib/etcd', '/srv'])
  })

  it('has nothing to do or to say once the members have the settings', () => {
    const process = [{ kind: 'process' as const, text: 'GOMEMLIMIT=4GiB', hidden: false }]
    const plan = readyOf(
      planOf(withHosts(having(SETTINGS), { environment: { given: [], process } }), asking(SETTINGS)),
    )
    expect(plan.stages).toEqual([])
    expect(JSON.stringify([plan.notes, plan.warnings])).not.toContain('GOMEMLIMIT')
  })

  it('is part of the digest', () => {
    const digests = ['Nice=-5', 'Nice=-6', 'Environment=A=b', 'Environment=A=c'].map((text) =>
      digestFor(planOf(having(''), asking(text)), asking(text)),
    )
    expect(new Set(digests).size).toBe(4)
  })

  it('is retained with a warning if it is omitted', () => {
    expect(stagesOf(planOf(having(SETTINGS)))).toEqual([])
    expect(warningsOf(having(SETTINGS))).toEqual([
      `systemd-settings is not set, so the members keep ${MEMORY} and Nice=-5; list the settings that you want there, or set it to none to remove them`,
    ])
  })

  it('reaches a member whose host is blank', () => {
    const observed = having(SETTINGS)
    const hosts = observed.hosts.with(2, w.bareHost(w.members[2]!))
    expect(unitOf(fillUnsetInputs(asking(''), { ...observed, hosts }), 2)).toBe(unitOf(asking(SETTINGS), 2))
  })

  it('is removed by none', () => {
    expect(restarted(having(SETTINGS), asking('none'))).toEqual(w.names)
    expect(unitOf(fillUnsetInputs(asking('none'), having(SETTINGS)))).toBe(unitOf(w.desired))
  })

  it('corrects a member that differs from the majority, and is refused without one', () => {
    expect(restarted(having('Nice=1', SETTINGS, SETTINGS))).toEqual([w.names[0]])
    expect(findingsOf(planOf(having('Nice=1', 'Nice=2', '')))).toMatchObject([
      { kind: 'flags-ambiguous', next: expect.stringContaining('set systemd-settings to') },
    ])
  })

  it('does not retain a line that the input would refuse', () => {
    const edited = running((at) => unitOf(asking(SETTINGS), at).replace('Nice=-5', 'ExecStartPre=/bin/x'))
    expect(fillUnsetInputs(asking(''), edited).etcd.systemdSettings).toEqual([MEMORY])
  })

  it("is not mistaken for another tool's settings, which none could not remove", () =>
    expect(inheritFrom(`[Service]\nIOWeight=9\n${unitOf(asking(SETTINGS))}`, []).lines).toEqual([
      'IOWeight=9',
    ]))

  it('does not change the inputs of an interrupted restore by being retained', () =>
    expect(restoreInputsDigest(fillUnsetInputs(asking(''), having(SETTINGS)))).toBe(
      restoreInputsDigest(fillUnsetInputs(asking(''), having(''))),
    ))

  it('shows no other variable than those of Go', () => {
    const secret = 'Environment=GOGC=50 HEADERS=hunter22'
    const desired = fillUnsetInputs(asking(''), having(secret))
    const { units, ...plan } = readyOf(planOf(having('', secret, secret)))
    expect(JSON.stringify([plan, recordFacts(desired, having(secret), w.now)])).not.toContain('hunter22')
  })

  it('is refused on a systemd that would ignore a setting', () => {
    const old = withHosts(having(''), { capabilities: { lacks: [], closed: [], systemd: 239 } })
    expect(restarted(old, asking('MemoryMax=4G'))).toEqual(w.names)
    expect(findingsOf(planOf(old, asking('MemoryMin=1G')))).toContainEqual(
      finding('systemd-too-old', w.names[0]!, 'MemoryMin=', '240'),
    )
  })

  const file = '/etc/systemd/system/etcd.service.d/go.conf'
  const row = (kind: EnvironmentRow['kind'], text: string, more = {}) => ({
    kind,
    file,
    line: 2,
    text,
    hidden: false,
    ...more,
  })
  const ALL = `${SETTINGS}\nEnvironment=NOTE=a\nReadWritePaths=/srv`
  const planWith = (...settingSources: readonly EnvironmentRow[]) =>
    planOf(withHosts(having(''), { settingSources }), asking(ALL))

  it.each([
    ['GOMEMLIMIT', row('unit', 'GOMEMLIMIT=1GiB')],
    ['GOMEMLIMIT', row('file', 'GOMEMLIMIT=1GiB')],
    ['GOMEMLIMIT', row('unset', 'GOMEMLIMIT')],
    ['GOMEMLIMIT', row('reset', 'Environment')],
    ['NOTE', row('file', 'NOTE=', { hidden: true })],
    ['Nice', row('setting', 'Nice = 1')],
    ['ReadWritePaths', row('setting', 'ReadWritePaths=')],
  ])('is refused if another file overrides %s: %j', (name, source) =>
    expect(findingsOf(planWith(source))[0]).toMatchObject({
      kind: 'setting-overridden',
      problem: `${name} in systemd-settings has no effect, because ${file}, line 2 overrides it`,
      next: 'remove that line, or remove the setting from systemd-settings',
    }),
  )

  it.each([
    [
      'the same values',
      [row('unit', 'GOMEMLIMIT=4GiB'), row('setting', 'Nice=1'), row('setting', 'Nice=-5')],
    ],
    ['more paths', [row('setting', 'ReadWritePaths=/opt')]],
    ['an environment file that is reset', [row('file', 'GOMEMLIMIT=1GiB'), row('reset', 'EnvironmentFile')]],
    [
      'an edit that the deploy discards',
      [row('file', 'GOMEMLIMIT=1GiB', { by: '/etc/systemd/system/etcd.service' })],
    ],
  ])('accepts %s in other files', (_, rows) => expect(readyOf(planWith(...rows)).warnings ?? []).toEqual([]))

  const overridden = withHosts(having(SETTINGS), { environment: { given: [row('unit', 'GOMEMLIMIT=1GiB')] } })
  const WARNING = `${w.names[0]}: GOMEMLIMIT in systemd-settings has no effect, because ${file}, line 2 overrides it; remove it there`

  it('only warns if a retained value is overridden, so that other changes go ahead', () => {
    const change = asking('', { 'etcd-args': '--max-wals=9' })
    expect(restarted(overridden, change)).toEqual(w.names)
    expect(warningsOf(overridden, change)).toContain(WARNING)
    expect(planOf(overridden, asking(SETTINGS)).kind).toBe('blocked')
  })
})

describe('a log file in etcd-args', () => {
  const logging = (path: string) => asking('', { 'etcd-args': `--log-outputs=stderr,${path}` })
  const addedLines = (path: string) => {
    const before = unitOf(w.desired).split('\n')
    return unitOf(logging(path))
      .split('\n')
      .filter((line) => !before.includes(line) && !line.startsWith(' '))
  }
  const FILE = '/var/log/etcd/etcd.log'
  /** The unit of a release that left the directory to a drop-in. */
  const withoutLine = (at: number) => unitOf(logging(FILE), at).replace('LogsDirectory=etcd\n', '')

  it.each([
    [FILE, ['LogsDirectory=etcd']],
    ['/var/log/kubernetes/etcd.log', ['ReadWritePaths=/var/log/kubernetes']],
    ['/var/log/etcd/../x%h/etcd.log', ['ReadWritePaths="/var/log/x%%h"']],
    ['/etcd.log', ['ReadWritePaths=/etcd.log']],
    ['/var/lib/etcd/etcd.log', []],
    ['etcd.log', []],
    ['/dev/null', []],
  ])('at %s adds %j to the sandbox', (path, lines) => expect(addedLines(path)).toEqual(lines))

  describe('whose directory is missing', () => {
    const lacking = (directory: string) => withHosts(having(''), { missingLogDirectories: [directory] })
    const refusals = (directory: string) => w.names.map((name) => finding('file-missing', name, directory))

    it('is refused before a member is restarted', () => {
      expect(findingsOf(planOf(lacking('/srv/log'), logging('/srv/log/etcd.log')))).toEqual(
        refusals('/srv/log'),
      )
    })

    it('is refused without the sandbox, whose lines would have created the directory', () => {
      const desired = logging(FILE)
      const plan = planOf(lacking('/var/log/etcd'), {
        ...desired,
        etcd: { ...desired.etcd, hardening: false },
      })
      expect(findingsOf(plan)).toEqual(refusals('/var/log/etcd'))
    })

    it.each([
      ['/var/log/etcd', ''],
      ['/var/log/db', 'LogsDirectory=audit db'],
    ])('is accepted if systemd creates %s', (directory, settings) => {
      const desired = asking(settings, { 'etcd-args': `--log-outputs=stderr,${directory}/etcd.log` })
      expect(restarted(lacking(directory), desired)).toEqual(w.names)
    })

    it('is accepted if the deploy creates it for the WAL', () => {
      const desired = { ...logging('/srv/wal/etcd.log'), layout: { ...w.desired.layout, walDir: '/srv/wal' } }
      const observed = lacking('/srv/wal')
      const work = { desired, observed, host: observed.hosts[0]!, tasks: new Set(['bootstrap'] as const) }
      expect(logDirectoryCheck.find(work)).toEqual([])
      expect(logDirectoryCheck.find({ ...work, desired: logging('/srv/wal/etcd.log') })).toHaveLength(1)
    })

    const SRV = '/srv/log/etcd.log'
    const alreadyLogging = (file: string, service = {}) =>
      withHosts(
        { ...running((at) => unitOf(logging(file), at), service), cluster },
        { missingLogDirectories: [file.replace('/etcd.log', '')] },
      )

    it('is refused if the flag is retained', () => {
      expect(findingsOf(planOf(alreadyLogging(SRV), asking('Nice=1')))).toEqual(refusals('/srv/log'))
    })

    it.each([RESTART, ALWAYS])('is refused by $operation, which has no rollback', (desired) => {
      expect(findingsOf(planFor(desired, {}, alreadyLogging(SRV)))).toEqual(refusals('/srv/log'))
      expect(findingsOf(planFor(desired, {}, alreadyLogging(FILE)))).toEqual([])
    })

    it('is accepted if a drop-in may create it', () => {
      const dropIns = ['/etc/systemd/system/etcd.service.d/logs.conf']
      expect(findingsOf(planFor(RESTART, {}, alreadyLogging(SRV, { dropIns })))).toEqual([])
    })

    it.each([
      [true, 'run install -d -o etcd /srv/log there'],
      [false, 'run useradd --system --user-group etcd && install -d -o etcd /srv/log there'],
    ])('has advice that works if the existence of the user is %s', (userExists, advice) => {
      const observed = withHosts(lacking('/srv/log'), { userExists })
      const tasks = new Set(['bootstrap'] as const)
      const [found] = logDirectoryCheck.find({
        desired: logging(SRV),
        observed,
        host: observed.hosts[0]!,
        tasks,
      })
      expect(found?.next).toContain(advice)
    })

    it('blocks nothing if the members stop logging there', () => {
      expect(restarted(alreadyLogging(SRV), logging(FILE))).toEqual(w.names)
    })
  })

  it('is not hidden by the sandbox', () => {
    expect(unitOf(logging('/home/logs/etcd.log'))).not.toContain('ProtectHome')
    expect(unitOf(logging('/tmp/etcd.log'))).not.toContain('PrivateTmp')
  })

  it('changes no member that writes it, with or without the line', () => {
    expect(stagesOf(planOf(running(withoutLine), logging(FILE)))).toEqual([])
    expect(
      stagesOf(
        planOf(
          running((at) => unitOf(logging(FILE), at)),
          logging(FILE),
        ),
      ),
    ).toEqual([])
  })

  it('gets its line if the file moves, or if the member is down and has no drop-in', () => {
    const unitFor = (path: string, service: Partial<HostObserved['service']>) =>
      unitForExistingMember(logging(path), w.members[0]!, running(withoutLine, service).hosts[0]!, w.cluster)
    expect(unitFor('/srv/log/etcd.log', {})).toContain('ReadWritePaths=/srv/log\n')
    expect(unitFor(FILE, { activeState: 'failed' })).toContain('LogsDirectory=etcd\n')
    expect(unitFor(FILE, { activeState: 'failed', dropIns: ['/a.conf'] })).not.toContain('LogsDirectory')
  })
})
