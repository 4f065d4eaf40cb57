import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import type { Observed } from '../../src/cluster/observed.js'
import { planRun } from '../../src/plan/make-plan.js'
import { shownPlan } from '../../src/plan/plan.js'
import { fromRecordedObservation, recordFacts } from '../../src/plan/record.js'
import { planDigest } from '../../src/plan/steps/digest.js'
import { replayFile } from '../../src/replay.js'
import { renderReportJson, REPORT_SCHEMA } from '../../src/report/json.js'
import { parseRecorded } from '../../src/report/recorded.js'
import { replay } from '../../src/report/replay.js'
import { IS_LONG_RUN } from '../long.js'
import { anyObserved } from '../plan/any-observed.js'
import { changed, running, unit } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { outcome } from './samples.js'

const reportOf = (observed: Observed, desired: Desired = w.desired): string => {
  const made = planRun(desired, observed, { now: w.now })
  return renderReportJson(
    outcome({
      plan: shownPlan(made.plan),
      planDigest: planDigest(made.plan, made.target, { runDesired: desired, hosts: observed.hosts }),
      recorded: recordFacts(desired, observed, w.now),
    }),
  )
}

const SAME = 'The plan is the same as in the report.'

describe('replaying a JSON report', () => {
  it('reproduces the plan in a report, for any observed state', async () => {
    await fc.assert(
      fc.property(anyObserved, (observed) => {
        const { same, lines } = replay(reportOf(observed))
        expect(lines.slice(-2).join('\n')).toContain(SAME)
        expect(same).toBe(true)
      }),
      { numRuns: IS_LONG_RUN ? 300 : 100 },
    )
  })

  it.each([
    ['UTF-8 with a byte order mark', (report: string) => Buffer.from(`\ufeff${report}`)],
    [
      "UTF-16, as PowerShell's > writes it",
      (report: string) => Buffer.from(`\ufeff${report}\r\n`, 'utf16le'),
    ],
  ])('reads a report that was saved in %s', (_, saved) => {
    const dir = mkdtempSync(join(tmpdir(), 'replay-test-'))
    const said = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
    try {
      const path = join(dir, 'report.json')
      writeFileSync(path, saved(reportOf(running('3.6.14', '3.6.14', '3.6.14'))))
      expect(replayFile(path)).toBe(0)
      expect(said).toHaveBeenLastCalledWith(`${SAME}\n`)
    } finally {
      said.mockRestore()
      rmSync(dir, { recursive: true })
    }
  })

  it('reproduces a plan from an earlier release whose findings have no kind', () => {
    const observed = changed({
      1: (host) => ({
        ...unit('Restart=always', 'Restart=no')(host),
        dataDir: { ...host.dataDir, availableBytes: 1 },
      }),
    })
    const report = JSON.parse(reportOf(observed)) as {
      plan: { findings: { kind?: string }[] }
    }
    expect(report.plan.findings.map(({ kind }) => kind)).toEqual(['no-space'])
    delete report.plan.findings[0]!.kind
    expect(replay(JSON.stringify(report)).same).toBe(true)
  })

  it('reproduces an upgrade across several minor versions', () => {
    const { same, lines } = replay(reportOf(running('3.4.23', '3.4.23', '3.4.23')))
    expect(lines.join('\n')).toMatch(/then, in the same run: upgrade it from 3\.5\.37 to 3\.6\.14/)
    expect(lines.at(-1)).toBe(SAME)
    expect(same).toBe(true)
  })

  const restart = () => reportOf(changed({ 1: unit('--snapshot-count=50000', '--snapshot-count=9') }))
  const edited = (report: string, edit: (name: string, value: unknown) => unknown): string => {
    const { plan, ...rest } = JSON.parse(report) as { plan: unknown }
    return JSON.stringify({ ...rest, plan: JSON.parse(JSON.stringify(plan), edit) as unknown })
  }

  it("finds the same plan even if the report's messages are worded differently", async () => {
    const reword = (name: string, value: unknown) =>
      name !== 'member' && typeof value === 'string' && value.includes(' ') ? 'other words' : value
    await fc.assert(
      fc.property(anyObserved, (observed) => {
        const { same, lines } = replay(edited(reportOf(observed), reword))
        expect(same, lines.join('\n')).toBe(true)
      }),
      { numRuns: 40, seed: 1 },
    )
  })

  it.each([
    ['member', 'other'],
    ['stages', []],
    ['after', 'aa'],
    ['files', undefined],
    ['clusterId', 'aa'],
  ])('reports that the plan differs if its field "%s" was changed', (field, other) => {
    const { same, lines } = replay(edited(restart(), (name, value) => (name === field ? other : value)))
    expect(same).toBe(false)
    expect(lines).toContain('The plan differs from the one in the report:')
    expect(lines).toContainEqual(expect.stringMatching(`^  plan\\S*\\.${field}\\S*: was `))
  })

  it('lists the fields that an older report lacks', () => {
    const { same, lines } = replay(
      edited(restart(), (name, value) => (name === 'quorum' ? undefined : value)),
    )
    expect([same, lines.at(-1)]).toEqual([true, 'Not in the report, and so not compared: plan.quorum.'])
  })

  it('reports a differing plan digest, but does not fail because of it', () => {
    const { same, lines } = replay(JSON.stringify({ ...(JSON.parse(restart()) as object), planDigest: 'aa' }))
    expect(same).toBe(true)
    expect(lines.at(-1)).toMatch(/^The digest of the report is aa, this one is [0-9a-f]{64}\./)
  })

  it('warns if the report omits values that may be secret', () => {
    const observed = changed({
      1: (host) => ({
        service: {
          ...host.service,
          unit: {
            ...host.service.unit!,
            text: `${host.service.unit!.text}\n[Service]\nEnvironment=PASSWORD=hunter2\n`,
          },
        },
      }),
    })
    const report = reportOf(observed, {
      ...w.desired,
      roll: { ...w.desired.roll, beforeMember: 'login hunter2' },
    })
    expect(report).not.toContain('hunter2')
    expect(replay(report).lines.at(-1)).toMatch(/^The report leaves out values that may be secret/)
  })

  it('does not warn about an omitted hook command', () => {
    const report = reportOf(w.convergedState, {
      ...w.desired,
      roll: { ...w.desired.roll, afterMember: 'true' },
    })
    expect(replay(report).lines.at(-1)).toBe(SAME)
  })

  it.each([
    ['text that is not JSON', 'etcd', 'this is not a report: it is not JSON'],
    ['nothing', 'null', 'this report cannot be replayed: it has no schema field'],
    ['an unknown schema version', '{"schema":99}', 'this report cannot be replayed: its schema is 99'],
    [
      'a run without a plan',
      renderReportJson(outcome()),
      'there is nothing to replay: the run of this report made no plan',
    ],
    [
      'incomplete recorded data',
      JSON.stringify({
        schema: REPORT_SCHEMA,
        plan: {},
        recorded: { now: '2026-01-01', desired: {}, observed: {} },
      }),
      'no plan can be made from this report: ',
    ],
  ])('fails with an explanation for %s', (_, text, said) => {
    expect(() => replay(text)).toThrow(said)
  })
})

