/** The checks and the cleanup that a deploy makes around its stages. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import * as stages from '../../src/apply/apply-stages.js'
import { commonNameOf } from '../../src/etcd/common-name.js'
import type { Desired } from '../../src/cluster/desired.js'
import { Failure } from '../../src/failure.js'
import * as connections from '../../src/host/connections.js'
import * as network from '../../src/host/network.js'
import * as history from '../../src/host/start-history.js'
import * as metrics from '../../src/observe/metrics-client.js'
import * as planner from '../../src/plan/make-plan.js'
import * as clientTls from '../../src/run/certificates/client-tls.js'
import { planOrFinishDeploy } from '../../src/run/deploy/deploy.js'
import * as settings from '../../src/run/deploy/verify-settings.js'
import { requireRequestedTls } from '../../src/run/deploy/verify-tls.js'
import * as abort from '../../src/time/abort.js'
import { IDS, withAlarms } from '../cluster/answers.fixture.js'
import { siteOf } from '../host/site.js'
import { ca, deploy, readWith } from '../inputs/setting.js'
import { changed, cluster as serving, running, withArgs } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { blockedPlan } from '../report/samples.js'
import { homeWith } from '../terminal/home.js'
import { DIVERGED, fakeCluster } from './operation.fixture.js'

const NEW_FLAG = { etcd: withArgs('heartbeat-interval', '150').etcd }
const CORRUPT = { memberId: IDS[1]!, alarm: 'CORRUPT' }

describe('before its first change, a deploy', () => {
  it.each(['plan', 'do'] as const)('fails without the key that must sign (mode %s)', async (mode) => {
    const cluster = fakeCluster(w.freshState)
    await expect(cluster.perform({ mode }, { missingKey: 'ca-key is empty' })).rejects.toThrow(
      'ca-key is empty',
    )
    expect(cluster.applied).toEqual([])
  })

  it('fails without the CA of a cluster with TLS', async () => {
    const cluster = fakeCluster(changed({}))
    await expect(cluster.perform(NEW_FLAG, { missingCa: 'ca-cert is empty' })).rejects.toThrow(
      'ca-cert is empty',
    )
    expect(cluster.applied).toEqual([])
  })

  it('has all certificates signed, so that a failing ca-sign-command changes nothing', async () => {
    const cluster = fakeCluster(w.freshState)
    const { issuer, commands } = readWith({ ...deploy, 'ca-key': '', 'ca-sign-command': 'false' })
    await expect(cluster.perform({}, { issuer: issuer!, commands })).rejects.toThrow(
      /ca-sign-command.*nothing was changed/s,
    )
    expect(cluster.applied).toEqual([])
  })

  it('reads the history of upgraded members, and does not continue an upgrade that crashed one', async () => {
    const cluster = fakeCluster(running('3.6.14', '3.5.33', '3.5.33'))
    cluster.crashes = 2
    await expect(cluster.perform()).rejects.toThrow('crash')
    expect(cluster.applied).toEqual([])
  })

  it('does not continue an upgrade if it cannot read that history', async () => {
    const cluster = fakeCluster(running('3.6.14', '3.5.33', '3.5.33'))
    vi.spyOn(history, 'readMemberHistory').mockRejectedValue(new Failure({ what: 'no journal' }))
    await expect(cluster.perform()).rejects.toThrow('no journal')
    expect(cluster.applied).toEqual([])
  })

  it('removes the files of a killed run, even if it has nothing else to do', async () => {
    const cluster = fakeCluster(changed({ 1: () => ({ hasLeftoverFiles: true }) }))
    const remove = vi.spyOn(stages, 'removeAbandonedFiles')
    await cluster.perform()
    expect(remove).toHaveBeenCalledOnce()
  })
})

it('a plan fails if an alarm would outlast the deploy', async () => {
  const alarms = [{ memberId: serving.members[1]!.id, alarm: 'NOSPACE' }]
  const cluster = fakeCluster(changed({}, { cluster: { ...serving, alarms } }))
  await expect(cluster.perform({ mode: 'plan' })).rejects.toThrow('would not be after a deploy')
})

it('a plan fails if a release cannot be obtained', async () => {
  const cluster = fakeCluster(w.freshState)
  cluster.obtainRelease.mockRejectedValue(new Failure({ what: 'it failed checksum verification' }))
  await expect(cluster.perform({ mode: 'plan' })).rejects.toThrow('it failed checksum verification')
})

describe('a deploy in several steps', () => {
  it('resolves an unconfirmed change first, and then plans again', async () => {
    const cluster = fakeCluster(changed({ 0: () => ({ unconfirmed: true }) }))
    cluster.onApply = () => (cluster.observed = changed({}))
    await cluster.perform(NEW_FLAG)
    expect(cluster.applied.map(({ kinds }) => kinds)).toEqual([
      ['revert-leftovers'],
      expect.arrayContaining(['roll']),
    ])
  })

  it("waits for the host to roll an earlier run's change back, if that blocks the plan", async () => {
    const cluster = fakeCluster(changed({ 0: () => ({ unconfirmed: true }) }))
    vi.spyOn(planner, 'planRun').mockReturnValueOnce({ plan: blockedPlan } as never)
    vi.spyOn(abort, 'pause').mockImplementation(() => Promise.resolve(void (cluster.observed = changed({}))))
    expect(await cluster.perform()).toMatchObject({ changed: false, verdict: { healthy: true } })
  })

  it('gives up if a step has no effect', async () => {
    const cluster = fakeCluster(changed({ 0: () => ({ unconfirmed: true }) }))
    cluster.onApply = () => expect(cluster.applied.length).toBeLessThan(4)
    await expect(cluster.perform()).rejects.toThrow('the same changes are still needed')
  })

  it('stops before a later step that has more work than was approved', async () => {
    const cluster = fakeCluster(running('3.4.23', '3.4.23', '3.4.23'))
    const { planDigest = '' } = await cluster.perform({ mode: 'plan' })
    cluster.onApply = () => {
      const after = running('3.5.33', '3.5.33', '3.5.33')
      const hosts = after.hosts.map((host) => ({
        ...host,
        service: { ...host.service, unitFileState: 'disabled' },
      }))
      cluster.observed = { ...after, hosts }
    }
    await expect(cluster.perform({ expectPlan: planDigest })).rejects.toThrow('not in the plan approved')
    expect(cluster.applied).toHaveLength(1)
  })
})

describe('the planning run before a question at the terminal', () => {
  it.each([
    ['finishes a deploy that has nothing to do', changed({}), true],
    ['leaves a change to the approved run', w.freshState, false],
    [
      'leaves the files of a killed run to a run with locks',
      changed({ 1: () => ({ hasLeftoverFiles: true }) }),
      false,
    ],
  ])('%s', async (_, observed, isFinished) => {
    const cluster = fakeCluster(observed)
    expect(await planOrFinishDeploy(cluster.start({ mode: 'plan' }), cluster.start)).toBe(isFinished)
    expect(cluster.applied).toEqual([])
  })

  it('does not finish a deploy whose first step is empty, but not the last', async () => {
    const cluster = fakeCluster(changed({}))
    const planned = planner.planRun(w.desired, cluster.observed, { now: w.now })
    const target = { ...planned.target, isFinal: false }
    vi.spyOn(planner, 'planRun').mockReturnValueOnce({ ...planned, target })
    expect(await planOrFinishDeploy(cluster.start({ mode: 'plan' }), cluster.start)).toBe(false)
  })
})

describe('at its end, a deploy', () => {
  it('checks the health even if it had nothing to do', async () => {
    const cluster = fakeCluster(changed({}))
    cluster.answers = withAlarms(CORRUPT)
    await expect(cluster.perform()).rejects.toThrow('the cluster is not healthy')
  })

  it('compares the data again after a change', async () => {
    const cluster = fakeCluster(changed({}, { cluster: { ...serving, dataCompared: { matching: w.names } } }))
    cluster.compareData.mockResolvedValue(DIVERGED)
    await expect(cluster.perform(NEW_FLAG)).rejects.toThrow('each with its own copy')
  })

  it('fails if a restarted member cannot reach another one', async () => {
    const cluster = fakeCluster(changed({}))
    vi.spyOn(metrics, 'readMemberMetrics').mockResolvedValue({
      peers: IDS.slice(0, 2),
      clusterVersion: '3.6',
    })
    await expect(cluster.perform(NEW_FLAG)).rejects.toThrow('not every member can reach every other one')
  })

  it('fails if a setting is not in effect', async () => {
    const cluster = fakeCluster(changed({}))
    const mismatches = [{ kind: 'quota-not-in-force', problem: 'it reports another quota' }] as const
    vi.spyOn(settings, 'checkSettingsInEffect').mockResolvedValue([
      { member: w.names[0]!, mismatches, unchecked: [], warnings: [] },
    ])
    await expect(cluster.perform(NEW_FLAG)).rejects.toThrow('a setting is not in effect')
  })

  it('fails if a member answers plain HTTP despite tls: only', async () => {
    const cluster = fakeCluster(changed({}))
    vi.spyOn(connections, 'probePlainHttp').mockResolvedValue(['closed', 'answers'])
    await expect(cluster.perform({ tls: 'only' })).rejects.toThrow(/tls: only is not in effect.*port 2380/)
  })

  it('fails if a member with a plain URL does not serve TLS as well', async () => {
    const members = w.members.map((one) => ({ ...one, clientUrl: one.clientUrl.replace('https', 'http') }))
    const run = fakeCluster(changed({})).start({ members, tls: 'both' })
    const refuse = () => Promise.resolve({ code: 1, stdout: '', stderr: 'Error: connection refused' })
    const sites = w.names.map((member) => siteOf({ member, run: refuse }))
    await expect(requireRequestedTls(run, sites, changed({}))).rejects.toThrow('it does not answer at https')
  })
})

describe.each(['deploy', 'health'] as const)('the client certificates of %s', (operation) => {
  const issue = (name: string, memberCa = w.testCa.certPem) => {
    const cluster = fakeCluster(changed({}))
    vi.spyOn(clientTls, 'readMemberCas').mockResolvedValue([w.testCa.certPem, memberCa])
    const { home } = homeWith({})
    const certificates: Desired['certificates'] = {
      ...w.desired.certificates,
      clients: [{ name, folder: home }],
    }
    return { cluster, home, done: () => cluster.perform({ operation, certificates }) }
  }

  it('are written with a masked key', async () => {
    const { cluster, home, done } = issue('app')
    await done()
    expect(cluster.secrets).toContain(readFileSync(join(home, 'client.key'), 'utf8'))
  })

  it('are not written if a member would reject them', async () => {
    const { home, done } = issue('app', ca.certPem)
    await expect(done()).rejects.toThrow('members would reject the client certificate')
    expect(readdirSync(home)).toEqual([])
  })

  it('are not written if they could impersonate a member', async () => {
    const pem = w.runningHost(w.members[0]!).files.serverCertificate!.text
    const { home, done } = issue(commonNameOf(pem))
    const argv = `etcd\0--peer-cert-allowed-cn=${commonNameOf(pem)}\0`
    const stdout = `certificate\t${btoa(pem)}\nprocess\t${btoa(argv)}\n`
    const facts = await network.readRunningFacts(
      siteOf({ run: () => Promise.resolve({ code: 0, stdout, stderr: '' }) }),
    )
    vi.spyOn(network, 'readRunningFacts').mockResolvedValue(facts)
    await expect(done()).rejects.toThrow('would impersonate a member')
    expect(readdirSync(home)).toEqual([])
  })
})
