// The write probe: writes one key in a loop during a rollout, to measure the write gaps that clients see.

import { randomBytes } from 'node:crypto'
import type { Desired } from '../cluster/desired.js'
import { authenticationRefusal } from '../cluster/status/answers.js'
import type { WriteGap } from '../engine/driver.js'
import { errorSentence, withoutPeriod } from '../failure.js'
import { isLeaseGone, type LeasedWriter } from '../observe/gateway.js'
import { waitAtMost, rejectIfLate } from '../time/abort.js'
import { type Congestion, type Link, watchCongestion } from './congestion.js'
import {
  type LongestGap,
  longestGapInTurn,
  newWriteGaps,
  withAcknowledgedWrite,
  withFailedWrite,
  withIgnoredTime,
  withTurnGapReset,
  writeGapSoFar,
} from './write-gaps.js'

/** A member that the write probe can write through. */
export interface ProbeEndpoint extends Link {
  readonly member: string
  readonly writer: LeasedWriter
  close(): void
}

interface LeasedKeyOptions {
  /**
   * The endpoints in the order they are tried, at least one. All must use the same notation for lease IDs.
   */
  readonly endpoints: readonly ProbeEndpoint[]
  /** Time that one endpoint may take before the next one is tried. */
  readonly tryMs: number
  /** Lifetime of the key's lease. The lease is replaced after a third of that, never extended. */
  readonly leaseSeconds: number
  /** Returns true once the write probe has stopped, which ends all retries. */
  readonly isStopped: () => boolean
  readonly onFailover: (next: ProbeEndpoint) => void
}

/** The probe's key, which expires with its lease. Writes use one endpoint until it fails, then the next. */
class LeasedKey {
  readonly #options: LeasedKeyOptions
  readonly #key = `etcd-deploy/canary/${randomBytes(8).toString('hex')}`
  readonly #leases: string[] = []
  #failovers = 0
  #writes = 0
  #renewedAt = 0
  #renewing: Promise<void> | undefined

  constructor(options: LeasedKeyOptions) {
    this.#options = options
  }

