import { describe, expect, it } from 'vitest'
import { Failure } from '../../src/failure.js'
import type { HealthVerdict } from '../../src/health/verdict.js'
import type { Site } from '../../src/host/site.js'
import { withFailureExplained } from '../../src/run/ending/why-it-failed.js'
import type { Run } from '../../src/run/run.js'
import * as w from '../plan/fixtures.js'
import { endpoint, verdict } from '../report/samples.js'

interface Host {
  readonly show: readonly string[]
  readonly journal?: string
  readonly log?: 'there' | 'gone'
}

const RUNS: Host = { show: ['LoadState=loaded', 'ActiveState=active', 'SubState=running'] }
const STOPPED: Host = {
  show: [
    'LoadState=loaded',
    'ActiveState=inactive',
    'SubState=dead',
    'Result=success',
    'InactiveEnterTimestamp=Thu 2026-11-26 06:02:30 UTC',
  ],
}
const ended = (status: string, said: string): Host => ({
  show: ['LoadState=loaded', 'ActiveState=activating', 'SubState=auto-restart', 'Result=exit-code'],
  journal: [
    `2026-11-26T06:00:00+0000 h etcd[7]: {"level":"fatal","msg":"discovery failed","error":"${said}"}`,
    `2026-11-26T06:00:00+0000 h systemd[1]: etcd.service: Main process exited, code=exited, status=${status}`,
  ].join('\n'),
})

/** Fakes a host's replies to the commands that explain a failure. */
const siteOf = (member: string, { show, journal = '', log = 'there' }: Host): Site =>
  ({
    member,
    layout: w.desired.layout,
    run: ({ label, args }: { label: string; args?: readonly string[] }) => {
      const stdout = label.startsWith('inspect ')
        ? show.join('\n')
        : label.includes('log of the member')
          ? log
          : label.includes('status')
            ? `status of ${member}`
            : args?.length === 2
              ? `journal of ${member}`
              : journal
      return Promise.resolve({ code: 0, stdout, stderr: '' })
    },
  }) as unknown as Site

/** Explains a failure on three hosts. Returns the error and the service details for the summary. */
const explain = async (hosts: readonly Host[], failure: Failure, seen?: HealthVerdict, place = {}) => {
  const progress: { service?: Run['progress']['service']; verdict?: HealthVerdict | undefined } = {
    verdict: seen,
  }
  const run = {
    ci: { info: () => {} },
    desired: w.desired,
    environment: place,
    progress,
    signal: new AbortController().signal,
    group: (_: string, work: () => Promise<unknown>) => work(),
  } as unknown as Run
  const sites = hosts.map((host, index) => siteOf(w.names[index]!, host))
  const error = await withFailureExplained(run, sites, () => Promise.reject(failure)).catch(
    (caught: unknown) => caught,
  )
  return { error: error as Failure, service: progress.service }
}

const verdictOf = (...sick: readonly number[]): HealthVerdict =>
  verdict({
    healthy: false,
    members: w.cluster.members,
    endpoints: w.members.map(({ name }, index) => ({
      ...endpoint(index + 1),
      name,
      healthy: !sick.includes(index),
    })),
  })
const unhealthy = (index: number): Failure =>
  new Failure({
    what: 'the cluster is not healthy',
    why: 'context deadline exceeded',
    member: w.names[index],
  })

