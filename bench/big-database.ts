import { readFile } from 'node:fs/promises'
import { fill } from '../__tests__/e2e/support/fill.js'
import type { ClientTls } from '../__tests__/e2e/support/member-gateway.js'
import { clientCertificate } from '../__tests__/e2e/support/openssl.js'
import { readBack, startWriter, type Written } from '../__tests__/e2e/support/writers.js'
import type { Lab } from '../lab/lab.js'
import type { RollPhase } from '../src/cluster/roll/phase.js'
import type { Outcome } from '../src/report/outcome.js'
import { type Bundles, expectRolled, inTurn } from './bundles.js'
import type { Doors } from './ssh-routes.js'
import type { BigRoll } from './result.js'

const WRITE_EVERY_MS = 10

export interface BigDatabase {
  readonly lab: Lab
  /** SSH access to three hosts. */
  readonly doors: Doors
  readonly bundles: Bundles
  readonly versions: readonly [string, string]
  readonly rounds: number
  readonly databaseMb: number
}

/**
 * Measures a snapshot and rolling upgrade of three members with a large database, under an independent
 * writer.
 */
export const rollBigDatabase = async (setting: BigDatabase, say: () => void): Promise<readonly BigRoll[]> => {
  const { lab, doors, bundles, versions, rounds, databaseMb } = setting
  const [version, other] = versions
  const addresses = lab.hosts.slice(0, 3).map(({ address }) => address)
  const { 'client-cert': cert = '', 'client-key': key = '' } = await clientCertificate(lab)
  const tls = { ca: await readFile(lab.ca.certFile, 'utf8'), cert, key }
  await lab.command('reset', 'all')
  await bundles.act(await doors.inputs(version), 'ours')
  await fill(addresses[0] ?? '', tls, databaseMb)
  say()

  const found: BigRoll[] = []
  let runs = version
  for (let round = 0; round < rounds; round++) {
    for (const bundle of inTurn(bundles.measured, round)) {
      runs = runs === version ? other : version
      const prefix = `bench-${round}-${bundle}/`
      const writer = startWriter({ prefix, addresses, tls, everyMs: WRITE_EVERY_MS })
      const inputs = { ...(await doors.inputs(runs)), soak: '0s', snapshot: 'always' }
      const result = await bundles.act(inputs, bundle)
      const written = await writer.stop()
      expectRolled(result, addresses.length)
      found.push({
        bundle,
        databaseMb,
        tookMs: result.tookMs,
        ...(bundle === 'ours' && partsOf(result.report as Timeline)),
        gapMs: Math.round(written.longestGap.ms),
        written: written.acknowledged.length,
        failed: written.failed.length,
        lost: await lostOf(written, addresses, tls, prefix),
      })
      say()
    }
  }
  return found
}

type Timeline = Pick<Outcome, 'phases' | 'timings'>

/**
 * Extracts the phase durations from a rolling upgrade's report. The release is staged during the snapshot.
 */
const partsOf = ({ phases = [], timings }: Timeline): Pick<BigRoll, 'unavoidableMs' | 'comparingMs'> => {
  const spentIn = (...names: readonly RollPhase[]): number =>
    phases.reduce((sum, { phase, from, to }) => sum + (names.includes(phase) ? to - from : 0), 0)
  const snapshot = timings.find(({ label }) => label === 'Prepare the change')
  if (snapshot === undefined) throw new Error('the report has no time for the snapshot')
  return {
    unavoidableMs: Math.round(snapshot.ms + spentIn('restart', 'join')),
    comparingMs: Math.round(spentIn('compare data')),
  }
}

/** Counts the acknowledged writes that are missing on at least one member. */
const lostOf = async (
  { acknowledged }: Written,
  addresses: readonly string[],
  tls: ClientTls,
  prefix: string,
): Promise<number> => {
  const held = await Promise.all(addresses.map((address) => readBack(address, tls, prefix)))
  return acknowledged.filter(({ key, value }) => held.some((kept) => kept.get(key)?.value !== value)).length
}
