/** The input of a health rule: a value, or the reason why it is missing. Every `Answer` is a reading. */
export type Reading<Value> = { readonly ok: true; readonly value: Value } | MissingReading

export interface MissingReading {
  readonly ok: false
  /** A clause, which also explains how to enable the check if that is possible. */
  readonly reason: string
  /**
   * A read failed that normally works, which causes the warning `unchecked`. Absent if the lack results from
   * the mode of the check or from the cluster's setup, and therefore also occurs in a healthy cluster.
   */
  readonly isUnexpected?: boolean
}

export const readingOf = <Value>(value: Value): Reading<Value> => ({ ok: true, value })
export const unavailable = (reason: string): MissingReading => ({ ok: false, reason })
export const failedReading = (reason: string): MissingReading => ({ ok: false, reason, isUnexpected: true })
