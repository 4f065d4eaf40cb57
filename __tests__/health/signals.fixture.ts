import { evaluateHealth } from '../../src/health/evaluate.js'
import type { DetailSignals, RuleContext } from '../../src/health/signals.js'
import { expected, good } from '../cluster/answers.fixture.js'

/** Evaluates the rules on three members, which are healthy unless the arguments say otherwise. */
export const verdictOn = (signals: DetailSignals & Partial<RuleContext>, answers = good) =>
  evaluateHealth({ from: 'hosts', expected, answers, ...signals })
