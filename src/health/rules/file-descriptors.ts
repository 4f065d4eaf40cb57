import { shell } from '../../advised-command.js'
import { findingAmong, type MeasuredMember } from '../metrics.js'
import { OUTAGE } from '../ranking.js'
import { type HealthRule, memberRule } from '../rule.js'
import { expectedGap } from '../signal.js'
import { withCommas } from '../wording.js'

/** A client listener accepts this many connections fewer than the limit (etcd server/embed/etcd.go). */
const RESERVED = 150

/** etcd logs its own warning at this share (server/etcdserver/metrics.go, monitorFileDescriptor). */
const WARNING_SHARE = 0.8

const NEXT = `find the client that holds the connections (${shell`ss -tn state established`} on the member's host) and restart it; if all are needed, raise LimitNOFILE of the service and run the restart operation`

export const FREE_DESCRIPTORS: HealthRule = memberRule({
  kind: 'file-descriptors',
  title: 'Every member has free file descriptors',
  subject: 'file descriptors',
  signal: ({ metrics }) =>
    metrics?.ok && metrics.value.descriptors.limit === 0
      ? expectedGap('the metrics lack the limit')
      : metrics,
  evaluate: (members, { from }) => {
    const limited = members.filter(({ signal }) => signal.descriptors.limit > RESERVED)
    // The metrics port has no such limit, so a read there says nothing about clients.
    const isExhausted = ({ health, signal: { descriptors } }: MeasuredMember): boolean =>
      descriptors.open >= descriptors.limit - RESERVED && (health.down || from === 'metrics')
    const isLow = ({
      signal: {
        descriptors: { open, limit },
      },
    }: MeasuredMember): boolean => open >= Math.min(WARNING_SHARE * limit, limit - RESERVED)
    return [
      ...findingAmong(limited.filter(isExhausted), describeDescriptors, (names) => ({
        severity: 'error' as const,
        explains: OUTAGE,
        cause: `no file descriptors are left for new clients on ${names}`,
        next: NEXT,
      })),
      ...findingAmong(
        limited.filter((one) => isLow(one) && !isExhausted(one)),
        describeDescriptors,
        (names) => ({
          severity: 'warning' as const,
          cause: `few file descriptors are left for new clients on ${names}`,
          next: NEXT,
        }),
      ),
    ]
  },
})

const describeDescriptors = ({ signal: { descriptors } }: MeasuredMember): string =>
  `${withCommas(descriptors.open)} of ${withCommas(descriptors.limit)} are in use, and etcd reserves ${RESERVED} for itself`
