import { execFileSync } from 'node:child_process'
import {
  chmodSync,
  chownSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Layout } from '../../src/cluster/desired.js'
import { armRollbackTimer, disarmRollbackTimer, rollBackNow } from '../../src/host/rollback-timer.js'
import { type StagedFiles, stageNext, swapStaged } from '../../src/host/staged-files.js'
import { changeState } from './change-state.js'
import { localSession } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'
import { stubSystemd } from './stub-systemd.js'

export const OLD = 'v3.5.16-aaaaaaaaaaaa'
export const NEW = 'v3.5.30-bbbbbbbbbbbb'
const LONG = 300

/** The files that a test stages by default. */
export const NEXT = {
  release: { version: '3.5.30', sha256: 'b'.repeat(64) },
  unit: 'new unit\n',
  ca: 'new ca\n',
  pair: { certificatePem: 'new cert\n', privateKeyPem: () => 'new key\n' },
} satisfies StagedFiles

export const put = (path: string, text: string, mode = 0o644): void => {
  writeFileSync(path, text)
  chmodSync(path, mode)
}

/** Waits until `done` returns true, and fails after 45 s. */
const until = async (done: () => boolean | Promise<boolean>): Promise<void> => {
  for (const end = Date.now() + 45_000; !(await done()); await sleep(20)) {
    if (Date.now() > end) throw new Error('it did not come to that')
  }
}

const isRunning = (pid: number): boolean => {
  try {
    return !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ')
  } catch {
    return false
  }
}

/** Creates a deployed member in a separate directory, with the next release already uploaded. */
export const oneMember = (shell: readonly string[]) => {
  const dir = privateDirectory('change-')
  const systemd = stubSystemd(dir)
  const layout: Layout = {
    binDir: join(dir, 'bin'),
    caDir: join(dir, 'ssl'),
    dataDir: join(dir, 'data'),
    walDir: '',
    serviceName: 'etcd',
    serviceUser: 'daemon',
  }
  const roots = { stateDir: join(dir, 'state'), unitDir: systemd.units }
  const env = { ...process.env, PATH: systemd.path }
  const session = localSession(shell, env)

  const install = (name: string, tools: readonly string[]): void => {
    const release = join(layout.binDir, '.etcd', name)
    mkdirSync(release, { recursive: true })
    for (const tool of tools) put(join(release, tool), `#!/bin/sh\necho ${name}\n`, 0o755)
    const rows = tools.map((tool) => {
      const stat = execFileSync('stat', ['-c', '%s %.9Z', join(release, tool)], { encoding: 'utf8' })
      return `${tool} sum version ${stat.trim()}\n`
    })
    writeFileSync(join(release, '.manifest'), rows.join(''))
  }
  const unit = join(roots.unitDir, 'etcd.service')
  const places = [unit, ...['ca.pem', 'etcd-key.pem', 'etcd.pem'].map((name) => join(layout.caDir, name))]

  mkdirSync(layout.caDir)
  install(OLD, ['etcd', 'etcdctl'])
  install(NEW, ['etcd', 'etcdctl', 'etcdutl'])
  for (const tool of ['etcd', 'etcdctl']) symlinkSync(`.etcd/${OLD}/${tool}`, join(layout.binDir, tool))
  put(unit, 'old unit\n')
  put(join(layout.caDir, 'ca.pem'), 'old ca\n')
  put(join(layout.caDir, 'etcd.pem'), 'old cert\n')
  put(join(layout.caDir, 'etcd-key.pem'), 'old key\n', 0o400)
  chownSync(join(layout.caDir, 'etcd-key.pem'), 1, 1)

  const stage = (files: StagedFiles = NEXT) => stageNext(siteOf(session, layout), files, roots)
  const arm = (seconds = LONG) => armRollbackTimer(siteOf(session, layout), seconds, roots)
  const swap = () => swapStaged(siteOf(session, layout), roots)
  return {
    folder: dir,
    layout,
    roots,
    systemd,
    session,
    env,
    unit,
    places,
    stage,
    arm,
    swap,
    state: join(roots.stateDir, 'etcd'),
    confirm: () => disarmRollbackTimer(siteOf(session, layout), '', roots),
    revert: () => rollBackNow(siteOf(session, layout), roots),
    where: () => changeState(session, layout, roots),
    /** Stages the files, starts the rollback timer and swaps the files in. */
    change: async (seconds = LONG): Promise<void> => {
      await stage()
      await arm(seconds)
      await swap()
    },
    /** The current rollback timer. Tests expire it explicitly, because no fixed wait suits every machine. */
    timer: () => {
      const pid = Number(readFileSync(join(systemd.units, 'etcd-deploy-revert-etcd.timer.pid'), 'utf8'))
      return {
        seconds: Number(readFileSync(`${systemd.log}.seconds`, 'utf8')),
        /** Expires the timer and waits for its rollback to finish. A stopped timer starts nothing. */
        runOut: async (): Promise<void> => {
          try {
            process.kill(pid, 'SIGUSR1')
          } catch {
            // The timer was already stopped.
          }
          await until(() => !isRunning(pid))
        },
      }
    },
    /** Returns everything that a rolling change replaces, with modes and owners. */
    hostState: (): unknown => ({
      links: ['etcd', 'etcdctl', 'etcdutl'].map((tool) => {
        const path = join(layout.binDir, tool)
        return lstatSync(path, { throwIfNoEntry: false }) ? readlinkSync(path) : undefined
      }),
      files: places.map((path) => {
        if (!existsSync(path)) return undefined
        const { mode, uid } = statSync(path)
        return [readFileSync(path, 'utf8'), (mode & 0o7777).toString(8), uid]
      }),
    }),
    restarts: (): number => readFileSync(systemd.log, 'utf8').split(/^restart /m).length - 1,
    /** Returns temporary files that a change left in shared directories. There should be none. */
    leftovers: (): readonly string[] =>
      [layout.caDir, roots.unitDir, layout.binDir].flatMap((path) =>
        readdirSync(path).filter((name) => /etcd-deploy|\.link-/.test(name)),
      ),
    remove: (): void => {
      for (const name of readdirSync(systemd.units).filter((entry) => entry.endsWith('.pid'))) {
        try {
          process.kill(Number(readFileSync(join(systemd.units, name), 'utf8')))
        } catch {
          // The process has already exited.
        }
      }
      // A detached reload may still write to the log, which would recreate a file during the deletion.
      renameSync(dir, `${dir}.gone`)
      rmSync(`${dir}.gone`, { recursive: true, force: true })
    },
  }
}
