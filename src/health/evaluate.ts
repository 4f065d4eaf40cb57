import { describeMixedVersions } from '../cluster/version.js'
import type { ClusterAnswers, Expectations } from '../cluster/status/answers.js'
import { causeWithEvidence, findingMessage, type HealthFinding, isError } from './finding.js'
import { withLatency } from './latency.js'
import { stateFromMetricsPorts } from './metrics-port.js'
import { rankFindings } from './ranking.js'
import type { Evaluation, RuleInput } from './rule.js'
import { HEALTH_RULES } from './rules.js'
import { membershipNotes } from './rules/membership.js'
import type { HealthReadings } from './readings.js'
import { stateFromAnswers } from './state.js'
import { uncheckedWarnings } from './unchecked.js'
import type { HealthVerdict, RuleResult, Unchecked } from './verdict.js'

/** Evaluates every health rule. The cluster is healthy unless one reports an error. */
export const evaluateHealth = (readings: HealthReadings): HealthVerdict => {
  const input = toRuleInput(readings)
  const { answers, expected, data, raftMismatches = [], state } = input
  const results = HEALTH_RULES.flatMap(({ check, ...rule }) => {
    const evaluation = check(input)
    return evaluation ? { ...rule, ...evaluation } : []
  })
  // Advice about the cluster's setup would recur in every scheduled check, and its alert would hide new ones.
  // It is therefore only a note, except in `diagnose`.
  const isNote = ({ isAdvice }: HealthFinding): boolean => isAdvice === true && !input.isDiagnosis
  const allFindings = results.flatMap((result) => result.findings)
  const unranked = allFindings.filter((finding) => !isNote(finding))
  const uncheckedParts = results.flatMap((result) => result.uncheckedParts)
  const findings = rankFindings([...unranked, ...uncheckedWarnings(uncheckedParts, unranked.filter(isError))])
  const errors = findings.filter(isError)
  const unchecked = uncheckedParts.map(({ unexpected, ...part }): Unchecked =>
    unexpected ? { ...part, isUnexpected: true } : part,
  )
  const mixedVersions = describeMixedVersions(
    state.endpoints.map(({ name, endpoint, version }) => ({ member: name || endpoint, version })),
  )
  const notes = [
    ...(answers && !expected.members ? membershipNotes(answers) : []),
    ...(mixedVersions === undefined ? [] : [mixedVersions]),
    ...allFindings.filter(isNote).map(findingMessage),
  ]
  return {
    healthy: errors.length === 0,
    ...state,
    problems: errors.map((error) => ({
      kind: error.kind,
      text: causeWithEvidence(error),
      ...(error.subject !== undefined && { subject: error.subject }),
      ...(error.symptom && { symptom: error.symptom }),
    })),
    findings,
    rules: results
      .filter((result) => result.findings.length === 0 || !result.findings.every(isNote))
      .map(({ kind, title, ...evaluation }) => ({ kind, title, result: ruleOutcome(kind, evaluation) })),
    ...(notes.length > 0 && { notes }),
    ...(unchecked.length > 0 && { unchecked }),
    ...(data?.divergence && { divergence: data.divergence }),
    // `atOdds` is the report's name for members whose raft configuration differs from the member list.
    ...(raftMismatches.length > 0 && { atOdds: raftMismatches }),
  }
}

const toRuleInput = (readings: HealthReadings): RuleInput => {
  const probed = readings.answers
    ? stateFromAnswers(readings.answers)
    : stateFromMetricsPorts(readings.metricsAnswers)
  const endpoints = probed.endpoints.map((health, index) => {
    const metrics = readings.members?.[index]?.metrics
    // Before 3.6, only the metrics have the quota.
    const dbSizeQuota = health.dbSizeQuota ?? ((metrics?.ok && metrics.value.quota) || undefined)
    return withLatency(
      { ...health, dbSizeQuota },
      readings.readLatencies?.[index],
      readings.answers ? 'etcdctl' : 'request',
    )
  })
  const state = { ...probed, endpoints }
  const members = state.endpoints.map((health, index) => ({
    ...readings.members?.[index],
    name: readings.from === 'endpoints' ? health.endpoint : health.name,
    health,
  }))
  return { ...readings, state, members }
}

const ruleOutcome = (kind: string, { findings, uncheckedParts }: Evaluation): RuleResult['result'] => {
  if (findings.some(isError)) return 'error'
  if (findings.length > 0) return 'warning'
  return uncheckedParts.some((part) => part.kind === kind) ? 'not checked' : 'passed'
}

export const evaluateAnswers = (answers: ClusterAnswers, expected: Expectations): HealthVerdict =>
  evaluateHealth({ answers, expected, from: expected.members ? 'hosts' : 'endpoints', raftMismatches: [] })

/** Adds the checks that a run had to skip earlier to the verdict's list of what was not checked. */
export const withSkippedChecks = (verdict: HealthVerdict, texts: readonly string[] = []): HealthVerdict => {
  const skipped = texts.map((text): Unchecked => ({ kind: 'during-run', text }))
  return skipped.length === 0
    ? verdict
    : { ...verdict, unchecked: [...(verdict.unchecked ?? []), ...skipped] }
}
