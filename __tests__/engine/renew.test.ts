import { describe, expect, it } from 'vitest'
import type { RolloutPolicy, RolloutTask, ClusterDriver } from '../../src/engine/driver.js'
import { type VerifyCertificate, RENEW_RULES, createRenewalEngine } from '../../src/engine/renew.js'
import { wordingFor } from '../../src/engine/rollout-failure.js'
import { Failure } from '../../src/failure.js'
import { OpenFailure } from '../../src/ssh/host-session.js'
import { mentioning } from '../plan/findings.js'
import { CLUSTER_ID } from '../simulation/observe.js'
import { defaultAdvice, failureOf, missingLink, POLICY, setUp } from './rolling.fixture.js'

type Members = Readonly<Record<string, Partial<RolloutTask['members'][number]>>>

/**
 * A healthy cluster led by etcd-1, with a task to renew all certificates. `asked` records each verification.
 */
const renewing = (members: Members = {}, clusterId = CLUSTER_ID) => {
  const { cluster, run, calls } = setUp(['good', 'good', 'good'])
  const asked: string[] = []
  const task: RolloutTask = {
    members: cluster.hosts.map(({ name }) => ({
      name,
      isVoter: true,
      version: '',
      needsChange: true,
      ...members[name],
    })),
    kind: 'renew',
    clusterId,
    minorUpgrade: false,
  }
  const taken: VerifyCertificate = (member, { peers, serves }) => {
    asked.push(`${member} by ${peers.join(' ') || 'nobody'}${serves ? '' : ', peers alone'}`)
    return Promise.resolve()
  }
  const go = ({
    prove = taken,
    driver = {},
    policy = {},
    signal = run.signal,
  }: {
    readonly prove?: VerifyCertificate
    readonly driver?: Partial<ClusterDriver>
    readonly policy?: Partial<RolloutPolicy>
    readonly signal?: AbortSignal
  } = {}) =>
    createRenewalEngine(prove)(
      task,
      { ...POLICY, ...policy },
      { ...run.driver, ...driver },
      signal,
      RENEW_RULES,
    )
  return { cluster, run, calls, asked, go }
}

const exchange = (member: string) => [`arm ${member}`, `swap ${member}`, `disarm ${member}`]
const refusing =
  (...names: readonly string[]): VerifyCertificate =>
  (member) =>
    names.includes(member)
      ? Promise.reject(new Failure({ what: 'refused', why: 'bad certificate' }))
      : Promise.resolve()

