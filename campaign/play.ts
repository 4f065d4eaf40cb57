/** Runs a chain on blank hosts, and keeps the logs needed to debug a failure. */
import { randomBytes } from 'node:crypto'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { FORMS, LAYOUT_VERSION, layOut } from '../lab/layouts/lay-out.js'
import type { Chain } from './chains.js'
import { Cluster, type Ground } from './cluster.js'
import { headerOf } from './etcd.js'
import { disturbJob } from './faults.js'
import { Harm, type Judge } from './violations.js'
import { reinstall, releasesOf, startDependent } from './hosts.js'
import { DEPLOY, finishJob } from './jobs.js'
import { FIXED_KEYS, judgeMemberIds, judgeService, SNAPSHOT_DIR, SNAPSHOTS_KEPT } from './checkers.js'
import { randomOf } from './random.js'
import { type Played, playStep } from './step.js'
import { HOSTS, OWN_SETTINGS, withInputs } from './desired-state.js'

/** How a chain has ended. */
export interface Outcome {
  readonly chain: string
  /** If an invariant was violated, that happened in the last step. */
  readonly steps: readonly Played[]
  readonly harm?: { readonly judge: Judge; readonly what: string }
  /** An error of the campaign or its machine that kept a step from being checked. */
  readonly error?: string
}

const ALWAYS = {
  soak: '0s',
  'health-timeout': '30s',
  'allow-even-members': 'true',
  'move-data': 'true',
  'snapshot-dir': SNAPSHOT_DIR,
  'snapshot-keep': String(SNAPSHOTS_KEPT),
}

const bootstrap = async (
  cluster: Cluster,
  { name, atBootstrap = {} }: Chain,
  played: Played,
): Promise<void> => {
  const { fault } = atBootstrap
  const disturbed =
    fault &&
    (await disturbJob(cluster, DEPLOY, { name: fault, random: randomOf(name), point: atBootstrap.point }))
  const { point } = disturbed ?? {}
  if (point !== undefined) Object.assign(played, { fault, point })
  if (disturbed?.result.exitCode !== 0) await finishJob(cluster, DEPLOY, { isShaken: point !== undefined })
  await judgeService(cluster)
}

/** Gives the cluster its first keys, its users, and the units that depend on it. */
const furnish = async (cluster: Cluster, { hasAuthentication, ballastMb }: Chain): Promise<void> => {
  const { lab } = cluster
  const { members } = cluster.wanted
  await cluster.at(members[0]!, async (member) => {
    const put = (key: string, value: string | Buffer) => member.ask('KV/Put', { 1: key, 2: value }, 60_000)
    for (const key of FIXED_KEYS) cluster.id = headerOf(await put(key, key)).clusterId
    for (let left = ballastMb; left > 0; left--) await put(`ballast/${left}`, randomBytes(1_000_000))
    // The common names of the client and member certificates. A later step may enable authentication.
    for (const user of ['root', 'etcd', 'member']) {
      await member.ask('Auth/UserAdd', { 1: user, 3: { 1: true } })
      await member.ask('Auth/UserGrantRole', { 1: user, 2: 'root' })
    }
    if (hasAuthentication) await member.ask('Auth/AuthEnable')
  })
  await Promise.all(members.map((host) => startDependent(lab, host, cluster.service)))
  await judgeService(cluster)
  await judgeMemberIds(cluster, [])
  cluster.clients.takeSeen()
}

/** Returns a step in one line. */
export const describeStep = ({ operation, also, fault, point, next, runs, seconds }: Played): string =>
  [
    `${operation}${also ? ` and ${also}` : ''}`,
    fault ? `${fault} at ${point}` : [],
    next ? `then ${next}` : [],
    `${runs} runs in ${seconds} s`,
  ]
    .flat()
    .join(', ')

const keepJournals = ({ lab, folder }: Cluster): Promise<unknown> =>
  Promise.allSettled(
    HOSTS.map(async (host) =>
      writeFile(
        join(folder, `host-${host}.journal`),
        await lab.on(host, 'journalctl -o short-precise -n 20000'),
      ),
    ),
  )

/**
 * Runs a chain until its end, its first failure, or `isOver`. `folder` is kept only if something went wrong.
 */
export const playChain = async (
  ground: Ground,
  chain: Chain,
  { folder, isOver }: { readonly folder: string; readonly isOver: () => boolean },
): Promise<Outcome> => {
  await rm(folder, { recursive: true, force: true })
  await mkdir(folder, { recursive: true })
  await writeFile(join(folder, 'chain.json'), `${JSON.stringify(chain, undefined, 1)}\n`)
  const releases = releasesOf(ground.lab).filter((release) => release.startsWith(`${chain.minor}.`))
  const version = releases.length > 0 ? randomOf(chain.name).pick('release', releases) : LAYOUT_VERSION
  const inputs = { ...ALWAYS, version, ...(chain.form === 'own' && { ...OWN_SETTINGS, layout: 'own' }) }
  const cluster = new Cluster(ground, folder, {
    members: HOSTS.slice(0, chain.members),
    leaving: [],
    ...(chain.form !== 'own' && FORMS[chain.form].tls === 'none' && { beganPlain: true }),
    inputs,
  })
  const steps: Played[] = []
  const timed = async (operation: Played['operation'], play: (played: Played) => Promise<void>) => {
    const played: Played = { operation, runs: 0, seconds: 0 }
    const [runs, began] = [cluster.runs, performance.now()]
    steps.push(played)
    await play(played).finally(() => {
      const seconds = Math.round((performance.now() - began) / 1000)
      ground.say(
        `  ${steps.length}. ${describeStep(Object.assign(played, { runs: cluster.runs - runs, seconds }))}`,
      )
    })
  }
  try {
    await reinstall(ground.lab, HOSTS)
    cluster.wanted = withInputs(cluster.wanted, await cluster.addAuthority(ground.lab.ca))
    if (chain.form === 'own') await timed('bootstrap', (played) => bootstrap(cluster, chain, played))
    else await layOut(ground.lab, chain.form, cluster.wanted.members)
    cluster.isNewlyAdopted = chain.form !== 'own'
    await furnish(cluster, chain)
    for (const step of chain.steps) {
      if (isOver()) break
      await timed(step.operation, (played) => playStep(cluster, step, played))
    }
    await rm(folder, { recursive: true })
    return { chain: chain.name, steps }
  } catch (error) {
    await keepJournals(cluster)
    return error instanceof Harm
      ? { chain: chain.name, steps, harm: { judge: error.judge, what: error.message } }
      : { chain: chain.name, steps: steps.slice(0, -1), error: (error as Error).stack ?? String(error) }
  } finally {
    await cluster.clients.stop()
  }
}

/**
 * Returns the part of a chain that ran, with only the faults that were injected, pinned to their commands.
 */
export const asPlayed = (chain: Chain, { steps }: Outcome): Chain => {
  const faultOf = ({ fault, point }: Played) => (fault && point ? { fault, point } : {})
  const [atBootstrap, ...later] = chain.form === 'own' ? steps : [undefined, ...steps]
  return {
    ...chain,
    ...(atBootstrap && { atBootstrap: faultOf(atBootstrap) }),
    steps: later.map((played, at) => {
      const { fault: _, ...step } = chain.steps[at]!
      return { ...step, ...faultOf(played!) }
    }),
  }
}
