import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import type { Command } from '../../src/ssh/host-session.js'
import { localSession, SYNC } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'
import { processOf } from './unprivileged-user.js'

const SYSTEM_PATHS =
  /(?<![\w.-])\/(?:etc\/systemd\/system|run\/(?:etcd-deploy|systemd)|var\/lib\/etcd-deploy)/g

/**
 * Logs the calls that change the etcd service. It runs if the file `active` exists, and a file
 * `fail-VERB` fails that verb. `start-env` shows whether a start had the flag that forces a new cluster,
 * and `loaded` holds the drop-ins as of the last reload.
 */
const SYSTEMCTL = `case $1 in
  show)
    case $* in *MainPID*) echo MainPID=0 ;; esac
    case $* in *LoadState*) echo LoadState=loaded ;; esac
    case $* in *ActiveState*) [ -e "$root/active" ] && echo ActiveState=active || echo ActiveState=inactive ;; esac ;;
  daemon-reload) cat "$root"/etc/systemd/system/etcd.service.d/*.conf >"$root/loaded" 2>/dev/null || : ;;
  is-active) [ -e "$root/active" ] ;;
  start | restart | stop | enable | disable)
    case $* in *' etcd.service') echo "$1" >>"$root/calls" ;; *) exit 0 ;; esac
    case $1 in *start) { cat "$root"/run/*.env 2>/dev/null || echo plain; } >>"$root/start-env" ;; esac
    [ ! -e "$root/fail-$1" ] ;;
esac`

/**
 * A host in a private directory, for the scripts that have fixed paths below /etc, /run and /var/lib. Those
 * paths are moved into the directory. The member's data is in `data`, and its WAL in `log/wal`.
 */
export const sandbox = (shell: readonly string[]) => {
  const root = privateDirectory('sandbox-')
  onTestFinished(() => rmSync(root, { recursive: true }))
  const path = (name: string): string => join(root, name)
  const put = (name: string, text = '', mode = 0o644): void => {
    mkdirSync(dirname(path(name)), { recursive: true })
    writeFileSync(path(name), text, { mode })
  }
  const stub = (name: string, text: string): void =>
    put(`stub/${name}`, `#!/bin/sh\nroot='${root}'\n${text}\n`, 0o755)
  stub('systemctl', SYSTEMCTL)
  // Test data need not be durable.
  for (const name of [SYNC, 'systemd-run', 'systemd-cat', 'restorecon']) stub(name, '')
  for (const name of ['run/etcd-deploy', 'run/systemd/system', 'etc/systemd/system'])
    mkdirSync(path(name), { recursive: true })
  put('calls')
  put('data/member/snap/db', 'old')
  put('log/wal/0.wal', 'old')
  const local = localSession(shell, { ...process.env, PATH: `${path('stub')}:${process.env['PATH']}` })
  const moved = (text: string): string => text.replace(SYSTEM_PATHS, (found) => root + found)
  // No test releases a lock on the database, so the scripts need not wait for that.
  const run = ({ script, args = [], ...command }: Command) =>
    local.run({
      ...command,
      script: moved(script).replaceAll('flock -w 5 ', 'flock -n '),
      args: args.map(moved),
    })
  const layout = { serviceUser: 'root', dataDir: path('data'), walDir: path('log') }
  const read = (name: string): string => readFileSync(path(name), 'utf8')
  return {
    site: siteOf({ member: local.member, target: local.target, run }, layout),
    path,
    put,
    stub,
    read,
    calls: (): readonly string[] => read('calls').split('\n').filter(Boolean),
    /** Returns the content of each data file by path. */
    data: (): Record<string, string> =>
      Object.fromEntries(
        execFileSync('find', ['data', 'log', '-type', 'f'], { cwd: root, encoding: 'utf8' })
          .split('\n')
          .filter(Boolean)
          .map((name) => [name, read(name)]),
      ),
  }
}

export type Sandbox = ReturnType<typeof sandbox>

export const STATE = 'var/lib/etcd-deploy/etcd'
export const DROP_INS = 'etc/systemd/system/etcd.service.d'

/** The data files of a member whose directories have this suffix. */
export const dataFiles = (suffix = '', text = 'old'): Record<string, string> => ({
  [`data/member${suffix}/snap/db`]: text,
  [`log/wal${suffix}/0.wal`]: text,
})

/** Locks the database until the end of the test, as a running etcd does. */
export const lockDatabase = async ({ path }: Sandbox): Promise<void> => {
  const holder = await processOf(`exec 9<'${path('data/member/snap/db')}' && flock 9 || exit`, 0)
  onTestFinished(() => void holder.kill())
}
