import type { HealthPolicy } from '../cluster/desired.js'
import { HEALTH_KINDS, RISK_KINDS } from '../health/kind.js'
import { listParser } from './list.js'
import { bad, didYouMean, good, type Parser } from './table.js'

/** Maintenance never fails a check. */
const VALUES = ['error', 'risk', 'warning', ...HEALTH_KINDS.filter((kind) => kind !== 'maintenance')]

const parseValues = listParser((text) => {
  if (VALUES.includes(text)) return good(text)
  const rule = 'is not error, risk, warning or a kind of finding that can fail a check (docs/health-rules.md)'
  return bad(text, `${rule}${didYouMean(text, VALUES)}`, 'certificates, disk-full')
})

/** Errors fail a check whatever the list contains. */
export const parseFailOn: Parser<Pick<HealthPolicy, 'failsOnWarning' | 'failsOnKinds'>> = (text) => {
  const parsed = parseValues(text)
  if (!parsed.ok) return parsed
  const values = parsed.value
  if (values.includes('warning')) return good({ failsOnWarning: true })
  const kinds = HEALTH_KINDS.filter(
    (kind) => values.includes(kind) || (values.includes('risk') && RISK_KINDS.includes(kind)),
  )
  return good(kinds.length > 0 ? { failsOnKinds: kinds } : {})
}