describe('the explanation of a failed health check', () => {
  it("hides the credentials in a member's journal", async () => {
    const host = ended('1/FAILURE', 'cannot reach https://admin:hunter22@discovery.test')
    const { service } = await explain([host, RUNS, RUNS], unhealthy(0), verdictOf(0))
    expect(service?.lines.join()).toContain('discovery.test')
    expect(service?.lines.join()).not.toContain('hunter22')
  })

  it('reports when a member was stopped, and that a deploy starts it', async () => {
    const { error, service } = await explain([RUNS, STOPPED, RUNS], unhealthy(1), verdictOf(1))
    expect(error.message).toBe(
      'the cluster is not healthy: context deadline exceeded; etcd.service on etcd-10.0.0.2 is stopped (since Thu 2026-11-26 06:02:30 UTC); the deploy operation starts it (or systemctl start etcd on etcd-10.0.0.2).',
    )
    expect(service?.member).toBe('etcd-10.0.0.2')
    expect(service?.lines.join('\n')).toContain('journal of etcd-10.0.0.2')
  })

  it('shows the journal at a terminal only if the member was not stopped cleanly', async () => {
    const shownFor = async (host: Host) =>
      (await explain([RUNS, host, RUNS], unhealthy(1), verdictOf(1), { isAtTerminal: true })).service?.member
    expect(await shownFor(STOPPED)).toBeUndefined()
    expect(await shownFor(ended('1/FAILURE', 'no space left'))).toBe('etcd-10.0.0.2')
  })

  it('does not advise starting a host that is not a member', async () => {
    const { error } = await explain([RUNS, STOPPED, RUNS], unhealthy(1), {
      ...verdictOf(1),
      members: w.cluster.members.toSpliced(1, 1),
    })
    expect(error.facts.next).not.toContain('systemctl')
  })

  it('does not advise a deploy that would not start the member', async () => {
    // Without a quorum, the advice depends on the members' data, which the health check has inspected.
    const next = 'the deploy operation starts etcd-10.0.0.1 with the data that is there'
    const two = await explain([STOPPED, STOPPED, RUNS], unhealthy(0).withFacts({ next }), verdictOf(0, 1, 2))
    expect(two.error.facts.next).toBe(next)
    const alarmed = verdictOf(1)
    const [first, ...rest] = alarmed.endpoints
    const endpoints = [{ ...first!, alarms: ['NOSPACE'] }, ...rest]
    const alarm = await explain([RUNS, STOPPED, RUNS], unhealthy(1), { ...alarmed, endpoints })
    expect(alarm.error.message).not.toContain('the deploy operation starts it')
  })

  it('shows the member that is down, not the one that waits for it', async () => {
    const { error, service } = await explain(
      [RUNS, ended('1/FAILURE', 'bind: address already in use'), STOPPED],
      unhealthy(0),
      verdictOf(0, 1, 2),
    )
    expect(service?.member).toBe('etcd-10.0.0.2')
    expect(error.message).toContain(
      'etcd on etcd-10.0.0.2 exited with status 1 (bind: address already in use)',
    )
    expect(error.message).toContain('etcd.service on etcd-10.0.0.3 is stopped')
    expect(error.message).not.toContain('the deploy operation starts')
  })

  it('reports that systemd refuses to start a member whose WAL is missing', async () => {
    const refused = {
      show: [...STOPPED.show, 'AssertResult=no', 'AssertTimestampMonotonic=7'],
      log: 'gone' as const,
    }
    const { error } = await explain([RUNS, refused, RUNS], unhealthy(1), verdictOf(1))
    expect(error.message).toContain(
      'systemd refuses to start etcd.service on etcd-10.0.0.2 without /var/lib/etcd/member/wal',
    )
    expect(error.message).toContain('mount the disk and start the service there')
  })

  it('does not advise starting a stopped member whose disk is not mounted', async () => {
    const finding = { kind: 'stopped', severity: 'error', members: [], cause: '', next: '' } as const
    const seen = { ...verdictOf(1), findings: [{ ...finding, symptom: 'disk-not-mounted' as const }] }
    const { error } = await explain([RUNS, STOPPED, RUNS], unhealthy(1), seen)
    expect(error.facts.next).toBe(unhealthy(1).facts.next)
  })
})

describe('the explanation of a failed bootstrap', () => {
  const failure = new Failure({
    what: 'etcd did not start',
    where: 'etcd-10.0.0.2',
    member: w.names[1],
    next: 'see',
  })

  it.each([
    ['203/EXEC', '(203/EXEC: its binary is missing or may not be executed'],
    ['209/STDOUT', '(209/STDOUT: its standard output could not be opened'],
    ['216/GROUP', '(216/GROUP: its group could not be set'],
    ['217/USER', '(217/USER: its user could not be set'],
    ['226/NAMESPACE', '(226/NAMESPACE: its sandbox could not be set up'],
    ['250/OTHER', 'could not be started by systemd (250/OTHER)'],
  ])('describes the systemd exit status %s', async (status, words) => {
    const { error } = await explain([RUNS, ended(status, ''), RUNS], failure)
    expect(error.message).toContain(words)
    expect(error.facts.next).toBe('see')
  })

  it('reports why each member exited', async () => {
    const { error } = await explain(
      [RUNS, ended('1/FAILURE', 'no space'), ended('2/INVALIDARGUMENT', 'flag')],
      failure,
    )
    expect(error.message).toContain('etcd on etcd-10.0.0.2 exited with status 1 (no space)')
    expect(error.message).toContain('etcd on etcd-10.0.0.3 exited with status 2 (flag)')
  })

  it('leaves a failure unchanged if it concerns no member', async () => {
    const other = new Failure({ what: 'no archive' })
    expect((await explain([STOPPED, RUNS, RUNS], other)).error).toBe(other)
  })
})

describe('the failure for a member that crashed and runs again', () => {
  const crashed = new Failure({ what: 'stopped', member: w.names[1], kinds: ['crashed-since-change'] })

  it('shows the journal of the process that crashed', async () => {
    const { service } = await explain([RUNS, { ...RUNS, journal: 'panic: boom' }, RUNS], crashed)
    expect(service?.lines.slice(-2)).toEqual([
      `journalctl -u etcd on ${w.names[1]}, last lines of the process that crashed:`,
      '  | panic: boom',
    ])
  })

  it('shows the end of the journal if the host cannot identify that process', async () => {
    const { service } = await explain([RUNS, RUNS, RUNS], crashed)
    expect(service?.lines).toContain(`  | journal of ${w.names[1]}`)
  })
})
