import { openClientPortAdvice } from '../../cluster/status/client-port.js'
import { type HealthRule, memberRule } from '../rule.js'

/** A firewall may admit only clients, so a closed port is reported only if another member's port is open. */
export const REACHABLE_CLIENT_PORTS: HealthRule = memberRule({
  kind: 'client-port',
  title: 'Another host reaches each client port',
  subject: 'whether the client port is reachable from other hosts',
  reading: ({ clientPort }) => clientPort,
  evaluate: (members) => {
    const open = members.filter(({ reading }) => reading.isOpen).map(({ name }) => name)
    const closed = open.length === 0 ? [] : members.filter(({ reading }) => !reading.isOpen)
    return closed.map(({ name, reading }) => ({
      severity: 'warning',
      members: [name],
      cause: `other hosts reach the client port of ${open.join(', ')}, but not that of ${name}`,
      evidence: reading.evidence,
      next: `${openClientPortAdvice(reading.address)}; if only clients may connect, use the same rule on every host`,
    }))
  },
})
