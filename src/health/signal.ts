/** The input of a health rule: a value, or the reason why it is missing. Every `Answer` is a signal. */
export type Signal<Value> = { readonly ok: true; readonly value: Value } | Gap

export interface Gap {
  readonly ok: false
  /** A clause, which also explains how to enable the check if that is possible. */
  readonly reason: string
  /**
   * A read failed that normally works, which causes the warning `unchecked`. Absent if the gap results from
   * the mode of the check or from the cluster's setup, and therefore also occurs in a healthy cluster.
   */
  readonly isUnexpected?: boolean
}

export const knownSignal = <Value>(value: Value): Signal<Value> => ({ ok: true, value })
export const expectedGap = (reason: string): Gap => ({ ok: false, reason })
export const unexpectedGap = (reason: string): Gap => ({ ok: false, reason, isUnexpected: true })
