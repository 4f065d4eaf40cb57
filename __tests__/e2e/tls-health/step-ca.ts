import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'

const PASSWORD = 'a password'

/** A step-ca server with a root, an intermediate that signs, and the provisioner `ci`. */
export interface StepCa {
  /** Removed by `close`. */
  readonly folder: string
  /** The intermediate CA and the root, PEM. */
  readonly caFile: string
  /** The environment of a runner that may request certificates from it. */
  readonly runner: Readonly<Record<string, string>>
  /** Run a shell command on the CA's host or on the runner, and return its output. */
  onHost(line: string): Promise<string>
  onRunner(line: string): Promise<string>
  restart(): Promise<void>
  close(): Promise<void>
}

/** `tools`: paths of `step` and `step-ca`. */
export const startStepCa = async (tools: readonly string[]): Promise<StepCa> => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-step-ca-'))
  const PATH = [...tools.map(dirname), process.env['PATH']].join(':')
  const [host, runner] = ['host', 'runner'].map((name) => ({ PATH, HOME: join(dir, name) }))
  for (const { HOME } of [host!, runner!]) await mkdir(HOME)
  const shell = async (line: string, env: Readonly<Record<string, string>>): Promise<string> =>
    (await promisify(execFile)('bash', ['-e', '-c', line], { env, cwd: env['HOME'] })).stdout

  const address = `127.0.0.1:${await freePort()}`
  await writeFile(join(dir, 'password'), PASSWORD)
  await shell(
    `step ca init --deployment-type standalone --name Example --dns 127.0.0.1 --address ${address} \
    --provisioner ci --password-file ../password`,
    host!,
  )
  const authority = join(host!.HOME, '.step/certs')
  const root = join(authority, 'root_ca.crt')
  const caFile = join(dir, 'ca.pem')
  await writeFile(
    caFile,
    (await readFile(join(authority, 'intermediate_ca.crt'), 'utf8')) + (await readFile(root, 'utf8')),
  )

  let server: ChildProcess | undefined
  const stop = async (): Promise<void> => {
    if (server === undefined || server.exitCode !== null) return
    const over = once(server, 'exit')
    server.kill()
    await over
  }
  const restart = async (): Promise<void> => {
    await stop()
    server = spawn('step-ca', ['--password-file', '../password', '.step/config/ca.json'], {
      cwd: host!.HOME,
      env: host!,
      stdio: 'ignore',
    })
    await shell(
      'for try in $(seq 100); do step ca health 2>/dev/null && exit; sleep 0.1; done; step ca health',
      host!,
    )
  }
  await restart()
  return {
    folder: dir,
    caFile,
    restart,
    runner: runner!,
    onHost: (line) => shell(line, host!),
    onRunner: async (line) => {
      const fingerprint = (await shell(`step certificate fingerprint ${root}`, host!)).trim()
      const settings = { CA_URL: `https://${address}`, CA_FINGERPRINT: fingerprint, CA_PASSWORD: PASSWORD }
      return shell(line, { ...runner!, ...settings })
    },
    close: async () => {
      await stop()
      await rm(dir, { recursive: true, force: true })
    },
  }
}

const freePort = async (): Promise<number> => {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  server.close()
  return port
}
