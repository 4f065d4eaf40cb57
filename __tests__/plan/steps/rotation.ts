import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { isTrustedBy } from '../../../src/pki/trust.js'
import { planRun } from '../../../src/plan/make-plan.js'
import type { ReadyPlan } from '../../../src/plan/plan.js'
import { membersIn } from '../../../src/plan/stage.js'
import { membersWithNewCertificate } from '../../../src/plan/stages/planners.js'
import { issueForMembers } from '../../pki/issue-for-members.js'
import { authorityOf } from '../../pki/members.js'
import { makeCa } from '../../pki/openssl.js'
import { changed, cluster, runs, statuses } from '../change/fixtures.js'
import * as w from '../fixtures.js'

export const old = w.desired.certificates.caPem
export const young = w.otherCa.certPem

const leavesOf = async (ca: typeof w.otherCa) => {
  const issued = await issueForMembers({
    authority: authorityOf(ca, w.now),
    receivers: w.members,
    members: w.members,
    certificates: w.desired.certificates,
    now: w.now,
  })
  return w.names.map((name) => issued.get(name)!.certificatePem)
}
const LEAVES = { old: await leavesOf(w.testCa), young: await leavesOf(w.otherCa) }

/** A reissued CA certificate with the name and key of the old CA. */
export const oldAgain = makeCa({ keyPem: w.testCa.keyPem, subject: '/CN=plan', days: 400 }).certPem

/**
 * A member's CA file on disk, the CA file that its process loaded, its certificate's issuer and its version.
 */
export interface State {
  readonly ca: string
  readonly read: string
  readonly leaf: keyof typeof LEAVES
  readonly version: string
}

export const begun: readonly State[] = w.names.map(() => ({
  ca: old,
  read: old,
  leaf: 'old',
  version: '3.6.14',
}))

export const asking = (
  rotation: 'pause' | 'finish',
  {
    version = '3.6.14',
    caPem = young,
    sans = [],
  }: { readonly version?: string; readonly caPem?: string; readonly sans?: readonly string[] } = {},
): Desired => ({
  ...w.desired,
  release: { ...w.desired.release, version },
  certificates: { ...w.desired.certificates, caPem, issuerPem: young, rotation, sans },
})

export const observedOf = (states: readonly State[], leader = 0): Observed =>
  changed(
    Object.fromEntries(
      states.map(({ ca, read, leaf, version }, index) => [
        index,
        (host) => {
          const running = { ...host, ...runs(version)(host) }
          return {
            ...running,
            ...w.files({ ca: w.publicFile(ca), certificate: w.publicFile(LEAVES[leaf][index]!) })(host),
            process: { ...running.process!, caChangedSince: ca !== read },
          }
        },
      ]),
    ),
    {
      cluster: {
        ...cluster,
        statuses: statuses(
          leader,
          states.map(({ version }) => version),
        ),
      },
    },
  )

export const plannedFrom = (desired: Desired, observed: Observed) =>
  planRun(desired, observed, { now: w.now })

export const planned = (desired: Desired, states: readonly State[], leader = 0) =>
  plannedFrom(desired, observedOf(states, leader))

/** Yields every state of the members while a plan is applied, one member change at a time. */
export function* statesWhileApplying(
  { stages }: ReadyPlan,
  desired: Desired,
  states: readonly State[],
): Generator<readonly State[]> {
  const now = [...states]
  const change = (name: string, to: (state: State) => Partial<State>): readonly State[] => {
    const at = w.names.indexOf(name)
    now[at] = { ...now[at]!, ...to(now[at]!) }
    return [...now]
  }
  for (const stage of stages) {
    if (stage.kind === 'certificates' || stage.kind === 'late-certificates') {
      for (const name of membersWithNewCertificate([stage])) yield change(name, () => ({ leaf: 'young' }))
    }
    if (stage.kind !== 'roll') continue
    for (const name of membersIn([stage], 'roll')) {
      const parts = stage.items.find(({ member }) => member === name)!.parts
      yield change(name, (state) => {
        const ca = parts.includes('ca') ? desired.certificates.caPem : state.ca
        const version = parts.includes('release') ? desired.release.version : state.version
        return { ca, read: ca, version, ...(parts.includes('certificate') ? { leaf: 'young' } : {}) }
      })
    }
  }
}

const leafOf = (states: readonly State[], index: number): string => LEAVES[states[index]!.leaf][index]!

/** Lists the pairs of members in which one rejects the other's certificate. */
export const refusalsIn = (states: readonly State[]): readonly string[] =>
  states.flatMap(({ read }, index) =>
    states.flatMap((_, other) =>
      isTrustedBy(leafOf(states, other), read) ? [] : [`${w.names[index]} refuses ${w.names[other]}`],
    ),
  )

/** Can a client that trusts `trusts`, with a certificate from the old or the new CA, use every member? */
export const serves = (states: readonly State[], trusts: string, own: keyof typeof LEAVES): boolean =>
  states.every(
    ({ read }, index) => isTrustedBy(leafOf(states, index), trusts) && isTrustedBy(LEAVES[own][0]!, read),
  )
