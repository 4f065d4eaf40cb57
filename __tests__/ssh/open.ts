import { PassThrough } from 'node:stream'
import { text } from 'node:stream/consumers'
import { expect } from 'vitest'
import type { SshTarget } from '../../src/cluster/member.js'
import { Failure } from '../../src/failure.js'
import type { Command, CommandResult, HostSession } from '../../src/ssh/host-session.js'
import { type OpenOptions, openSession } from '../../src/ssh/session.js'
import { type TestServer, userKey } from './server.js'

/** Returns options for connecting to a test server. */
export const optionsFor = (server: TestServer, more: Partial<OpenOptions> = {}): OpenOptions => ({
  auth: { privateKey: userKey },
  knownHosts: server.knownHosts,
  hostKeyChecking: 'strict',
  jumps: [],
  ...more,
})

export const targetOf = (server: TestServer, user = 'root'): SshTarget => ({
  user,
  host: '127.0.0.1',
  port: server.port,
})

export const open = (
  server: TestServer,
  more: Partial<OpenOptions> = {},
  user = 'root',
): Promise<HostSession> =>
  openSession({ ...optionsFor(server, more), member: 'etcd-a', target: targetOf(server, user) })

/** Runs a command with streamed stdout, and returns the collected result. */
export const streamed = async (session: HostSession, command: Command): Promise<CommandResult> => {
  const stdout = new PassThrough()
  const printed = text(stdout)
  const result = await session.run({ ...command, stdout })
  stdout.end()
  expect(result.stdout).toBe('')
  return { ...result, stdout: await printed }
}

/** Returns the Failure that `work` rejects with. Any other outcome fails the test. */
export const failureOf = async (work: Promise<unknown>): Promise<Failure> => {
  const error: unknown = await work.then(
    () => new Error('it succeeded'),
    (reason: unknown) => reason,
  )
  expect(error).toBeInstanceOf(Failure)
  return error as Failure
}
