import { readdir, readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import type { Lab } from '../../../lab/lab.js'
import { shownLog } from '../../../lab/runner.js'

/** Samples process lists and temporary files repeatedly during a run. */
export interface SecretSampler {
  stop(): Promise<void>
  /** Maps each text seen to its source: command lines and environments of processes, and temporary files. */
  readonly seen: ReadonlyMap<string, string>
}

/** What was seen, and where. */
type Seen = readonly [text: string, where: string]

const EVERY_MS = 60
const MAX_FILE = 1 << 20
const STARTED = Date.now()

/**
 * Samples this machine's processes, which include the hosts', and the temporary files here and on the hosts.
 */
export const sampleSecrets = (lab: Lab, hosts: readonly number[]): SecretSampler => {
  const seen = new Map<string, string>()
  let on = true
  const loop = (async () => {
    while (on) {
      for (const [text, where] of await processTexts()) seen.set(text, where)
      await new Promise((next) => setTimeout(next, EVERY_MS))
    }
  })()
  const temporaries = (async () => {
    while (on) {
      const texts = await Promise.all([
        ...hosts.map(async (host): Promise<readonly Seen[]> => [
          [
            await lab.on(host, 'cat /tmp/* /var/tmp/* /dev/shm/* 2>/dev/null; true'),
            `a temporary file of host ${host}`,
          ],
        ]),
        fileTexts('/dev/shm'),
        fileTexts('/tmp'),
      ])
      for (const [text, where] of texts.flat()) seen.set(text, where)
      await new Promise((next) => setTimeout(next, EVERY_MS * 4))
    }
  })()
  return {
    seen,
    stop: async () => {
      on = false
      await Promise.all([loop, temporaries])
    },
  }
}

/** Returns where a line of the CA key, the SSH key or a member's key was found. */
export const secretsSeen = async (
  lab: Lab,
  sampler: SecretSampler,
  log: string,
  hosts: readonly number[],
): Promise<readonly string[]> => {
  const keys = await Promise.all([
    readFile(lab.ca.keyFile, 'utf8'),
    readFile(lab.ssh.keyFile, 'utf8'),
    ...hosts.map((host) => lab.on(host, 'cat /etc/kubernetes/ssl/etcd-key.pem')),
  ])
  const lines = keys.flatMap(bodyLines)
  if (lines.length < 20) throw new Error('the secrets to look for are not there')
  const journals = await Promise.all(hosts.map((host) => lab.on(host, 'journalctl --no-pager -o cat')))
  const texts: readonly Seen[] = [
    [shownLog({ log }), 'the log'],
    ...journals.map((text): Seen => [text, 'a journal']),
    ...sampler.seen,
  ]
  return texts.flatMap(([text, where]) => (lines.some((line) => text.includes(line)) ? [where] : []))
}

/** Every unencrypted OpenSSH key starts with this, including those of parallel tests. */
const OPENSSH = 'b3BlbnNzaC1rZXktdjEAAAAABG5vbmUAAAAEbm9uZQAAAAAAAAAB'

const bodyLines = (pem: string): readonly string[] =>
  pem.split('\n').filter((line) => line.length > 30 && !line.startsWith('-----') && !line.startsWith(OPENSSH))

const processTexts = async (): Promise<readonly Seen[]> => {
  const pids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name))
  const read = (file: string): Promise<string> => readFile(file, 'latin1').catch(() => '')
  const texts = await Promise.all(
    pids.map(async (pid): Promise<Seen> => {
      const command = await read(`/proc/${pid}/cmdline`)
      const environment = await read(`/proc/${pid}/environ`)
      // The action's own environment holds the inputs, because a runner has no other way to pass them. Its
      // children must not inherit them. The command line is read twice, because a process may have become the
      // action between the two reads.
      const isOurs = [command, await read(`/proc/${pid}/cmdline`)].some((line) =>
        /dist\/(index|post)\.js/.test(line),
      )
      const [program = ''] = command.split('\0')
      return [isOurs ? command : command + environment, `process ${pid}, ${program}`]
    }),
  )
  return texts.filter(([text]) => text !== '')
}

/** Texts of the small files in a folder that were written since this process started. */
const fileTexts = async (dir: string): Promise<readonly Seen[]> => {
  const entries = await readdir(dir, { recursive: true, withFileTypes: true }).catch(() => [])
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name))
  return Promise.all(
    paths.map(async (path): Promise<Seen> => {
      const facts = await stat(path).catch(() => undefined)
      const ours = facts !== undefined && facts.size < MAX_FILE && facts.mtimeMs > STARTED
      return [ours ? await readFile(path, 'latin1').catch(() => '') : '', path]
    }),
  )
}
