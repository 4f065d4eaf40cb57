import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { createServer, type Server, type Socket } from 'node:net'
import { join } from 'node:path'
import { unpackShellWords } from '../src/ssh/shell.js'
import type { Lab } from './lab.js'

/**
 * What happens to a held SSH command:
 * - `run`: it runs normally.
 * - `count`: it runs, and the bytes of its input are counted.
 * - `orphan`: it runs with its full input, after its client has died.
 * - `starve`: it runs after its client has died, with no input.
 * - `drop`: it never runs.
 */
export type Fate = 'run' | 'count' | 'orphan' | 'starve' | 'drop'

/** An SSH command that is held on a host until the test decides what happens to it. */
export interface Asking {
  readonly host: number
  /** The command's label, without versions and paths: "restart etcd". */
  readonly name: string
}

export interface Gates {
  /**
   * Sets the function that decides on each later command. `read` receives the input size of a counted
   * command.
   */
  decide(fate: (asking: Asking) => Fate | Promise<Fate>, read?: (asking: Asking, bytes: number) => void): void
  close(): Promise<void>
}

/**
 * Intercepts all future SSH commands on these hosts. They run normally until `decide` is called. `reset`
 * removes the interception.
 */
export const openGates = async (lab: Lab, hosts: readonly number[]): Promise<Gates> => {
  let decideFate: (asking: Asking) => Fate | Promise<Fate> = () => 'run'
  let told: (asking: Asking, bytes: number) => void = () => {}
  const serve = async (host: number): Promise<Server> => {
    const directory = join(lab.dir, 'hosts', String(host))
    // On a host of the kind `power`, /var/lib/lab-gate is a link into this directory.
    const shared = join(directory, 'shared')
    const path = existsSync(shared) ? join(shared, 'gate') : join(directory, 'root/var/lib/lab-gate')
    await rm(path, { force: true })
    await lab.command('gate', String(host))
    const server = createServer((socket) => {
      const counted = told
      void askedOn(socket, host, decideFate, (asking, bytes) => counted(asking, bytes)).catch(
        (error: unknown) => {
          // Otherwise the command would wait forever for a decision, and `close` would wait for the command.
          socket.destroy()
          throw error
        },
      )
    })
    await new Promise<void>((ready) => server.listen(path, ready))
    return server
  }
  const servers = await Promise.all(hosts.map(serve))
  return {
    decide: (fate, read = () => {}) => {
      decideFate = fate
      told = read
    },
    close: async () => {
      await Promise.all(servers.map((server) => new Promise((done) => server.close(done))))
    },
  }
}

/**
 * Handles one command. The host sends its length, a newline and the command, and we reply with the decision.
 * For `count`, the host then sends the input size.
 */
const askedOn = async (
  socket: Socket,
  host: number,
  fateOf: (asking: Asking) => Fate | Promise<Fate>,
  read: (asking: Asking, bytes: number) => void,
): Promise<void> => {
  let text = ''
  const command = await new Promise<string | undefined>((resolve) => {
    // The length is in bytes, not characters.
    socket.setEncoding('latin1').on('error', () => {})
    socket.on('data', (piece: string) => {
      text += piece
      const at = text.indexOf('\n')
      if (at >= 0 && text.length - at - 1 >= Number(text.slice(0, at))) resolve(text.slice(at + 1))
    })
    socket.once('close', () => resolve(undefined))
  })
  if (command === undefined) return
  const asking = { host, name: nameOf(command) }
  const fate = await fateOf(asking)
  text = ''
  if (fate === 'count') socket.once('close', () => read(asking, Number(text) || 0))
  socket.write(`${fate}\n`)
}

/**
 * Extracts the label from `sh -c '...' 'etcd-deploy: LABEL' 'MARK' 'MARK' 'WORDS'...`, plus any etcdctl
 * subcommand.
 */
const nameOf = (command: string): string => {
  const [, label = 'something else', rest = ''] = /'etcd-deploy: ([^']*)'(.*)$/s.exec(command) ?? []
  const plain = label.replace(/ v?\d+\.\d+\.\d+/g, '').replace(/\/\S*\/([^/\s,]+)/g, '$1')
  if (!label.startsWith('run ')) return plain
  const pieces = [...rest.matchAll(/'([^']*)'/g)].map(([, piece = '']) => piece).slice(2)
  // The script is the first argument, and never matches this pattern.
  const words = [...unpackShellWords(pieces).matchAll(/ '([a-z-]+)'(?= |$)/g)].map(([, word]) => word)
  // The tools of an adopted member are started through additional shells.
  const name = [plain, ...words.filter((word) => !word?.startsWith('-') && word !== 'sh')].join(' ')
  // Give a call the same name with and without a login, which adds the user and `always` or `if-refused`.
  return name.replace(/ [a-z-]+ (?:always|if-refused)\b/g, '')
}
