import { clocksAgree, describeSkew } from '../../cluster/facts/clock.js'
import { hostReading } from '../host-readings.js'
import { memberRule } from '../rule.js'

export const CLOCKS_IN_SYNC = memberRule({
  kind: 'clock',
  title: "The hosts' clocks agree",
  subject: 'clocks',
  reading: (member) => hostReading(member, 'clock'),
  evaluate: (members) => {
    // The reference is the clock that most hosts agree with. The runner's clock only breaks a tie.
    const [reference] = members
      .map(({ name, reading }) => ({
        name,
        reading,
        votes: members.filter((other) => clocksAgree(reading, other.reading)).length,
      }))
      .toSorted(
        (a, b) => b.votes - a.votes || Math.abs(a.reading.clockSkewMs) - Math.abs(b.reading.clockSkewMs),
      )
    if (reference === undefined) return []
    return members
      .filter(({ reading }) => !clocksAgree(reading, reference.reading))
      .map(({ name, reading }) => ({
        severity: 'warning',
        members: [name],
        cause: `the clock of ${name} is out of sync`,
        evidence: `about ${describeSkew(reading.clockSkewMs - reference.reading.clockSkewMs)} that of ${reference.name}`,
        next: `synchronize the hosts' clocks with NTP; timedatectl on ${name} shows the current state`,
      }))
  },
})