describe('a certificate renewal', () => {
  it('handles followers first and the leader last, without a restart or a leadership transfer', async () => {
    const { go, calls, asked, cluster } = renewing()
    const processes = cluster.hosts.map(({ process }) => process?.pid)
    expect(await go()).toEqual({ rolled: ['etcd-2', 'etcd-3', 'etcd-1'], reverted: undefined, untouched: [] })
    expect(calls()).toEqual(['etcd-2', 'etcd-3', 'etcd-1'].flatMap(exchange))
    expect(asked).toEqual(['etcd-2 by etcd-1 etcd-3', 'etcd-3 by etcd-1 etcd-2', 'etcd-1 by etcd-2 etcd-3'])
    expect(cluster.hosts.map(({ process }) => process?.pid)).toEqual(processes)
  })

  it('keeps the new certificates through a soak that is longer than all other timeouts', async () => {
    const { go } = renewing()
    expect((await go({ policy: { soakMs: POLICY.timeoutMs + 120_000 } })).rolled).toHaveLength(3)
  })

  it('does not report a refused connection as a rejected certificate', async () => {
    const prove = () => Promise.reject(new Error('Connection refused'))
    expect((await failureOf(renewing().go({ prove }))).facts.what).toContain('could not be checked')
  })

  it('does not report a connection timeout as a rejected certificate', async () => {
    const prove = () => Promise.reject(new Error('failed', { cause: new OpenFailure('timeout', 'late') }))
    expect((await failureOf(renewing().go({ prove }))).facts.what).toContain('could not be checked')
  })

  it('stops at the first rejected certificate, rolls it back, and touches no further member', async () => {
    const { go, calls, cluster } = renewing()
    const failure = await failureOf(go({ prove: refusing('etcd-3') }))
    expect(failure.facts).toMatchObject({
      where: 'etcd-3',
      why: 'refused: bad certificate',
      state: mentioning('3.5.16', wordingFor({ kind: 'renew' }).finished, 'etcd-2', 'etcd-1'),
      next: defaultAdvice(),
    })
    expect(failure.facts.what).toMatchInlineSnapshot(`"its new certificate is rejected"`)
    expect(failure.result).toEqual({ rolled: ['etcd-2'], reverted: 'etcd-3', untouched: ['etcd-1'] })
    expect(calls().filter((call) => call.includes('restart'))).toEqual([])
    expect(cluster.hosts.map(({ files }) => files.id)).toEqual(['old', 'new', 'old'])
  })

  it('retries the verification after a connection reset', async () => {
    const { go } = renewing()
    let tries = 0
    const prove: VerifyCertificate = () =>
      ++tries === 1 ? Promise.reject(new Error('read ECONNRESET')) : Promise.resolve()
    expect((await go({ prove })).rolled).toHaveLength(3)
  })

  it('does not touch a member while another one is unhealthy', async () => {
    const { go, calls, cluster } = renewing({ 'etcd-3': { needsChange: false } })
    cluster.takeDown(cluster.hosts[2]!, 'other', true)
    const failure = await failureOf(go())
    expect(failure.facts).toMatchObject({ where: 'etcd-3', what: wordingFor({ kind: 'renew' }).blocked })
    expect(failure.facts.what).toMatchInlineSnapshot(
      `"no certificate may be replaced while another member is unhealthy"`,
    )
    expect(calls()).toEqual([])
  })

  it('rolls back a certificate if the member does not stay healthy with it', async () => {
    const { go, run, cluster } = renewing()
    const swap = async (member: string): Promise<void> => {
      await run.driver.swapFiles(member)
      cluster.takeDown(cluster.hosts[1]!, 'other', true)
    }
    const failure = await failureOf(go({ driver: { swapFiles: swap } }))
    expect(failure.facts.where).toBe('etcd-2')
    expect(failure.facts.what).toMatchInlineSnapshot(`"etcd-2 did not stay healthy with its new certificate"`)
    expect(cluster.hosts.map(({ files }) => files.id)).toEqual(['old', 'old', 'old'])
  })

  it.each(['the proof', 'the swap', 'its host'] as const)(
    'does not roll back a member that has restarted while another member is down, if %s fails',
    async (step) => {
      const { go, run, calls, cluster } = renewing()
      const swap = async (member: string): Promise<void> => {
        await run.driver.swapFiles(member)
        cluster.restart(cluster.hosts[1]!, 'other')
        cluster.advance(2_000)
        cluster.takeDown(cluster.hosts[2]!, 'other', true)
        if (step === 'its host') cluster.hosts[1]!.cutUntil = cluster.now + 10_200
        if (step === 'the swap') throw new Error('the connection was lost')
      }
      const failure = await failureOf(go({ driver: { swapFiles: swap }, prove: run.prove }))
      expect(failure.facts).toMatchObject({ where: 'etcd-2', member: 'etcd-3' })
      expect(calls()).not.toContain('revert etcd-2')
      expect(cluster.hosts[1]).toMatchObject({ stops: 0, timerAt: undefined })
    },
  )

  it('reports that the host rolled back the certificate before it could be confirmed', async () => {
    const { go } = renewing()
    const failure = await failureOf(go({ driver: { confirmChange: () => Promise.resolve('reverted') } }))
    expect(failure.facts.where).toBe('etcd-2')
    expect(failure.facts.what).toMatchInlineSnapshot(
      `"its host rolled back its certificate before the new one could be confirmed"`,
    )
  })

  it('rolls back the unverified certificate after a cancel, and starts no further member', async () => {
    const controller = new AbortController()
    const { go, run, cluster } = renewing()
    const arm = async (member: string, seconds: number): Promise<number> => {
      const pid = await run.driver.startRollbackTimer(member, seconds)
      controller.abort()
      return pid
    }
    const failure = await failureOf(go({ driver: { startRollbackTimer: arm }, signal: controller.signal }))
    expect(failure.cancelled).toBe(true)
    expect(cluster.hosts.map(({ files }) => files.id)).toEqual(['old', 'old', 'old'])
  })

  it('is not blocked by alarms or full databases', async () => {
    const { go, run } = renewing()
    const observe = async () => {
      const view = await run.driver.observe()
      const members = view.members.map((member) =>
        member.status ? { ...member, status: { ...member.status, dbSize: 99, dbSizeQuota: 100 } } : member,
      )
      return { ...view, members, alarms: [{ memberId: view.members[0]!.status!.memberId, alarm: 'NOSPACE' }] }
    }
    expect((await go({ driver: { observe } })).rolled).toHaveLength(3)
  })
})

