import { describe, expect, test } from 'vitest'
import { type Desired } from '../../../src/cluster/desired.js'
import { planReleaseForStart } from '../../../src/plan/recovery/start-release.js'
import { desired, members } from '../fixtures.js'
import {
  RUNS,
  LINE,
  OURS,
  type Service,
  adoptedHost,
  giving,
  release,
  situation,
  three,
} from './service.fixture.js'

describe('the start of a stopped adopted member whose release cannot read its data', () => {
  const flag = (name: string, value: string) => ({ name, value })
  const QUOTA = flag('quota-backend-bytes', '8589934592')
  const dropInFor = (made: Service, args: Desired['etcd']['args']): string => {
    const stopped = adoptedHost(members[0]!, {
      ...made,
      installed: '3.4.37',
      isStopped: true,
      host: { process: undefined },
    })
    const host = { ...stopped, binaries: { etcd: { sha256: 'old', version: '3.4.37' } } }
    const [inputs, observed] = situation(three({}).with(0, host), {
      ...giving('metrics-urls'),
      ...release(RUNS),
      etcd: { ...desired.etcd, args, systemdSettings: ['Nice=-5'], metricsUrls: ['http://127.0.0.1:9379'] },
    })
    const planned = planReleaseForStart(
      inputs,
      { ...observed, cluster: undefined, clusterVersion: '3.5.0' },
      members[0]!,
    )
    expect(planned?.findings).toEqual([])
    const dropIn = planned!.work!.unit.text
    expect(dropIn).toContain(OURS)
    expect(dropIn).not.toMatch(/Nice|9379/)
    return dropIn
  }

  test('gets no new settings except the quota, if its drop-in is lost', () => {
    const dropIn = dropInFor({}, [flag('max-wals', '9'), QUOTA])
    expect(dropIn).not.toContain('max-wals')
    expect(dropIn).toContain(`--${QUOTA.name}=${QUOTA.value}`)
  })

  test('gets etcd-args if the release rejects its settings without them', () => {
    const line = `${LINE} --heartbeat-interval=400`
    expect(dropInFor({ line }, [flag('election-timeout', '2000')])).toContain('--election-timeout=2000')
  })
})
