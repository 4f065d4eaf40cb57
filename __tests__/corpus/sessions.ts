/** SSH sessions that answer from a recording. If they wrap real sessions, they record missing replies. */
import { Duplex } from 'node:stream'
import { metricsGetter } from '../../src/observe/metrics-client.js'
import { type CommandResult, type HostSession, OpenFailure } from '../../src/ssh/host-session.js'
import type { Recording } from './recording.js'

export interface RecordedSessions {
  sessionTo(address: string, member: string): HostSession
  /** The requests that the recording lacks. Discovery tolerates some failures, so a test must check these. */
  readonly missing: ReadonlySet<string>
}

/** `live` has a real session for each address. Without it, nothing is sent anywhere. */
export const recordedSessions = (
  { replies }: Recording,
  live?: ReadonlyMap<string, HostSession>,
): RecordedSessions => {
  const missing = new Set<string>()
  /** The greetings of the temporary listeners that are open, by `ADDRESS:PORT`. They are random in each run. */
  const greetings = new Map<string, string>()

  const sessionTo = (host: string, member: string): HostSession => {
    const real = live?.get(host)
    const reply = async <T>(request: readonly unknown[], ask: (session: HostSession) => Promise<T>) => {
      const key = JSON.stringify([host, ...request])
      if (real && !(key in replies)) replies[key] = await ask(real)
      if (key in replies) return replies[key] as T
      missing.add(key)
      throw new Error(`the recording has no reply to ${key}`)
    }
    return {
      member,
      target: `root@${host}:22`,
      // The key omits the script, so a recording survives script changes that keep the output.
      run: async (command) =>
        withCurrentClock(
          await reply([command.label, command.args?.map(withoutScript), command.stdin], (session) =>
            session.run(command),
          ),
        ),
      hold: async (command) => {
        const [, port, greeting = ''] = command.args ?? []
        const held = await real?.hold(command)
        greetings.set(`${host}:${port}`, greeting)
        const release = async (): Promise<void> => {
          greetings.delete(`${host}:${port}`)
          await held?.release()
        }
        return { ended: new Promise(() => {}), release }
      },
      ping: () => Promise.resolve(),
      openTcp: async (address, port) => {
        const greeting = greetings.get(`${address}:${port}`)
        const failure = await reply(['connect', address, port, greeting !== undefined], (session) =>
          tryToConnect(session, address, port),
        )
        if (failure) throw new OpenFailure(failure.kind, failure.message)
        return connection(greeting, (path) =>
          reply(['GET', address, port, path], (session) => httpResponse(session, address, port, path)),
        )
      },
      close: () => Promise.resolve(),
    }
  }
  return { sessionTo, missing }
}

/** Some commands get another script as an argument. All scripts begin with lib/head.sh. */
const withoutScript = (argument: string): string => (argument.startsWith('set -u\n') ? 'SCRIPT' : argument)

/** Without this, the age of the recording would count as clock skew. */
const withCurrentClock = (result: CommandResult): CommandResult => ({
  ...result,
  stdout: result.stdout.replace(/^clock\t\d+/gm, `clock\t${Date.now()}000000`),
})

/** Returns null if the port accepts the connection. */
const tryToConnect = async (session: HostSession, address: string, port: number) => {
  try {
    ;(await session.openTcp(address, port, 3000)).destroy()
    return null
  } catch (error) {
    if (!(error instanceof OpenFailure)) throw error
    return { kind: error.kind, message: error.message }
  }
}

/** Returns the response to a GET, or an empty string. For metrics, keeps only etcd's gauges and counters. */
const httpResponse = async (session: HostSession, address: string, port: number, path: string) => {
  const ask = metricsGetter({ ...session, metricsUrl: `http://${address}:${port}` })
  const reply = await ask({ path, timeoutMs: 10_000 })
  if (reply.kind !== 'answered') return ''
  const body = path === '/metrics' ? reply.body.replace(/^(?:(?!etcd_)|\w+_bucket).*\n/gm, '') : reply.body
  return `HTTP/1.1 ${reply.status} Recorded\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`
}

/**
 * Returns a connection that sends a greeting, or answers one GET. It closes on a TLS handshake, which cannot
 * be replayed without the member's key, so the corpus does not know which certificate a member serves.
 */
const connection = (greeting: string | undefined, get: (path: string) => Promise<string>): Duplex => {
  const stream = new Duplex({
    read: () => {},
    write: (chunk: Buffer, _, done) => {
      done()
      if (chunk.length === 0) return
      const path = /^GET (\S+)/.exec(chunk.toString('latin1'))?.[1]
      if (path === undefined) return void stream.push(null)
      get(path).then(
        (response) => {
          stream.push(response)
          stream.push(null)
        },
        (error: Error) => stream.destroy(error),
      )
    },
  })
  if (greeting !== undefined) stream.push(`${greeting}\n`)
  return stream
}
