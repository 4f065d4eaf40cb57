import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { FileLabel } from '../../../src/host/parse-facts.js'
import { differencesOf } from '../../../src/plan/differences/differences.js'
import { type MemberPhase, wantedUnit } from '../../../src/plan/differences/unit.js'
import type { Aspect, Difference } from '../../../src/plan/plan.js'
import * as w from '../fixtures.js'

const second = w.members[1]!
const running = w.runningHost(second)
const unit = (text: string): Partial<HostObserved> => ({
  service: { ...running.service, unit: { mode: '644', owner: 'root', text } },
})
const service = (change: Partial<HostObserved['service']>): Partial<HostObserved> => ({
  service: { ...running.service, ...change },
})
const differences = (
  change: Partial<HostObserved>,
  desired = w.desired,
  now = w.now,
  phase: MemberPhase = 'formed',
): readonly Difference[] =>
  differencesOf(desired, second, { ...running, ...change }, { phase, unit: wantedUnit(desired, second), now })

describe('a member that matches the inputs', () => {
  it('has no difference', () => {
    expect(differences({})).toEqual([])
  })
})

describe("a single deviation from the inputs on a member's host", () => {
  const wanted = wantedUnit(w.desired, second)
  const binaries = { ...running.binaries, etcd: { sha256: 'aa', version: '3.5.16' } }
  const without = (label: FileLabel): Partial<HostObserved> => w.files({ [label]: undefined })(running)
  const cases: readonly [name: string, change: Partial<HostObserved>, aspect: Aspect, detail: string][] = [
    ['another version', { binaries }, 'release', '/opt/kube/bin/etcd: 3.5.16 -> 3.6.14'],
    [
      'a binary that does not run',
      { binaries: { ...binaries, etcd: { sha256: 'aa', version: '' } } },
      'release',
      'does not run',
    ],
    [
      'another etcdctl version',
      { binaries: { ...running.binaries, etcdctl: { sha256: 'x', version: '3.5.16' } } },
      'tools',
      'etcdctl: 3.5.16 -> ',
    ],
    [
      'no etcdutl',
      { binaries: { etcd: running.binaries.etcd!, etcdctl: running.binaries.etcdctl! } },
      'tools',
      'there is no /opt/kube/bin/etcdutl',
    ],
    [
      'a process that runs an older binary',
      { process: { ...running.process!, exeSha256: 'ff' } },
      'process',
      'runs a different binary than the one at /opt/kube/bin/etcd',
    ],
    [
      'a process with an outdated command line',
      { process: { ...running.process!, argv: [...running.process!.argv, '--pre-vote=false'] } },
      'flags',
      '--pre-vote: false -> (none)',
    ],
    [
      'a changed flag in the unit',
      unit(wanted.replace('--snapshot-count=50000', '--snapshot-count=10000')),
      'unit',
      '--snapshot-count: 10000 -> 50000',
    ],
    [
      'a changed setting in the unit',
      unit(wanted.replace('Restart=always', 'Restart=no')),
      'unit',
      'Restart: no -> always',
    ],
    [
      'a line missing in the unit',
      unit(wanted.replace('RestartSec=15\n', '')),
      'unit',
      'RestartSec: (none) -> 15',
    ],
    [
      'an additional line in the unit',
      unit(wanted.replace('[Install]', 'Nice=5\n\n[Install]')),
      'unit',
      'Nice: 5 -> (none)',
    ],
    [
      'another binary in the unit',
      unit(wanted.replace('/opt/kube/bin/etcd', '/usr/bin/etcd')),
      'unit',
      'ExecStart: /usr/bin/etcd -> /opt/kube/bin/etcd',
    ],
    ['no unit', service({ unit: undefined }), 'unit', 'there is no /etc/systemd/system/etcd.service'],
    ['no CA', without('ca'), 'ca', 'there is no /etc/kubernetes/ssl/ca.pem'],
    [
      'another CA',
      w.files({ ca: w.publicFile(w.otherCa.certPem) })(running),
      'ca',
      'holds other CA certificates than ca-cert',
    ],
    ['no certificate', without('certificate'), 'certificate', 'there is no /etc/kubernetes/ssl/etcd.pem'],
    [
      'the certificate of another member',
      w.files({ certificate: w.runningHost(w.members[0]!).files.serverCertificate })(running),
      'certificate',
      'does not cover 10.0.0.2',
    ],
    [
      'a broken certificate',
      w.files({ certificate: w.publicFile('x') })(running),
      'certificate',
      'cannot be read',
    ],
    ['no key', without('key'), 'certificate', 'there is no /etc/kubernetes/ssl/etcd-key.pem'],
    [
      'a group-readable key',
      w.key({ mode: '640' })(running),
      'modes',
      'etcd-key.pem has mode 0640, expected 0600',
    ],
    [
      'a key with another owner',
      w.key({ owner: 'root' })(running),
      'modes',
      'etcd-key.pem belongs to root, expected etcd',
    ],
    [
      'a world-readable data directory',
      { dataDir: { ...running.dataDir, mode: '755' } },
      'directories',
      '/var/lib/etcd has mode 0755',
    ],
    [
      'a data directory with another owner',
      { dataDir: { ...running.dataDir, owner: 'root' } },
      'directories',
      '/var/lib/etcd belongs to root',
    ],
  ]
  it.each(cases)('is reported as a difference: %s', (_, change, aspect, detail) => {
    expect(differences(change)).toContainEqual({
      member: second.name,
      aspect,
      fixedBy: 'impossible',
      detail: expect.stringContaining(detail),
    })
  })

  it('is not reported for a CA bundle that differs only in order and comments', () => {
    const bundle = {
      ...w.desired,
      certificates: { ...w.desired.certificates, caPem: w.desired.certificates.caPem + w.otherCa.certPem },
    }
    const swapped = w.publicFile(`# CAs\n${w.otherCa.certPem}\n${w.desired.certificates.caPem}`)
    expect(
      differences(w.files({ ca: swapped })(running), bundle).filter(({ aspect }) => aspect === 'ca'),
    ).toEqual([])
  })

  it('is reported for an expired certificate', () => {
    expect(differences({}, w.desired, new Date('2100-01-01T00:00:00Z'))).toEqual([
      expect.objectContaining({ aspect: 'certificate', detail: expect.stringContaining('expired at') }),
    ])
  })
})

