/** Paths that a host reports can contain anything, and users paste the advised commands into a root shell. */
import { expect, test } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { checkHost } from '../../../src/plan/checks/checks.js'
import * as w from '../world.js'

const path = "/srv/ann's disk;id"
const quoted = String.raw`'/srv/ann'\''s disk;id'`
const how = 'drwxrwx---, owner root'
const bare = w.bareHost(w.members[0]!)

test.each<[command: string, change: Partial<HostObserved>]>([
  [`mount ${quoted})`, { unmounted: [path] }],
  [
    `mount -o remount,exec ${quoted},`,
    { binDir: { ...bare.binDir, mount: { device: '8:1', point: path, type: 'ext4', noexec: true } } },
  ],
  [
    `chmod a+x,go-w ${quoted} && chown root ${quoted}`,
    { exposed: [{ of: 'data', path, how, isEtcds: false }] },
  ],
  [`chmod o+x ${quoted} `, { offers: { lacks: [], systemd: 252, closed: [{ of: 'bin', path, how }] } }],
])('advises %s', (command, change) => {
  const host = { ...bare, ...change }
  const findings = checkHost({
    desired: w.desired,
    observed: w.world([host]),
    host,
    works: new Set(['bootstrap']),
  })
  expect(findings.map(({ next }) => next)).toEqual([expect.stringContaining(command)])
})
