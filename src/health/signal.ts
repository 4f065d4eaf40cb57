/** What a health rule reads: a value, or the reason why there is none. Every `Answer` is a signal. */
export type Signal<Value> = { readonly ok: true; readonly value: Value } | Gap

export interface Gap {
  readonly ok: false
  /** A clause. It includes the way to check the rule, if there is one. */
  readonly reason: string
  /**
   * A read that should work has failed, which is the warning `unchecked`. Absent if the gap belongs to the
   * mode of the check, or to the way the cluster is set up, and so also occurs in a healthy cluster.
   */
  readonly isUnexpected?: boolean
}

export const knownSignal = <Value>(value: Value): Signal<Value> => ({ ok: true, value })
export const expectedGap = (reason: string): Gap => ({ ok: false, reason })
export const unexpectedGap = (reason: string): Gap => ({ ok: false, reason, isUnexpected: true })
