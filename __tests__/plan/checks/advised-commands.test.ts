/** Paths that a host reports can contain anything, and users paste the advised commands into a root shell. */
import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { checkHost } from '../../../src/plan/checks/checks.js'
import * as w from '../fixtures.js'

const path = "/srv/ann's disk;echo $HOME"
const how = 'drwxrwx---, owner root'
const bare = w.bareHost(w.members[0]!)

/** Runs a command line in a shell, and returns the arguments that each program would receive. */
const callsOf = (line: string) => {
  const recorders = ['mount', 'chmod', 'chown', 'install', 'echo'].map(
    (name) => `${name}() { printf '%s\\t' ${name} "$@"; printf '\\n'; }`,
  )
  const output = execFileSync('sh', ['-c', [...recorders, line].join('\n')], { encoding: 'utf8' })
  return output
    .trimEnd()
    .split('\t\n')
    .map((call) => call.split('\t'))
}

test.each<[problem: string, change: Partial<HostObserved>, command: RegExp, calls: string[][]]>([
  ['an unmounted disk', { unmounted: [path] }, /\((.*)\) and run again/, [['mount', path]]],
  [
    'a noexec mount',
    { binDir: { ...bare.binDir, mount: { device: '8:1', point: path, type: 'ext4', noexec: true } } },
    /\((.*)\) and in/,
    [['mount', '-o', 'remount,exec', path]],
  ],
  [
    'a writable directory',
    { exposedParents: [{ of: 'data', path, how, isEtcds: false }] },
    /by root: (.*)/,
    [
      ['chmod', 'a+x,go-w', path],
      ['chown', 'root', path],
    ],
  ],
  [
    'an inaccessible directory',
    { capabilities: { lacks: [], systemd: 252, closed: [{ of: 'bin', path, how }] } },
    /^run (.*) there/,
    [['chmod', 'o+x', path]],
  ],
  [
    'fapolicyd',
    {
      capabilities: {
        lacks: [],
        systemd: 252,
        closed: [],
        fapolicyd: { binDir: path, nearest: path, allowed: [] },
      },
    },
    /run there: (.*) >>/,
    [
      ['install', '-d', path],
      ['echo', `allow perm=any all : dir=${path}/`],
    ],
  ],
])(
  'the shell command that is advised for %s passes the path as one argument',
  (_, change, command, calls) => {
    const host = { ...bare, ...change }
    const findings = checkHost({
      desired: w.desired,
      observed: w.observedState([host]),
      host,
      tasks: new Set(['bootstrap', 'install']),
    })
    expect(findings.map(({ next }) => callsOf(command.exec(next)![1]!))).toEqual([calls])
  },
)
