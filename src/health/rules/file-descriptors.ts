import { shell } from '../../advised-command.js'
import { combinedFinding, type MeasuredMember } from '../metrics.js'
import { OUTAGE_SYMPTOMS } from '../ranking.js'
import { type HealthRule, memberRule } from '../rule.js'
import { unavailable } from '../reading.js'
import { withCommas } from '../format.js'

/** etcd keeps this many descriptors for itself, and limits clients to the rest (server/embed/etcd.go). */
const RESERVED = 150

/** etcd logs its own warning at this share (server/etcdserver/metrics.go, monitorFileDescriptor). */
const WARNING_SHARE = 0.8

const NEXT = `find the client that holds the connections (${shell`ss -tn state established`} on the member's host) and restart it; if all are needed, raise LimitNOFILE of the service and run the restart operation`

export const FREE_DESCRIPTORS: HealthRule = memberRule({
  kind: 'file-descriptors',
  title: 'Every member has free file descriptors',
  subject: 'file descriptors',
  reading: ({ metrics }) =>
    metrics?.ok && metrics.value.descriptors.limit === 0
      ? unavailable('the metrics lack the limit')
      : metrics,
  evaluate: (members, { from }) => {
    const limited = members.filter(({ reading }) => reading.descriptors.limit > RESERVED)
    // The limit does not apply to the metrics port, so a successful read there says nothing about clients.
    const isExhausted = ({ health, reading: { descriptors } }: MeasuredMember): boolean =>
      descriptors.open >= descriptors.limit - RESERVED && (health.down || from === 'metrics')
    const isLow = ({
      reading: {
        descriptors: { open, limit },
      },
    }: MeasuredMember): boolean => open >= Math.min(WARNING_SHARE * limit, limit - RESERVED)
    return [
      ...combinedFinding(limited.filter(isExhausted), describeDescriptors, (names) => ({
        severity: 'error' as const,
        rootCauseOf: OUTAGE_SYMPTOMS,
        cause: `no file descriptors are left for new clients on ${names}`,
        next: NEXT,
      })),
      ...combinedFinding(
        limited.filter((member) => isLow(member) && !isExhausted(member)),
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

const describeDescriptors = ({ reading: { descriptors } }: MeasuredMember): string =>
  `${withCommas(descriptors.open)} of ${withCommas(descriptors.limit)} are in use, and etcd reserves ${RESERVED} for itself`
