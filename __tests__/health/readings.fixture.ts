import { evaluateHealth } from '../../src/health/evaluate.js'
import type { DetailReadings, RuleContext } from '../../src/health/readings.js'
import { expected, good, nameOf } from '../cluster/answers.fixture.js'

export const SAME_HASHES = { matching: [0, 1, 2].map(nameOf) }

/** Evaluates the rules on three members, which are healthy unless the arguments say otherwise. */
export const verdictOn = (signals: DetailReadings & Partial<RuleContext>, answers = good) =>
  evaluateHealth({ from: 'hosts', expected, answers, ...signals })
