import { planDigest } from '../../src/plan/steps/digest.js'

type Arguments = Parameters<typeof planDigest>

/** The digest of a plan whose inputs equal its target, and whose hosts do not matter. */
export const digestFor = (plan: Arguments[0], target: Arguments[1]) =>
  planDigest(plan, target, { runDesired: target, hosts: [] })
