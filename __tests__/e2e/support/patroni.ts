/** A primary and a replica of PostgreSQL under Patroni on 127.0.0.1, with Patroni's default timings. */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chown, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { expect } from 'vitest'
import { freePort, type Storage } from './kube-apiserver.js'
import { findTool } from './tools.js'

export const NODES = ['p1', 'p2'] as const
export type NodeName = (typeof NODES)[number]

export const otherThan = (name: NodeName): NodeName => (name === 'p1' ? 'p2' : 'p1')

/** The paths of the two programs. Their companion tools are in the same directories. */
export interface Binaries {
  readonly patroni: string
  readonly postgres: string
}

/** Returns the two programs, and why this machine lacks them; `missing` is empty if it has both. */
export const findPatroni = (): Binaries & { readonly missing: string } => {
  const tools = [findTool('patroni'), findTool('postgresql')]
  const [patroni = '', postgres = ''] = tools.map((tool) => ('path' in tool ? tool.path : ''))
  return {
    patroni,
    postgres,
    missing: tools.flatMap((tool) => ('missing' in tool ? tool.missing : [])).join('; '),
  }
}

/** What PostgreSQL itself says. A demotion changes `startedAt`, and a promotion `timeline`. */
export interface ServerState {
  readonly isReplica: boolean
  readonly startedAt: string
  /** For a replica, the one that it streams; 0 if it does not. */
  readonly timeline: number
}

const STATE = `select json_build_object('isReplica', pg_is_in_recovery(), 'startedAt', pg_postmaster_start_time(),
  'timeline', case when pg_is_in_recovery()
    then coalesce((select received_tli from pg_stat_wal_receiver where status = 'streaming'), 0)
    else ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int end)`

const NOBODY = 65534
/** PostgreSQL refuses to run as root, and its programs may be in a home folder that others cannot enter. */
const AS_NOBODY = [
  `--reuid=${NOBODY}`,
  `--regid=${NOBODY}`,
  '--clear-groups',
  '--securebits=+no_setuid_fixup',
  '--inh-caps=+dac_read_search',
  '--ambient-caps=+dac_read_search',
]

export const PATIENTLY = { timeout: 180_000, interval: 1000 }

const isRunning = (child: ChildProcess): boolean => child.exitCode === null && child.signalCode === null

const end = async (child: ChildProcess | undefined): Promise<void> => {
  if (child && isRunning(child) && child.kill()) await once(child, 'close')
}

export type Patroni = Awaited<ReturnType<typeof startPatroni>>

/**
 * Starts both nodes, and waits until p2 streams from p1. Throws with their logs if it does not. Without
 * `tls`, they use plain HTTP.
 */
