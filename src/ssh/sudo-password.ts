/**
 * Answers sudo's password prompt. The password is sent only in reply to a prompt, and a command's input only
 * after the command has started, so neither can be read in place of the other. shell.ts has the host's side.
 */
import type { SshTarget } from '../cluster/member.js'
import { formatDuration } from '../time/format.js'
import type { Execution } from './execution.js'
import { STORED_NOISE_BYTES, MAX_NOISE_BYTES } from './frame.js'
import { formatTarget } from './known-hosts.js'
import { sudoSignals } from './shell.js'
import { isDeniedBySudoers, rejectedPasswordFailure, stalledSudoFailure } from './sudo-failure.js'

/** The password for one login, shared by all its channels and connections. */
export interface SudoLogin {
  readonly user: string
  /** The account whose password sudo has asked for. */
  account?: string | undefined
  /** True once sudo has rejected the password. It is never sent again, because PAM would lock the account. */
  isRejected: boolean
  /** Calls `attempt` after all earlier attempts have ended. `attempt` must not reject. */
  enqueue(attempt: (password: string) => Promise<void>): void
}

/** Returns the same SudoLogin for the same user, host and port. */
export type SudoLogins = (target: SshTarget) => SudoLogin

/** Returns undefined for an empty password. Reuse the result when you connect again. */
export const createSudoLogins = (password: string): SudoLogins | undefined => {
  if (password === '') return undefined
  const logins = new Map<string, SudoLogin>()
  return (target) => {
    let queue = Promise.resolve()
    const login = logins.get(formatTarget(target)) ?? {
      user: target.user,
      isRejected: false,
      enqueue: (attempt) => void (queue = queue.then(() => attempt(password))),
    }
    logins.set(formatTarget(target), login)
    return login
  }
}

/** Independent of the command's own limit, which can be shorter than PAM's delay after a wrong password. */
const AUTH_TIMEOUT_MS = 30_000

/** Matches the account name in front of the prompt's mark (see `sudoPrefix` in shell.ts). */
const ACCOUNT = /<([\w.@$\\-]{1,256})>$/

/**
 * Waits until sudo has started the command or has exited, and sends the password if sudo asks for it. Rejects
 * with Failure if sudo rejects the password or does not respond, or if the connection is lost.
 */
export const authenticateToSudo = async (
  execution: Execution,
  login: SudoLogin,
  where: string,
): Promise<Execution> => {
  const { channel, mark, ended } = execution
  const { prompt, started } = sudoSignals(mark)
  const stdout: Buffer[] = []
  const stderr: Buffer[] = []
  let state: 'waiting' | 'asked' | 'answered' | 'done' = 'waiting'
  let bytes = 0
  /** The end of what the login and sudo have printed on stderr since the last prompt. */
  let messages = ''
  let timer: NodeJS.Timeout | undefined
  const outcome = new Promise<void>((resolve, reject) => {
    const finish = (failure?: Error): void => {
      if (state === 'done') return
      state = 'done'
      if (!failure) return resolve()
      execution.abandon()
      reject(failure)
    }
    const finishAsRejected = (): void => {
      login.isRejected = true
      finish(rejectedPasswordFailure(login.user, where, login.account))
    }
    const answer = async (password: string): Promise<void> => {
      if (state !== 'asked') return
      if (login.isRejected) return finishAsRejected()
      state = 'answered'
      channel.write(`${password}\n`)
      await outcome.catch(() => {})
    }
    const readMessages = (chunk: Buffer): void => {
      const text = messages + chunk.toString('latin1')
      const start = text.indexOf(started)
      if (start >= 0) {
        stderr.push(Buffer.from(text.slice(start + started.length), 'latin1'))
        // An empty line tells the relay in front of sudo's stdin that the command's own input follows.
        channel.write('\n')
        return finish()
      }
      messages = text.split(prompt).at(-1)!.slice(-STORED_NOISE_BYTES)
      if (!text.includes(prompt)) return
      login.account ??= ACCOUNT.exec(text.slice(0, text.indexOf(prompt)))?.[1]
      if (state === 'answered') return finishAsRejected()
      state = 'asked'
      login.enqueue(answer)
    }
    const giveUp = (why: string): void =>
      finish(stalledSudoFailure(login.user, where, why, Buffer.from(messages, 'latin1').toString()))
    channel.stderr.on('data', (chunk: Buffer) =>
      state === 'done' ? stderr.push(chunk) : readMessages(chunk),
    )
    channel.on('data', (chunk: Buffer) => {
      stdout.push(chunk)
      bytes += chunk.length
      if (bytes > MAX_NOISE_BYTES) giveUp('the login printed too much output before sudo started the command')
    })
    const timeoutMessage = `sudo did not start the command within ${formatDuration(AUTH_TIMEOUT_MS)}`
    timer = setTimeout(giveUp, AUTH_TIMEOUT_MS, timeoutMessage)
    ended.then(({ code }) => {
      if (state === 'done') return
      // With passwd_tries=1, and for some PAM errors, sudo exits instead of asking again. The wording varies.
      if (state === 'answered' && code === 1 && !isDeniedBySudoers(messages)) return finishAsRejected()
      // The caller explains any other refusal from sudo's output, as it does without a password.
      stderr.push(Buffer.from(messages, 'latin1'))
      finish()
    }, finish)
  })
  await outcome.finally(() => clearTimeout(timer))
  return withBufferedOutput(execution, stdout, stderr)
}

/** Returns an execution whose reader first gets the output that has arrived during the authentication. */
const withBufferedOutput = (execution: Execution, stdout: Buffer[], stderr: Buffer[]): Execution => ({
  ...execution,
  read: (onStdout, onStderr) => {
    execution.channel.removeAllListeners('data')
    execution.channel.stderr.removeAllListeners('data')
    execution.read(onStdout, onStderr)
    for (const chunk of stdout.splice(0)) onStdout(chunk)
    for (const chunk of stderr.splice(0)) onStderr(chunk)
  },
})
