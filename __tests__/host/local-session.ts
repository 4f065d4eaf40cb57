import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { connect } from 'node:net'
import { Duplex } from 'node:stream'
import type { ClientChannel } from 'ssh2'
import { type ExecContext, runRemoteCommand } from '../../src/ssh/exec.js'
import { holdCommand } from '../../src/ssh/hold.js'
import { type HostSession, OpenFailure } from '../../src/ssh/port.js'
import type { Ending, StartedCommand } from '../../src/ssh/session-channel.js'
import { ENVIRONMENT, quote } from '../../src/ssh/shell.js'

/**
 * The shells that hosts have as `sh`: each script has to run under both. ONLY_SHELL chooses one, so that
 * script/test tries dash, and the shard `slow` bash (vitest.config.ts).
 */
export const SHELLS: readonly { readonly name: string; readonly argv: readonly string[] }[] = [
  { name: 'dash', argv: ['dash'] },
  { name: 'bash --posix', argv: ['bash', '--posix'] },
].filter(({ argv: [shell] }) => shell === (process.env['ONLY_SHELL'] ?? shell))

/** The program that lib/durable.sh syncs with on this machine. */
export const SYNC = existsSync('/usr/bin/gnusync') ? 'gnusync' : 'sync'

/** A command that runs here: its pipes, and a signal for all of its processes. */
export interface LocalCommand extends Pick<ChildProcess, 'stdin' | 'stdout' | 'stderr'> {
  kill(signal: NodeJS.Signals): void
}

/** A session whose commands can be looked at and killed while they run. */
export interface LocalSession extends HostSession {
  /** Command lines run so far. */
  readonly ran: readonly string[]
  /** The commands that run now. */
  readonly running: ReadonlySet<LocalCommand>
}

/**
 * The pipes of a process as the channel of an SSH session. Closed from here, the process goes on without
 * them, as under sshd.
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
 * The port, on this machine: every script goes through the same code, and the same command line, as over SSH,
 * to real processes and files, as this user. Only the shell that runs it and its PATH are those given; `env`
 * is what a login would set.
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
    // `exec`, as bash does for the last command. A group of their own, so that a signal reaches all of its
    // processes.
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
    let ending: Ending = { code: undefined, signal: undefined }
    child.once('exit', (code, signal) => (ending = { code: code ?? undefined, signal: signal ?? undefined }))
    child.once('close', () => running.delete(command))
    return { channel: new LocalChannel(child) as unknown as ClientChannel, ending: () => ending }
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
