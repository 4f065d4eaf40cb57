import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { DirectoryMove } from '../../src/cluster/paths.js'
import { moveData, finishOrRollBackMove } from '../../src/host/move.js'
import { localSession, SYNC } from './local-session.js'
import { oneMember, put } from './one-member.js'
import { siteOf } from './site.js'

const LIMITS = { copyMs: 30_000, startMs: 30_000 }
export const MOVED = 'moved-20261219T005007Z'

/**
 * A running member with data in `old`. `new` and `fast` are on the same disk, and `disk` is on another.
 *
 * At each start, the stub etcd appends a line to the WAL that its unit specifies. Files in `path` inject
 * failures. With the new unit, `refuses` fails a start before that write, and `fails` fails it afterwards.
 * `power` holds the number of syncs and renames left before a simulated power loss.
 */
export const movingMember = (shell: readonly string[]) => {
  const host = oneMember(shell)
  const path = (name: string): string => join(host.folder, name)
  // /dev/shm is a separate file system.
  const disk = mkdtempSync('/dev/shm/move-data-')
  symlinkSync(disk, path('disk'))
  for (const name of ['old/member/wal', 'old/member/snap', 'new', 'fast', 'front'])
    mkdirSync(path(name), { recursive: true })
  put(path('old/member/wal/0.wal'), 'first\n')
  put(path('old/member/snap/db'), 'keys')
  put(host.unit, `${path('old/member/wal')}\n`)
  put(path('units/started'), '1')

  const front = (name: string, text: string): void =>
    put(
      path(`front/${name}`),
      `#!/bin/sh\nat='${host.folder}' PATH='${host.env.PATH}'\n[ ! -e "$at/off" ] || exit 1\n${text}\nexec ${name} "$@"\n`,
      0o755,
    )
  const countDown =
    '[ ! -f "$at/power" ] || { read -r n <"$at/power"; echo $((n - 1)) >"$at/power"; [ "$n" -gt 0 ] || { : >"$at/off"; exit 1; }; }'
  front('mv', countDown)
  // Skips the real sync, because test data need not be durable.
  front(SYNC, `${countDown}\nexit 0`)
  for (const name of ['cp', 'rm']) front(name, '')
  front(
    'systemctl',
    `case $* in
  'start --no-block '*) systemctl "$@" </dev/null >/dev/null 2>&1 & exit 0 ;;
  *ActiveState*' etcd.service') [ -f "$at/units/started" ] && echo ActiveState=active || echo ActiveState=inactive; exit 0 ;;
  'stop -- etcd.service') rm -f "$at/units/started"; exit 0 ;;
  'start -- etcd.service' | 'restart '*)
    read -r log <"$at/units/etcd.service"
    ! grep -q Assert "$at/units/etcd.service" && [ -f "$log/0.wal" ] || exit 1
    [ ! -e "$at/refuses" ] || [ "$1" = restart ] || exit 1
    echo "$1" >>"$log/0.wal"
    [ ! -e "$at/fails" ] || [ "$1" = restart ] || exit 1
    echo $$ >"$at/units/started"; exit 0 ;;
esac`,
  )
  const session = localSession(shell, { ...host.env, PATH: `${path('front')}:${host.env.PATH}` })
  const layout = { ...host.layout, serviceUser: 'root' }
  // The rollback unit runs with the PATH of the stub, and must find this systemctl too.
  const stub = path('stub/systemctl')
  const inner = readFileSync(stub, 'utf8').replace('\n', `\nPATH='${path('front')}':$PATH\n`)
  writeFileSync(stub, inner)

  return {
    ...host,
    path,
    /** Moves directories. `log` is the WAL directory after the move. */
    move: (log: string, ...moves: readonly DirectoryMove[]) =>
      moveData(
        siteOf(session, layout),
        {
          ...LIMITS,
          at: new Date('2026-12-19T00:50:07.123Z'),
          unit: `${path(log)}\n`,
          moves: moves.map(([from, to]) => [path(from), path(to)] as const),
        },
        host.roots,
      ),
    settle: () => finishOrRollBackMove(siteOf(session, layout), LIMITS, host.roots),
    /** Runs the rollback as systemd would at boot, before etcd starts. */
    boot: (): void => {
      for (const name of ['off', 'units/started']) rmSync(path(name), { force: true })
      const revert = join(host.state, 'previous/revert')
      if (existsSync(revert))
        execFileSync('sh', [revert], { env: { PATH: `${path('front')}:${host.env.PATH}` }, stdio: 'pipe' })
    },
    /** Returns the content of each data file by path. */
    data: (): Record<string, string> =>
      Object.fromEntries(
        execFileSync('find', ['old', 'new', 'fast', 'disk/', '-type', 'f'], { cwd: host.folder })
          .toString()
          .split('\n')
          .filter((name) => name !== '')
          .map((name) => [name, readFileSync(path(name), 'utf8').trim().replaceAll('\n', ' ')]),
      ),
    remove: (): void => {
      host.remove()
      rmSync(disk, { recursive: true })
    },
  }
}