export const startPatroni = async (
  programs: Binaries,
  { addresses, tls }: Pick<Storage, 'addresses'> & Partial<Storage>,
) => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-patroni-'))
  await chown(dir, NOBODY, NOBODY)
  const bin = dirname(programs.postgres)
  const env = { PATH: '/usr/bin:/bin', HOME: dir, LD_LIBRARY_PATH: join(bin, '../libraries') }
  const options = { cwd: dir, env }
  const write = async (name: string, text: string): Promise<string> => {
    await writeFile(join(dir, name), text)
    return join(dir, name)
  }
  const etcd3 = {
    hosts: addresses.map((address) => `${address}:2379`),
    ...(tls && {
      protocol: 'https',
      cacert: await write('ca.pem', tls.ca),
      cert: await write('client.pem', tls.cert),
      key: await write('client-key.pem', tls.key),
    }),
  }
  const ports = { p1: 0, p2: 0 }
  const daemons: Partial<Record<NodeName, ChildProcess>> = {}
  const logs = { p1: '', p2: '' }

  const configure = async (name: NodeName): Promise<void> => {
    ports[name] = await freePort()
    const [api, sql] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${ports[name]}`]
    const settings = {
      scope: 'pg',
      name,
      etcd3,
      restapi: { listen: api, connect_address: api },
      bootstrap: { dcs: { postgresql: { use_pg_rewind: true } }, initdb: ['data-checksums', 'no-sync'] },
      watchdog: { mode: 'off' },
      postgresql: {
        listen: sql,
        connect_address: sql,
        bin_dir: bin,
        data_dir: join(dir, name),
        authentication: { superuser: { username: 'postgres' }, replication: { username: 'replicator' } },
        pg_hba: ['host all all 127.0.0.1/32 trust', 'host replication all 127.0.0.1/32 trust'],
        parameters: { unix_socket_directories: '', shared_buffers: '16MB', jit: 'off' },
        basebackup: { checkpoint: 'fast' },
      },
    }
    await write(`${name}.yml`, JSON.stringify(settings))
  }
  const start = (name: NodeName): void => {
    const daemon = spawn('setpriv', [...AS_NOBODY, programs.patroni, `${name}.yml`], options)
    for (const stream of [daemon.stdout, daemon.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (logs[name] += text))
    daemons[name] = daemon
  }
  /** PostgreSQL keeps running if Patroni is paused. */
  const stop = async (name: NodeName): Promise<void> => {
    const daemon = daemons[name]
    if (daemon && isRunning(daemon) && daemon.kill()) await once(daemon, 'exit')
  }
  /** Replaces the section `etcd3` in the files of both nodes. */
  const setEtcd = async (section: object): Promise<void> => {
    for (const name of NODES) {
      const settings = JSON.parse(await readFile(join(dir, `${name}.yml`), 'utf8')) as object
      await write(`${name}.yml`, JSON.stringify({ ...settings, etcd3: section }))
    }
  }
  const output = async (program: string, words: readonly string[]): Promise<string> =>
    (await promisify(execFile)(program, words, options)).stdout.trim()
  const login = (name: NodeName) => ['-AtX', `host=127.0.0.1 port=${ports[name]} user=postgres`]
  const sql = (name: NodeName, query: string) => output(join(bin, 'psql'), [...login(name), '-c', query])
  const stateOf = (name: NodeName): Promise<ServerState | undefined> =>
    sql(name, STATE).then(
      (text) => JSON.parse(text) as ServerState,
      () => undefined,
    )
  const states = async () => ({ p1: await stateOf('p1'), p2: await stateOf('p2') })
  const said = (): string =>
    NODES.map(
      (name) =>
        `${name}:\n${
          logs[name]
            .match(/^\d{4}-.*/gm)
            ?.slice(-40)
            .join('\n') ?? logs[name]
        }`,
    ).join('\n')
  const until = (what: string, isSo: () => boolean | Promise<boolean>): Promise<void> =>
    expect
      .poll(isSo, PATIENTLY)
      .toBe(true)
      .catch(() => Promise.reject(new Error(`in vain waited until ${what}\n${said()}`)))

  /** Waits until both nodes are idle and see a leader again, and returns the primary. */
  const settled = async (): Promise<NodeName> => {
    const seen = { p1: logs.p1.length, p2: logs.p2.length }
    const IDLE =
      /INFO: no action\. I am \(p\d\), (the leader with the lock|a secondary, and following a leader)/
    await until('both nodes are idle', () => NODES.every((name) => IDLE.test(logs[name].slice(seen[name]))))
    let now = await states()
    await until('the replica streams from the primary', async () => {
      const { p1, p2 } = (now = await states())
      return !!p1 && !!p2 && p1.isReplica !== p2.isReplica && p1.timeline === p2.timeline
    })
    return now.p1!.isReplica ? 'p2' : 'p1'
  }

  const writers: ChildProcess[] = []
  /** Inserts rows over one connection, which ends at the first error. */
  const startWriter = (name: NodeName) => {
    const psql = spawn(join(bin, 'psql'), [...login(name), '-q', '-v', 'ON_ERROR_STOP=1'], options)
    writers.push(psql)
    psql.stdin.end('insert into writes default values returning id \\watch 0.2\n')
    let [rows, errors] = ['', '']
    psql.stdout.setEncoding('utf8').on('data', (text: string) => (rows += text))
    psql.stderr.setEncoding('utf8').on('data', (text: string) => (errors += text))
    return async (): Promise<{ readonly errors: string; readonly ids: readonly string[] }> => {
      await end(psql)
      return { errors, ids: rows.match(/^\d+$/gm) ?? [] }
    }
  }

  const remove = async (): Promise<void> => {
    await Promise.all([...writers.map(end), ...NODES.map(stop)])
    for (const name of NODES) {
      const isUp = await readFile(join(dir, name, 'postmaster.pid')).then(Boolean, () => false)
      if (isUp)
        await output('setpriv', [...AS_NOBODY, join(bin, 'pg_ctl'), 'stop', '-m', 'immediate', '-D', name])
    }
    await rm(dir, { recursive: true, force: true })
  }

  try {
    await configure('p1')
    start('p1')
    await until('p1 leads', () => logs.p1.includes('the leader with the lock'))
    await sql('p1', 'create table writes (id serial primary key)')
    await configure('p2')
    start('p2')
    await settled()
  } catch (error) {
    await remove()
    throw error
  }
  const patronictl = (...words: readonly string[]): Promise<string> =>
    output(join(dirname(programs.patroni), 'patronictl'), ['-c', 'p1.yml', ...words])

  /**
   * Neither server may restart or change its role or timeline meanwhile, and no write may fail or be lost.
   */
  const unnoticed = async (what: string, primary: NodeName, work: () => Promise<unknown>): Promise<void> => {
    const before = await states()
    const stopWriter = startWriter(primary)
    await work()
    await settled()
    const { errors, ids } = await stopWriter()
    expect({ errors, ...(await states()) }, `${what}\n${said()}`).toEqual({ errors: '', ...before })
    expect(ids.length).toBeGreaterThan(10)
    const stored = () => sql(otherThan(primary), `select count(*) from writes where id in (${ids.join()})`)
    await expect.poll(stored, { timeout: 30_000 }).toBe(String(ids.length))
  }
  return { start, stop, setEtcd, patronictl, sql, states, settled, until, unnoticed, logs, remove }
}