  /** Gets the first lease and makes the first write. Returns each endpoint's error if all of them fail. */
  async begin(): Promise<readonly string[] | undefined> {
    const { endpoints, tryMs } = this.#options
    const reasons: string[] = []
    for (const { member } of endpoints) {
      try {
        await rejectIfLate(this.#renew(), tryMs)
        await rejectIfLate(this.#put(), tryMs)
        return undefined
      } catch (error) {
        reasons.push(`${member}: ${withoutPeriod(errorSentence(error))}`)
        this.#failOver()
      }
    }
    return reasons
  }

  /** Requests a new lease in the background once a third of the current one has passed. Never fails. */
  renewWhenDue(): void {
    const dueMs = (this.#options.leaseSeconds * 1000) / 3
    if (performance.now() - this.#renewedAt > dueMs) this.#renew().catch(() => {})
  }

  /** Writes the key, and returns whether any endpoint acknowledged the write. */
  async write(): Promise<boolean> {
    const { endpoints, tryMs, isStopped } = this.#options
    for (let tried = 0; tried < endpoints.length && !isStopped(); tried++) {
      try {
        await this.#put().catch(async (error: unknown) => {
          if (!isLeaseGone(error)) throw error
          await rejectIfLate(this.#renew(), tryMs)
          await this.#put()
        })
        return true
      } catch {
        if (isStopped()) return false
        this.#failOver()
      }
    }
    return false
  }

  /** Waits for a lease that is being granted, so that `remove` can revoke it. */
  settled(): Promise<unknown> {
    return Promise.allSettled([this.#renewing])
  }

  /** Removes the key and closes all connections. Never rejects, and takes a few seconds at most. */
  async remove(): Promise<void> {
    const { endpoints, tryMs } = this.#options
    await waitAtMost(this.#revokeLeases(), endpoints.length * tryMs)
    for (const endpoint of endpoints) endpoint.close()
  }

  currentEndpoint(): ProbeEndpoint {
    const { endpoints } = this.#options
    return endpoints[this.#failovers % endpoints.length]!
  }

  #writer(): LeasedWriter {
    return this.currentEndpoint().writer
  }

  #failOver(): void {
    this.#failovers++
    this.#renewing = undefined
    this.#options.onFailover(this.currentEndpoint())
  }

  /** Gets a new lease for the next write, unless one is already being granted. */
  #renew(): Promise<void> {
    if (this.#renewing) return this.#renewing
    const granting = this.#writer()
      .grant(this.#options.leaseSeconds)
      .then((lease) => {
        this.#leases.push(lease)
        this.#renewedAt = performance.now()
      })
      .finally(() => {
        if (this.#renewing === granting) this.#renewing = undefined
      })
    this.#renewing = granting
    return granting
  }

  /** Writes the key with the newest lease, then revokes the older leases, which no longer hold it. */
  async #put(): Promise<void> {
    const lease = this.#leases.at(-1) ?? ''
    await rejectIfLate(this.#writer().put(this.#key, String(++this.#writes), lease), this.#options.tryMs)
    for (const old of this.#leases.splice(0, this.#leases.indexOf(lease))) {
      this.#writer()
        .revoke(old)
        .catch(() => {})
    }
  }

  /** Revokes every lease through any endpoint that works, which deletes the key. */
  async #revokeLeases(): Promise<void> {
    const { endpoints, tryMs } = this.#options
    for (const lease of this.#leases.splice(0)) {
      for (let tried = 0; tried < endpoints.length; tried++) {
        if (await rejectIfLate(this.#writer().revoke(lease), tryMs).then(() => true, isLeaseGone)) break
        this.#failOver()
      }
    }
  }
}

const INTERVAL_MS = 25

/**
 * Returns the milliseconds between two writes of the write probe. With more than three members the interval
 * grows, to keep the load the same: every member stores each write. It does not grow if the inputs limit the
 * pause between writes.
 */
export const writeProbeInterval = ({ members, roll }: Pick<Desired, 'members' | 'roll'>): number =>
  roll.maxWriteGapMs === undefined ? Math.round(INTERVAL_MS * Math.max(1, members.length / 3)) : INTERVAL_MS

export interface WriteProbeOptions {
  /**
   * The endpoints in the order they are tried, at least one. All must use the same notation for lease IDs.
   */
  readonly endpoints: readonly ProbeEndpoint[]
  /** Time from the start of one write to the next, 25 by default. Shorter gaps cannot be measured. */
  readonly everyMs?: number
  /** Time that one endpoint may take before the next one is tried, 1000 by default. */
  readonly tryMs?: number
  /** Lifetime of the key's lease, 60 by default. */
  readonly leaseSeconds?: number
}

export interface WriteProbe {
  /** Returns the current measurements, or the final ones after `stop`. */
  gap(): LongestGap
  /** Like `gap`, but only for the time since `endPreparation`. `max-write-gap` limits this one. */
  gapSincePreparation(): WriteGap
  /** Until `endPreparation`, ignores the times at which the link in use is congested; see congestion.ts. */
  beginPreparation(): Promise<void>
  endPreparation(): void
  /** Returns the total of the ignored times, in milliseconds. */
  ignoredMs(): number
  /** Returns the longest gap since the previous call, in milliseconds. */
  takeTurnGap(): number
  /**
   * Stops writing, removes the key and closes all connections. Never rejects; takes a few seconds at most.
   */
  stop(): Promise<void>
}

/** The result of starting the write probe. A failed start leaves no key and no open connection. */
export type WriteProbeStart =
  | { readonly kind: 'running'; readonly writeProbe: WriteProbe }
  /** Authentication is enabled, and the write probe may not write. */
  | { readonly kind: 'denied'; readonly reason: string }
  /** No endpoint accepted a write. */
  | { readonly kind: 'unusable'; readonly reason: string }

/**
 * Starts the write probe, which writes one leased key in a loop to measure the pauses that a client sees, or
 * returns why it cannot start. It changes the endpoint as soon as a write fails or is slow. Its timer does
 * not keep the process alive. If the process dies, the key expires with its lease.
 */
export const startWriteProbe = async ({
  endpoints,
  everyMs = INTERVAL_MS,
  tryMs = 1000,
  leaseSeconds = 60,
}: WriteProbeOptions): Promise<WriteProbeStart> => {
  let stoppedAt: number | undefined
  let congestion: Congestion | undefined
  const key = new LeasedKey({
    endpoints,
    tryMs,
    leaseSeconds,
    isStopped: () => stoppedAt !== undefined,
    onFailover: (next) => congestion?.follow(next),
  })
  const reasons = await key.begin()
  if (reasons) {
    await key.remove()
    const denied = reasons.find((reason) => authenticationRefusal(reason) !== undefined)
    return denied ? { kind: 'denied', reason: denied } : { kind: 'unusable', reason: reasons.join('; ') }
  }

  let gaps = newWriteGaps(performance.now())
  let limitedGaps = gaps
  let wake = (): void => {}
  const clock = (): number => stoppedAt ?? performance.now()
  let ignoredMs = 0
  /** Subtracts the congestion since the last call from the current gap, and returns whether there was any. */
  const ignoreCongestion = (): boolean => {
    const newMs = (congestion?.totalMs() ?? 0) - ignoredMs
    ignoredMs += newMs
    gaps = withIgnoredTime(gaps, newMs, clock())
    return newMs > 0
  }
  const loop = async (): Promise<void> => {
    while (stoppedAt === undefined) {
      const began = performance.now()
      key.renewWhenDue()
      const acknowledged = await key.write()
      if (stoppedAt !== undefined) return
      const wasCongested = ignoreCongestion()
      const now = performance.now()
      if (acknowledged) {
        gaps = withAcknowledgedWrite(gaps, now)
        limitedGaps = withAcknowledgedWrite(limitedGaps, now)
      } else if (!wasCongested) gaps = withFailedWrite(gaps)
      const restMs = Math.max(0, began + everyMs - performance.now())
      await new Promise<void>((resolve) => {
        wake = resolve
        setTimeout(resolve, restMs).unref()
      })
    }
  }
  const looping = loop()
  return {
    kind: 'running',
    writeProbe: {
      gap: () => writeGapSoFar(gaps, clock()),
      gapSincePreparation: () => writeGapSoFar(limitedGaps, clock()),
      beginPreparation: async () => {
        congestion = await watchCongestion(endpoints)
        congestion.follow(key.currentEndpoint())
      },
      endPreparation: () => {
        congestion?.stop()
        limitedGaps = newWriteGaps(clock())
      },
      ignoredMs: () => ignoredMs,
      takeTurnGap: () => {
        const ms = longestGapInTurn(gaps, clock())
        gaps = withTurnGapReset(gaps)
        return ms
      },
      stop: async () => {
        if (stoppedAt !== undefined) return
        stoppedAt = performance.now()
        congestion?.stop()
        ignoreCongestion()
        wake()
        await waitAtMost(Promise.allSettled([looping, key.settled()]), tryMs)
        await key.remove()
      },
    },
  }
}
