import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { Duplex } from 'node:stream'
import type { ClientChannel } from 'ssh2'
import { type ExecContext, runRemoteCommand } from '../../src/ssh/exec.js'
import { holdCommand } from '../../src/ssh/hold.js'
import { type HostSession, OpenFailure } from '../../src/ssh/host-session.js'
import type { ExitStatus, StartedCommand } from '../../src/ssh/session-channel.js'
import { ENVIRONMENT, quote } from '../../src/ssh/shell.js'
import { findTool } from '../e2e/support/tools.js'

interface Shell {
  readonly name: string
  readonly argv: readonly string[]
}

/**
 * A temporary directory that accepts no file, like a full one, but needs no root to set up. bash does not
 * fall back to /tmp, because a process has write permission on this directory.
 */
const FULL_DIRECTORY = '/proc/self/fd'

/** Returns bash 4.4 if it is installed. It also runs the scripts that a script starts with `sh`. */
const oldBash = (): readonly Shell[] => {
  const bash = findTool('bash')
  if ('missing' in bash) return []
  const start = `PATH=$0:$PATH TMPDIR=${FULL_DIRECTORY} exec sh "$@"`
  return [
    { name: 'bash 4.4 and a full /tmp', argv: ['/bin/sh', '-c', start, join(bash.path, '../../as-sh')] },
  ]
}

const ONLY_SHELL = process.env['ONLY_SHELL']

/**
 * The shells that hosts use as `sh`. Every script must work under all of them. script/test sets ONLY_SHELL to
 * dash, and the `slow` shard sets it to bash (vitest.config.ts).
 */
export const SHELLS: readonly Shell[] = [
  ...(ONLY_SHELL === 'bash' ? [] : [{ name: 'dash', argv: ['dash'] }]),
  ...(ONLY_SHELL === 'dash' ? [] : [{ name: 'bash --posix', argv: ['bash', '--posix'] }, ...oldBash()]),
]

/** The sync program that lib/durable.sh uses on this machine. */
export const SYNC = existsSync('/usr/bin/gnusync') ? 'gnusync' : 'sync'

/** A running local command: its pipes, and a way to signal all of its processes. */
export interface LocalCommand extends Pick<ChildProcess, 'stdin' | 'stdout' | 'stderr'> {
  kill(signal: NodeJS.Signals): void
}

/** A session whose commands can be inspected and killed while they run. */
export interface LocalSession extends HostSession {
  /** Command lines run so far. */
  readonly ran: readonly string[]
  /** The commands that are still running. */
  readonly running: ReadonlySet<LocalCommand>
}

/**
 * Presents the pipes of a process as an SSH channel. As under sshd, the process keeps running if the client
 * closes the channel.
 */
class LocalChannel extends Duplex {
  readonly stderr
  constructor(private readonly child: ChildProcess) {
    super({ autoDestroy: false, emitClose: false })
    const { stdin, stdout, stderr } = child
    this.stderr = stderr
    // The process may exit before it has read all of its input.
    stdin?.on('error', () => {})
    stdout?.on('data', (chunk) => this.push(chunk) || stdout.pause())
    stdout?.once('close', () => this.push(null))
    child.once('close', () => (this.readableEnded ? this.close() : this.once('end', () => this.close())))
  }
  override _read(): void {
    this.child.stdout?.resume()
  }
  override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
    this.child.stdin?.write(chunk, () => done())
  }
  override _final(done: () => void): void {
    this.child.stdin?.end()
    done()
  }
  close(): void {
    for (const pipe of [this.child.stdin, this.child.stdout, this.child.stderr]) pipe?.destroy()
    this.emit('close')
    this.removeAllListeners('close')
  }
}

/**
 * A HostSession on this machine. Scripts use the same code and command line as over SSH, and run as the
 * current user on real processes and files. Only the shell and its PATH are replaced. `env` is the
 * environment that a login would set.
 */
export const localSession = (
  shell: readonly string[] = ['sh'],
  env: NodeJS.ProcessEnv = { ...process.env, PATH: ENVIRONMENT.PATH },
): LocalSession => {
  const ran: string[] = []
  const running = new Set<LocalCommand>()
  const exec = async (asked: string): Promise<StartedCommand> => {
    ran.push(asked)
    const line = asked
      .replace(`PATH=${ENVIRONMENT.PATH}`, () => `PATH=${quote(env['PATH'] ?? '')}`)
      .replace(' sh -c ', () => ` ${shell.map(quote).join(' ')} -c `)
    // `exec` matches what bash does for the last command. A separate process group lets a signal reach all of
    // the command's processes.
    const child = spawn('/bin/sh', ['-c', `exec ${line}`], {
      env: { ...env, PATH: process.env['PATH'] },
      detached: true,
    })
    await once(child, 'spawn')
    const { stdin, stdout, stderr, pid = 0 } = child
    const command = {
      stdin,
      stdout,
      stderr,
      kill: (signal: NodeJS.Signals) => void process.kill(-pid, signal),
    }
    running.add(command)
    let ending: ExitStatus = { code: undefined, signal: undefined }
    child.once('exit', (code, signal) => (ending = { code: code ?? undefined, signal: signal ?? undefined }))
    child.once('close', () => running.delete(command))
    return { channel: new LocalChannel(child) as unknown as ClientChannel, exitStatus: () => ending }
  }
  const context: ExecContext = {
    pool: {
      sessions: { take: () => Promise.resolve(() => {}) },
      lost: () => undefined,
      exec: async (line) => ({ ...(await exec(line)), socket: new Duplex(), onLost: () => () => {} }),
      close: () => Promise.resolve(),
    },
    where: 'etcd-local (root@localhost:22)',
    sudo: false,
  }
  return {
    member: 'etcd-local',
    target: 'root@localhost:22',
    ran,
    running,
    run: (command) => runRemoteCommand(context, command),
    hold: (command) => holdCommand(context, command),
    ping: () => Promise.resolve(),
    openTcp: (address, port, timeoutMs) =>
      new Promise<Duplex>((resolve, reject) => {
        const socket = connect({ host: address, port, timeout: timeoutMs })
        socket.once('connect', () => resolve(socket))
        socket.once('timeout', () => reject(new OpenFailure('timeout', 'timed out')))
        socket.once('error', (error: NodeJS.ErrnoException) =>
          reject(new OpenFailure(error.code === 'ECONNREFUSED' ? 'refused' : 'failed', error.message)),
        )
      }),
    close: () => Promise.resolve(),
  }
}