describe('a certificate renewal for members that their peers reject', () => {
  const CUT = {
    'etcd-1': { isCertRejected: true },
    'etcd-2': { isCertRejected: true },
    'etcd-3': { isCertRejected: true },
  }

  /** Returns an `observe` in which no member serves until `enough` members have a new certificate. */
  const deafUntil =
    (enough: number, { run, cluster }: ReturnType<typeof renewing>) =>
    async () => {
      const view = await run.driver.observe()
      if (cluster.hosts.filter(({ files }) => files.id === 'new').length >= enough) return view
      const members = view.members.map((member) => ({
        ...member,
        status: undefined,
        ready: false,
        reason: 'remote error: tls: bad certificate',
        activeState: 'activating',
        subState: 'start',
      }))
      return { members, memberList: undefined, alarms: undefined, clusterVersion: undefined }
    }

  it('does not wait for a quorum that the renewal itself restores', async () => {
    const driver = renewing(CUT, '')
    const began = driver.cluster.now
    const result = await driver.go({ driver: { observe: deafUntil(2, driver) } })
    expect(result.rolled).toEqual(['etcd-1', 'etcd-2', 'etcd-3'])
    expect(driver.asked).toEqual([
      'etcd-1 by nobody, peers alone',
      'etcd-2 by etcd-1, peers alone',
      'etcd-3 by etcd-1 etcd-2, peers alone',
    ])
    expect(driver.calls().filter((call) => call.startsWith('restart'))).toEqual([])
    expect(driver.cluster.now - began).toBeLessThan(POLICY.timeoutMs)
  })

  it('succeeds and logs the reason if the quorum does not return', async () => {
    const driver = renewing(CUT, '')
    expect((await driver.go({ driver: { observe: deafUntil(4, driver) } })).rolled).toHaveLength(3)
    expect(driver.run.said.at(-1)).toMatch(/^the new certificates are served, but etcd-1: /)
  })

  it('starts a member whose process had exited', async () => {
    const driver = renewing({
      'etcd-3': { isCertRejected: true },
      'etcd-1': { needsChange: false },
      'etcd-2': { needsChange: false },
    })
    const host = driver.cluster.hosts[2]!
    driver.cluster.takeDown(host, 'other', true)
    host.activeState = 'failed'
    expect((await driver.go()).rolled).toEqual(['etcd-3'])
    expect(driver.calls()).toContain('restart etcd-3')
    expect(driver.cluster.isHealthy(host)).toBe(true)
  })

  it('keeps the new certificate of a member that was down, even if a peer link then turns out to be missing', async () => {
    const driver = renewing({ 'etcd-1': { needsChange: false }, 'etcd-2': { needsChange: false } })
    const host = driver.cluster.hosts[2]!
    driver.cluster.takeDown(host, 'other', true)
    const observe = async () => {
      const view = await driver.run.driver.observe()
      const members = view.members.map((member) =>
        member.name === 'etcd-1'
          ? {
              ...member,
              connectedPeerIds: (member.connectedPeerIds ?? []).filter((id) => id !== host.memberId),
            }
          : member,
      )
      return { ...view, members }
    }
    const failure = await failureOf(driver.go({ driver: { observe } }))
    expect(failure.facts).toMatchObject({ where: 'etcd-1', why: missingLink('etcd-3') })
    expect(failure.facts.what).toMatchInlineSnapshot(
      `"the new certificates are served, but the cluster is not healthy"`,
    )
    expect(failure.result.rolled).toEqual(['etcd-3'])
    expect(host.files.id).toBe('new')
  })

  it('renews the rejected members before the healthy ones', async () => {
    const driver = renewing({ 'etcd-3': { isCertRejected: true } })
    expect((await driver.go()).rolled).toEqual(['etcd-3', 'etcd-2', 'etcd-1'])
  })
})
