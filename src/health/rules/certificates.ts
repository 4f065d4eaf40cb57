import { certificateDaysLeft, expiryProblem } from '../certificate-expiry.js'
import { type HealthRule, memberRule } from '../rule.js'

export const VALID_CERTIFICATES: HealthRule = memberRule({
  kind: 'certificates',
  title: 'No certificate is due for renewal',
  subject: 'when the certificates expire',
  signal: ({ certificates }) => certificates,
  evaluate: (members, { renewal, members: all }) => {
    if (renewal === undefined) return []
    const { inputs, now } = renewal
    const due = members.filter(({ signal }) => expiryProblem([signal], inputs, now))
    const problem = expiryProblem(
      due.map(({ signal }) => signal),
      inputs,
      now,
    )
    if (problem === undefined) return []
    const isRootCause = due.some(
      ({ signal, health }) => health.down && (certificateDaysLeft([signal], now) ?? 0) < 0,
    )
    const names = due.map(({ name }) => name)
    const scope = due.length < all.length && { evidence: `on ${names.join(', ')}` }
    return [
      { severity: isRootCause ? 'error' : 'warning', members: names, ...problem, ...scope, isRootCause },
    ]
  },
})
