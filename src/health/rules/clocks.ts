import { clocksAgree, describeSkew } from '../../cluster/facts/clock.js'
import { hostSignal } from '../host-signals.js'
import { memberRule } from '../rule.js'

export const CLOCKS_IN_SYNC = memberRule({
  kind: 'clock',
  title: "The hosts' clocks agree",
  subject: 'clocks',
  signal: (member) => hostSignal(member, 'clock'),
  evaluate: (members) => {
    // The reference is the clock that most hosts agree with. The runner's clock only breaks a tie.
    const [reference] = members
      .map(({ name, signal }) => ({
        name,
        signal,
        votes: members.filter((other) => clocksAgree(signal, other.signal)).length,
      }))
      .toSorted(
        (a, b) => b.votes - a.votes || Math.abs(a.signal.clockSkewMs) - Math.abs(b.signal.clockSkewMs),
      )
    if (reference === undefined) return []
    return members
      .filter(({ signal }) => !clocksAgree(signal, reference.signal))
      .map(({ name, signal }) => ({
        severity: 'warning',
        members: [name],
        cause: `the clock of ${name} is out of sync`,
        evidence: `about ${describeSkew(signal.clockSkewMs - reference.signal.clockSkewMs)} that of ${reference.name}`,
        next: `synchronize the hosts' clocks with NTP; timedatectl on ${name} shows the current state`,
      }))
  },
})
