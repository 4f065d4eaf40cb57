/** Gives a cluster a large database of small keys. */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, rm } from 'node:fs/promises'
import { connect } from 'node:http2'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { DATABASE } from '../__tests__/e2e/support/data-faults.js'
import { putMany } from '../__tests__/e2e/support/fill.js'
import { memberGateway } from '../__tests__/e2e/support/member-gateway.js'
import { encode } from '../campaign/protobuf.js'
import { grpcStream } from '../lab/grpc.js'
import { fetchBinaries, type Lab } from '../lab/lab.js'
import { prepareClients } from './clients.js'
import { pollFor } from './etcd-client.js'
import { VERSION } from './versions.js'

const CACHE = join(import.meta.dirname, '../.cache/bench')
const KEYS_IN_MB = 4000
const KEYS_AT_ONCE = 1000
const VALUE = 'x'.repeat(150)
/** The value of the oldest key, and of no other. */
export const OLD_VALUE = 'amount-is-100'

const execute = promisify(execFile)

/** About the size of a Kubernetes object. Two such values fill a page. */
export const OBJECT = { value: 'x'.repeat(1900), inMb: 480 }
const DIRECTORIES = 20
/** Holds 5% of the keys of `fillWithKeys`. */
export const FIRST_DIRECTORY = '/bench/0/'

/** Writes `mb` megabytes of 2 KB keys through the first member. */
export const fillWithKeys = async (lab: Lab, mb: number): Promise<void> => {
  const { addresses, tls } = await prepareClients(lab, 1, VERSION)
  const { ask, close } = memberGateway(addresses[0]!, tls, { timeoutMs: 60_000 })
  await putMany(ask, mb * OBJECT.inMb, (n) => `/bench/${n % DIRECTORIES}/${n}`, OBJECT.value).finally(close)
}

/** A TxnRequest's field for one put. */
const putField = (key: string, value: string): Buffer => encode({ 2: { 2: { 1: key, 2: value } } })

/** Applications do not write in the order of the keys, and that makes reading in this order expensive. */
const scatteredKey = (number: number): string =>
  `/keys/${String((number * 7_368_787) % 1e8).padStart(8, '0')}`

/** Returns the path of a snapshot of about `mb` megabytes. A single member without TLS fills it. */
const snapshotOf = async (mb: number): Promise<string> => {
  const path = join(CACHE, `small-keys-${mb}.db`)
  if (existsSync(path)) return path
  await mkdir(CACHE, { recursive: true })
  const [binaries, cwd] = [fetchBinaries(VERSION), await mkdtemp(join(tmpdir(), 'etcd-deploy-fill-'))]
  const urls = ['listen-client', 'advertise-client', 'listen-peer'].map(
    (name) => `--${name}-urls=http://127.0.0.1:0`,
  )
  const limits = [`--max-txn-ops=${KEYS_AT_ONCE}`, `--quota-backend-bytes=${2 ** 33}`, '--unsafe-no-fsync']
  const etcd = spawn(join(binaries, 'etcd'), [...urls, ...limits], { cwd, env: { GOGC: '400' } })
  const closed = once(etcd, 'close')
  try {
    let log = ''
    etcd.stderr.on('data', (chunk: Buffer) => (log += chunk.toString()))
    const address = await pollFor(() => /serving client traffic.*"address":"([^"]+)"/.exec(log)?.[1], 60_000)
    if (address === undefined) throw new Error(`etcd did not start: ${log}`)
    const session = connect(`http://${address}`)
    const write = (body: Buffer) => grpcStream(session, { method: 'KV/Txn', body, ms: 60_000 }, () => {})
    await write(putField('/balance', OLD_VALUE))
    // All puts have the same length, so one request is reused.
    const put = putField(scatteredKey(0), VALUE)
    const [body, keyAt] = [Buffer.alloc(put.length * KEYS_AT_ONCE, put), put.indexOf('/keys/')]
    for (let done = 0; done < mb * KEYS_IN_MB; done += KEYS_AT_ONCE) {
      for (let at = 0; at < KEYS_AT_ONCE; at++) body.write(scatteredKey(done + at), at * put.length + keyAt)
      await write(body)
    }
    session.destroy()
    await execute(join(binaries, 'etcdctl'), [`--endpoints=${address}`, 'snapshot', 'save', path], {
      env: {},
    })
    return path
  } finally {
    etcd.kill('SIGKILL')
    await closed
    await rm(cwd, { recursive: true })
  }
}

const onMachine = (lab: Lab, host: number, path: string): string =>
  join(lab.dir, 'hosts', String(host), 'root', path)

/**
 * Replaces the data of a deployed cluster with `mb` megabytes of 250-byte keys, from a snapshot that is filled
 * once and kept. `restore` would also verify it, which takes much longer.
 */
export const loadDatabase = async (lab: Lab, hosts: readonly number[], mb: number): Promise<void> => {
  const snapshot = await snapshotOf(mb)
  const onAll = (line: string) => Promise.all(hosts.map((host) => lab.on(host, line)))
  const peers = hosts
    .map((host) => lab.hosts[host - 1]!.address)
    .map((address) => [`etcd-${address}`, `https://${address}:2380`])
  await onAll('systemctl kill -s KILL etcd; systemctl stop etcd; rm -rf /var/lib/etcd/member')
  for (const [index, host] of hosts.entries()) {
    const [name, url] = peers[index]!
    await execute(join(fetchBinaries(VERSION), 'etcdutl'), [
      'snapshot',
      'restore',
      snapshot,
      `--data-dir=${onMachine(lab, host, '/var/lib/restored')}`,
      `--name=${name}`,
      `--initial-advertise-peer-urls=${url}`,
      `--initial-cluster=${peers.map((peer) => peer.join('=')).join()}`,
    ])
  }
  await onAll(
    'cd /var/lib && chown -R --reference=etcd restored && mv restored/member etcd && rmdir restored && sync && systemctl start etcd',
  )
}

/** The kernel drops no page that a process has mapped, so process_madvise(2) unmaps etcd's first. */
const EVICT = `
import ctypes, glob, os, sys
libc, PIDFD_OPEN, PROCESS_MADVISE, MADV_PAGEOUT = ctypes.CDLL(None), 434, 440, 21
for process in glob.glob('/proc/[0-9]*'):
    try:
        if os.readlink(process + '/ns/pid') != sys.argv[1] or open(process + '/comm').read() != 'etcd\\n': continue
    except OSError: continue
    file = os.open(process + '/root' + sys.argv[2], os.O_RDONLY)
    os.fsync(file)
    start = next(int(line.split('-')[0], 16) for line in open(process + '/maps') if line.endswith('snap/db\\n'))
    area = (ctypes.c_ulong * 2)(start, os.fstat(file).st_size)
    pidfd = libc.syscall(PIDFD_OPEN, int(process[6:]), 0)
    assert libc.syscall(PROCESS_MADVISE, pidfd, area, ctypes.c_size_t(1), MADV_PAGEOUT, 0) > 0
    os.posix_fadvise(file, 0, 0, os.POSIX_FADV_DONTNEED)
    sys.exit()
sys.exit('etcd does not run')`

/** Reads a member's database into the page cache, or removes it from there. */
export const setCache = async (lab: Lab, host: number, state: 'cached' | 'evicted'): Promise<void> => {
  if (state === 'cached') return void (await lab.on(host, `cat ${DATABASE} >/dev/null`))
  await execute('python3', ['-c', EVICT, (await lab.on(host, 'readlink /proc/1/ns/pid')).trim(), DATABASE])
}
