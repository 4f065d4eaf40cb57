import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { RECOMMENDED_VERSION } from '../../../src/etcd/releases/release.js'
import { makePlan, planRun } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { actsOf, findingsOf } from '../acts.js'
import { type Change, changed, cluster, down, running, statuses } from '../change/fixtures.js'
import { expectWording, finding } from '../findings.js'
import * as w from '../fixtures.js'

const asking = (version: string): Desired => ({ ...w.desired, release: { ...w.desired.release, version } })
const leftOut = asking('')
const planned = (observed: Observed, desired = leftOut) => planRun(desired, observed, { now: w.now })

/** The disk has this release, whichever release runs. */
const onDisk =
  (version: string): Change =>
  (host) => ({ binaries: { ...host.binaries, etcd: { sha256: `disk ${version}`, version } } })

/** Applies all these changes in order. */
const all =
  (...changes: readonly Change[]): Change =>
  (host) =>
    changes.reduce<HostObserved>((before, change) => ({ ...before, ...change(before) }), host)

const runs =
  (version: string): Change =>
  (host) => ({
    binaries: { ...host.binaries, etcd: { sha256: version, version } },
    process: { ...host.process!, exeSha256: version },
  })

describe('an omitted version on an existing cluster', () => {
  it.each<[string, Observed, string]>([
    [
      'keeps the recommended release',
      running(RECOMMENDED_VERSION, RECOMMENDED_VERSION, RECOMMENDED_VERSION),
      RECOMMENDED_VERSION,
    ],
    ['keeps an older minor version', running('3.5.30', '3.5.30', '3.5.30'), '3.5.30'],
    ['keeps the oldest supported minor version', running('3.4.23', '3.4.23', '3.4.23'), '3.4.23'],
    ['keeps a release that this action does not know', running('3.9.99', '3.9.99', '3.9.99'), '3.9.99'],
    [
      'uses the installed binary of a member that is down',
      changed({ 0: runs('3.5.30'), 1: all(runs('3.5.30'), down), 2: runs('3.5.30') }),
      '3.5.30',
    ],
    [
      'uses the running processes if no member answers',
      changed({ 0: runs('3.5.30'), 1: runs('3.5.30'), 2: runs('3.5.30') }, { cluster: undefined }),
      '3.5.30',
    ],
    [
      'uses the installed binaries if all members are down',
      changed(
        {
          0: all(runs('3.5.30'), down),
          1: all(runs('3.5.30'), down),
          2: all(runs('3.5.30'), down),
        },
        { cluster: undefined },
      ),
      '3.5.30',
    ],
  ])('%s', (_, given, version) => {
    const observed =
      given.cluster === undefined
        ? given
        : {
            ...given,
            cluster: {
              ...cluster,
              statuses: statuses(0, [version, version, version]).filter(
                ({ member }) => !isDown(given, member),
              ),
            },
          }
    const { plan, target: desired, logLines } = planned(observed)
    expect(desired.release).toMatchObject({ version, isRetained: true })
    expect(logLines).toEqual([`version is not set: keeping etcd ${version}, which every member runs`])
    const parts = actsOf(plan).flatMap((step) => (step.kind === 'roll' ? step.parts : []))
    expect(parts.filter((part) => part !== 'process')).toEqual([])
  })

  it('gives an empty plan if nothing else differs, like setting the running version', () => {
    const observed = running('3.5.30', '3.5.30', '3.5.30')
    expect(planned(observed).plan).toMatchObject({ kind: 'ready', stages: [] })
    expect(planned(observed, asking('3.5.30')).plan).toMatchObject({ kind: 'ready', stages: [] })
    // Treating the default version as a request would have planned an upgrade.
    expect(planKind(makePlan(asking('3.6.14'), running('3.5.33', '3.5.33', '3.5.33'), { now: w.now }))).toBe(
      'change',
    )
  })

  it('does not install a missing tool, although a given version does', () => {
    const without: Change = (host) => ({
      binaries: { etcd: host.binaries.etcd!, etcdctl: host.binaries.etcdctl! },
    })
    const observed = changed({ 0: without, 1: without, 2: without })
    expect(planned(observed).plan).toMatchObject({ kind: 'ready', stages: [] })
    expect(actsOf(planned(observed, asking('3.6.14')).plan)).toHaveLength(3)
  })

  it('accepts another build of the same version', () => {
    const rebuilt: Change = (host) => ({
      binaries: { ...host.binaries, etcd: { sha256: 'debian', version: '3.6.14' } },
      process: { ...host.process!, exeSha256: 'debian' },
    })
    expect(planKind(planned(changed({ 0: rebuilt, 1: rebuilt, 2: rebuilt })).plan)).toBe('none')
  })

  const ETCD = '/opt/kube/bin/etcd'
  const ambiguous = (index: number, ...facts: readonly string[]) =>
    finding('version-ambiguous', w.names[index]!, ...facts)
  const versions = (...list: readonly string[]) => ({ cluster: { ...cluster, statuses: statuses(0, list) } })
  const refusals: readonly [string, Observed, readonly unknown[]][] = [
    [
      'a member that is down and would start another version',
      changed(
        { 1: all(runs('3.5.33'), down) },
        { cluster: { ...cluster, statuses: statuses().slice(0, 1) } },
      ),
      [ambiguous(0, '3.6.14'), ambiguous(1, '3.5.33'), ambiguous(2, '3.6.14')],
    ],
    [
      'a binary that was replaced under a member that answers',
      changed({ 2: onDisk('3.7.1') }, versions('3.6.14', '3.6.14', '3.6.14')),
      [ambiguous(2, ETCD, '3.7.1')],
    ],
    [
      'a binary that was replaced under a member that does not answer',
      changed({ 2: onDisk('3.7.1') }, { cluster: { ...cluster, statuses: statuses().slice(0, 2) } }),
      [ambiguous(0, '3.6.14'), ambiguous(1, '3.6.14'), ambiguous(2, ETCD, '3.7.1')],
    ],
    [
      'a bin-dir that the cluster does not use',
      changed({
        0: (host) => ({
          binaries: {},
          process: { ...host.process!, argv: ['/usr/local/bin/etcd', ...host.process!.argv.slice(1)] },
          service: {
            ...host.service,
            unit: {
              ...host.service.unit!,
              text: host.service.unit!.text.replace('/opt/kube/bin/etcd', '/usr/local/bin/etcd'),
            },
          },
        }),
      }),
      [ambiguous(0, ETCD, '/usr/local/bin/etcd', 'bin-dir')],
    ],
    ['an empty bin-dir', changed({ 0: () => ({ binaries: {} }) }), [ambiguous(0, ETCD)]],
    ['a binary that does not run', changed({ 0: onDisk('') }), [ambiguous(0, ETCD)]],
    [
      'a missing etcdctl',
      changed({ 1: (host) => ({ binaries: { etcd: host.binaries.etcd! } }) }),
      [ambiguous(1, '/opt/kube/bin/etcdctl')],
    ],
  ]
  it.each(refusals)('refuses %s', (_, observed, expected) => {
    expect(findingsOf(planned(observed).plan)).toEqual(expected)
  })

  it('has the expected wording for each refusal', () =>
    expectWording(
      'release-meant',
      refusals.flatMap(([, observed]) => findingsOf(planned(observed).plan)),
    ))

  it('reports an unexpected cluster before mixed versions', () => {
    const health = { ...w.desired.health, expectClusterId: 'abc' }
    const { plan } = planned(running('3.6.14', '3.5.33', '3.5.33'), { ...leftOut, health })
    expect(findingsOf(plan)).toMatchObject([{ kind: 'unexpected-cluster' }])
  })
})

const isDown = ({ hosts }: Observed, name: string): boolean =>
  hosts.find(({ member }) => member === name)?.process === undefined