describe('a changed input', () => {
  const cases: readonly [name: string, desired: Desired, aspect: Aspect, detail: string][] = [
    [
      'another version',
      { ...w.desired, release: { ...w.desired.release, version: '3.7.1' } },
      'release',
      '3.6.14 -> 3.7.1',
    ],
    [
      'another data directory',
      { ...w.desired, layout: { ...w.desired.layout, dataDir: '/data' } },
      'unit',
      '--data-dir: /var/lib/etcd -> /data',
    ],
    [
      'hardening disabled',
      { ...w.desired, etcd: { ...w.desired.etcd, hardening: false } },
      'unit',
      'ProtectSystem: strict -> (none)',
    ],
    [
      'another certificate subject',
      { ...w.desired, certificates: { ...w.desired.certificates, subject: [['CN', 'x']] } },
      'certificate',
      'expected CN=x',
    ],
  ]
  it.each(cases)('is reported as a difference: %s', (_, desired, aspect, detail) => {
    expect(differences({}, desired)).toContainEqual({
      member: second.name,
      aspect,
      fixedBy: 'impossible',
      detail: expect.stringContaining(detail),
    })
  })
})

describe('the fix for a member that differs from the inputs', () => {
  const dead = {
    process: undefined,
    service: { ...running.service, activeState: 'failed', subState: 'failed' },
  }
  const open = { dataDir: { ...running.dataDir, mode: '755' } }
  const oldTool = { binaries: { ...running.binaries, etcdctl: { sha256: 'x', version: '3.5.16' } } }
  const oldEtcd = { binaries: { ...running.binaries, etcd: { sha256: 'aa', version: '3.5.16' } } }
  const oldFlag = unit(wantedUnit(w.desired, second).replace('--snapshot-count=50000', '--snapshot-count=1'))
  const unguarded = unit(wantedUnit(w.desired, second).replace(/^AssertPathExists=.*\n/m, ''))
  const cases: readonly [
    phase: MemberPhase,
    name: string,
    change: Partial<HostObserved>,
    removedBy: readonly string[],
  ][] = [
    ['starting', 'another etcd', oldEtcd, ['release start']],
    ['starting', 'another etcdctl', oldTool, ['tools start']],
    ['starting', 'a member that is down', dead, []],
    ['starting', 'a world-readable directory, which each start corrects', open, []],
    ['starting', 'a service that is not started at boot', service({ unitFileState: 'disabled' }), []],
    ['starting', 'lines that matter only at the next start', unguarded, []],
    [
      'starting',
      'lines for the next start of a stopped member',
      { ...unguarded, process: undefined },
      ['unit start'],
    ],
    ['formed', 'another etcdctl', oldTool, ['tools impossible']],
    ['formed', 'lines that matter only at the next start', unguarded, []],
    ['formed', 'a comment', unit(`# mine\n${wantedUnit(w.desired, second)}`), []],
    ['formed', 'a unit that systemd has not read', service({ needsReload: true }), []],
    ['formed', 'no user', { userExists: false }, ['user live-change']],
    ['starting', 'a unit that systemd has not read', service({ needsReload: true }), ['process start']],
    ['cluster', 'a unit that systemd has not read', service({ needsReload: true }), ['process restart']],
    ['cluster', 'another etcd', oldEtcd, ['release restart']],
    ['cluster', 'another etcdctl', oldTool, ['tools live-change']],
    ['cluster', 'a member that is down', dead, ['process restart']],
    ['cluster', 'a world-readable directory', open, ['directories live-change']],
    [
      'cluster',
      'a service that is not started at boot',
      service({ unitFileState: 'disabled' }),
      ['boot live-change'],
    ],
    ['cluster', 'a flag of the unit', oldFlag, ['unit restart']],
    ['cluster', 'lines that matter only at the next start', unguarded, ['unit live-change']],
    ['cluster', 'a comment', unit(`# mine\n${wantedUnit(w.desired, second)}`), ['unit live-change']],
    ['cluster', 'no user', { userExists: false }, []],
  ]
  it.each(cases)('is the expected one in the phase "%s", for %s', (phase, _, change, removedBy) => {
    const told = differences(change, w.desired, w.now, phase).map((of) => `${of.aspect} ${of.fixedBy}`)
    expect([...new Set(told)].sort()).toEqual([...removedBy].sort())
  })
})
