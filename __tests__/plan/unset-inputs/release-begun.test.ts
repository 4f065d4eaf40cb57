import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { RECOMMENDED_VERSION } from '../../../src/etcd/releases/release.js'
import { planRun } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { bootstrapMarker } from '../../../src/plan/state/bootstrap-marker.js'
import { findingsOf } from '../acts.js'
import { expectWording, finding } from '../findings.js'
import * as w from '../fixtures.js'

const asking = (version: string): Desired => ({ ...w.desired, release: { ...w.desired.release, version } })
const planned = (observed: Observed, desired = asking('')) => planRun(desired, observed, { now: w.now })
const markedWith = (version: string) => bootstrapMarker(asking(version))
const onDisk = (version: string) =>
  w.but(w.bareHost, { binaries: { etcd: { sha256: `disk ${version}`, version } } })

describe('a bootstrap without version', () => {
  const waiting = (version: string, diskVersion = version) =>
    w.but(w.waitingHost, {
      bootstrapMarker: markedWith(version),
      binaries: { etcd: { sha256: 'aa', version: diskVersion }, etcdctl: { sha256: 'bb', version: '' } },
    })
  const marked = (version: string) => w.but(w.bareHost, { bootstrapMarker: markedWith(version) })
  const begun = (version: string) =>
    `version is not set: using etcd ${version}, which this bootstrap was started with`
  const recommended = `version is not set: using etcd ${RECOMMENDED_VERSION}, the default for a new cluster`

  it.each<[string, Observed, string, string]>([
    ['uses the recommended release on blank hosts', w.freshState, RECOMMENDED_VERSION, recommended],
    [
      'uses the recommended release even if bin-dir has an older one',
      w.observedState(w.hostsOf(onDisk('3.4.23'), onDisk('3.4.23'), onDisk('3.4.23'))),
      RECOMMENDED_VERSION,
      recommended,
    ],
    [
      'uses the version in the marker file if nothing else exists yet',
      w.observedState(w.hostsOf(marked('3.5.33'), w.bareHost, w.bareHost)),
      '3.5.33',
      begun('3.5.33'),
    ],
    [
      'uses the version in the marker file if the default has been raised since',
      w.observedState(w.hostsOf(waiting('3.6.15'), marked('3.6.15'), marked('3.6.15'))),
      '3.6.15',
      begun('3.6.15'),
    ],
    [
      'uses the version in the marker file if members are waiting',
      w.observedState(w.hostsOf(waiting('3.5.33'), marked('3.5.33'), marked('3.5.33'))),
      '3.5.33',
      begun('3.5.33'),
    ],
    [
      'uses the version in the marker file if some hosts still have an older release',
      w.observedState(w.hostsOf(waiting('3.5.33'), waiting('3.5.33', '3.4.23'), waiting('3.5.33', '3.4.23'))),
      '3.5.33',
      begun('3.5.33'),
    ],
    [
      'uses the running version if an older release of the action recorded none',
      w.observedState(w.hostsOf(waiting('', '3.5.30'), waiting('', '3.5.30'), marked(''))),
      '3.5.30',
      begun('3.5.30'),
    ],
    [
      'uses the recommended release if no version was recorded and no member runs',
      w.observedState(w.hostsOf(marked(''), marked(''), marked(''))),
      RECOMMENDED_VERSION,
      recommended,
    ],
  ])('%s', (_, observed, version, line) => {
    const { plan, target: desired, logLines } = planned(observed)
    expect(planKind(plan)).toBe('bootstrap')
    expect(plan.summary).toContain(`3 members with etcd ${version}`)
    expect(desired.release.version).toBe(version)
    expect(desired.release.isRetained).toBeUndefined()
    expect(logLines).toEqual([line])
  })

  it("is refused if the hosts' bootstrap marker files have different versions", async () => {
    const { plan } = planned(
      w.observedState(w.hostsOf(waiting('3.5.33'), waiting('3.5.30'), marked('3.5.30'))),
    )
    expect(planKind(plan)).toBe('blocked')
    expect(findingsOf(plan)).toEqual(
      ['3.5.33', '3.5.30', '3.5.30'].map((version, at) =>
        finding('bootstrap-versions-differ', w.names[at]!, version),
      ),
    )
    await expectWording('release-begun', findingsOf(plan))
  })

  it.each(['3.5.33', '3.6.14', '3.9.99'])('is not assumed if version is set to %s', (version) => {
    const { target: desired, logLines } = planned(w.freshState, asking(version))
    expect(desired.release).toEqual({ ...w.desired.release, version })
    expect(logLines).toEqual([])
  })
})