describe('the field names and values in a report', () => {
  it('keep their released spelling after internal renames', () => {
    const { plan } = JSON.parse(reportOf(w.freshState))
    expect(plan.stages.map(({ kind }: { kind: string }) => kind)).toContain('found')

    const observed = changed({ 0: () => ({ handshake: { kind: 'broken' } }) }, { offlineData: [] })
    const { recorded } = JSON.parse(reportOf(observed))
    expect([recorded.observed.remains, recorded.observed.hosts[0].wire]).toEqual([[], { kind: 'broken' }])
    expect(fromRecordedObservation(parseRecorded(recorded).observed)).toEqual(observed)
  })

  it('keep the released names of renamed facts, also at the paths of a new layout', () => {
    const facts = { container: 'the container etcd', hasDowngradeMarker: true } as const
    const silentMembers = [{ member: w.names[0]!, reason: 'no answer' }]
    const observed = changed(
      { 0: (host) => ({ ...facts, destination: { ...host, ...facts } }) },
      { silentMembers },
    )
    const { recorded } = JSON.parse(reportOf(observed))
    const released = { runBy: 'the container etcd', downgradeNote: true, foreignEtcd: [] }
    expect(recorded.observed.hosts[0]).toMatchObject({ ...released, destination: released })
    expect(recorded.observed.silent).toEqual(silentMembers)
    expect(recorded.replayData).toEqual({ version: 1 })
    expect(fromRecordedObservation(parseRecorded(recorded).observed)).toEqual(observed)
  })
})
