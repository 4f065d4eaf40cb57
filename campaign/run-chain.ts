/** Runs a chain on blank hosts, and keeps the logs needed to debug a failure. */
import { randomBytes } from 'node:crypto'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { layOut } from '../lab/layouts/lay-out.js'
import type { Chain } from './chains.js'
import { Cluster, type CampaignContext } from './cluster.js'
import { headerOf } from './etcd.js'
import { runJobWithFault } from './faults.js'
import { checkForeignFiles, recordForeignFiles } from './foreign-files.js'
import { Violation, type CheckerName } from './violations.js'
import { reinstall, mirroredReleases, startDependent } from './hosts.js'
import { initialState } from './initial-state.js'
import { DEPLOY, runUntilDone } from './jobs.js'
import { FIXED_KEYS, checkMemberIds, waitUntilServing } from './checkers.js'
import { seededRandom } from './random.js'
import { type StepRecord, runStep } from './step.js'
import { clusterVersion, HOSTS, withInputs } from './desired-state.js'

/** How a chain has ended. */
export interface Outcome {
  readonly chain: string
  readonly form: Chain['form']
  /** If an invariant was violated, that happened in the last step. */
  readonly steps: readonly StepRecord[]
  readonly violation?: { readonly checker: CheckerName; readonly what: string }
  /** An error of the campaign or its machine that kept a step from being checked. */
  readonly error?: string
}

const bootstrap = async (
  cluster: Cluster,
  { name, atBootstrap = {} }: Chain,
  record: StepRecord,
): Promise<void> => {
  const { fault } = atBootstrap
  const faulted =
    fault &&
    (await runJobWithFault(cluster, DEPLOY, {
      name: fault,
      random: seededRandom(name),
      point: atBootstrap.point,
    }))
  const { point } = faulted ?? {}
  if (point !== undefined) Object.assign(record, { fault, point })
  if (faulted?.result.exitCode !== 0)
    await runUntilDone(cluster, DEPLOY, { isDisrupted: point !== undefined })
  await waitUntilServing(cluster)
  await checkForeignFiles(cluster)
}

/** Gives the cluster its first keys, its users, and the units that depend on it. */
const populateCluster = async (cluster: Cluster, { hasAuthentication, ballastMb }: Chain): Promise<void> => {
  const { lab } = cluster
  const { members } = cluster.desired
  await cluster.withMember(members[0]!, async (member) => {
    const put = (key: string, value: string | Buffer) => member.call('KV/Put', { 1: key, 2: value }, 60_000)
    for (const key of FIXED_KEYS) cluster.id = headerOf(await put(key, key)).clusterId
    for (let left = ballastMb; left > 0; left--) await put(`ballast/${left}`, randomBytes(1_000_000))
    // The common names of the client and member certificates. A later step may enable authentication.
    for (const user of ['root', 'etcd', 'member']) {
      await member.call('Auth/UserAdd', { 1: user, 3: { 1: true } })
      await member.call('Auth/UserGrantRole', { 1: user, 2: 'root' })
    }
    if (hasAuthentication) await member.call('Auth/AuthEnable')
  })
  await Promise.all(members.map((host) => startDependent(lab, host, cluster.service)))
  await waitUntilServing(cluster)
  await checkMemberIds(cluster, [])
  cluster.clients.takeActivity()
}

/** Returns a step in one line. */
export const describeStep = ({
  operation,
  also,
  isPaused,
  fault,
  point,
  next,
  runs,
  seconds,
}: StepRecord): string =>
  [
    `${operation}${also ? ` and ${also}` : ''}`,
    isPaused ? 'on a paused rollout' : [],
    fault ? `${fault} at ${point}` : [],
    next ? `then ${next}` : [],
    `${runs} runs in ${seconds} s`,
  ]
    .flat()
    .join(', ')

const saveJournals = ({ lab, dir }: Cluster): Promise<unknown> =>
  Promise.allSettled(
    HOSTS.map(async (host) =>
      writeFile(
        join(dir, `host-${host}.journal`),
        await lab.on(host, 'journalctl -o short-precise -n 20000'),
      ),
    ),
  )

/**
 * Runs a chain until its end, its first failure, or `isOver`. `dir` is kept only if something went wrong.
 */
export const runChain = async (
  context: CampaignContext,
  chain: Chain,
  { dir, isOver }: { readonly dir: string; readonly isOver: (stepsDone: number) => boolean },
): Promise<Outcome> => {
  await rm(dir, { recursive: true, force: true })
  await mkdir(dir, { recursive: true })
  await writeFile(join(dir, 'chain.json'), `${JSON.stringify(chain, undefined, 1)}\n`)
  const cluster = new Cluster(context, dir, initialState(chain, mirroredReleases(context.lab)))
  const identity = { chain: chain.name, form: chain.form }
  const steps: StepRecord[] = []
  const recordStep = async (
    operation: StepRecord['operation'],
    run: (record: StepRecord) => Promise<void>,
  ) => {
    const release = clusterVersion(cluster.desired)
    const record: StepRecord = { operation, release, runs: 0, seconds: 0 }
    const [runs, began] = [cluster.runs, performance.now()]
    steps.push(record)
    await run(record).finally(() => {
      const seconds = Math.round((performance.now() - began) / 1000)
      context.log(
        `  ${steps.length}. ${describeStep(Object.assign(record, { runs: cluster.runs - runs, seconds }))}`,
      )
    })
  }
  try {
    await reinstall(context.lab, HOSTS)
    cluster.desired = withInputs(cluster.desired, await cluster.addAuthority(context.lab.ca))
    if (chain.form !== 'own') await layOut(context.lab, chain.form, cluster.desired.members)
    await recordForeignFiles(cluster, HOSTS)
    if (chain.form === 'own') await recordStep('bootstrap', (record) => bootstrap(cluster, chain, record))
    cluster.isNewlyAdopted = chain.form !== 'own'
    await populateCluster(cluster, chain)
    for (const step of chain.steps) {
      if (isOver(steps.length)) break
      await recordStep(step.operation, (record) => runStep(cluster, step, record))
    }
    await rm(dir, { recursive: true })
    return { ...identity, steps }
  } catch (error) {
    await saveJournals(cluster)
    return error instanceof Violation
      ? { ...identity, steps, violation: { checker: error.checker, what: error.message } }
      : { ...identity, steps: steps.slice(0, -1), error: (error as Error).stack ?? String(error) }
  } finally {
    await cluster.clients.stop()
  }
}

/**
 * Returns the part of a chain that ran, with only the faults that were injected, pinned to their commands.
 */
export const executedChain = (chain: Chain, { steps }: Outcome): Chain => {
  const faultOf = ({ fault, point }: StepRecord) => (fault && point ? { fault, point } : {})
  const [atBootstrap, ...later] = chain.form === 'own' ? steps : [undefined, ...steps]
  return {
    ...chain,
    ...(atBootstrap && { atBootstrap: faultOf(atBootstrap) }),
    steps: later.map((record, at) => {
      const { fault: _, ...step } = chain.steps[at]!
      return { ...step, ...faultOf(record!) }
    }),
  }
}
