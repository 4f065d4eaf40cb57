/** Keeps the members' databases in the page cache, as on a host with enough memory. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Lab } from '../lab/lab.js'

const TOOLS = join(import.meta.dirname, '../script/lib/tools')
const DATABASE = 'var/lib/etcd/member/snap/db'
const SKIP_THEM = 'To skip these upgrades, set BENCH_CLIENTS_MB=0.'

/** Returns the path of vmtouch. Throws if it is not installed. */
export const findVmtouch = (): string => {
  const { status, stdout, stderr } = spawnSync(TOOLS, ['path', 'vmtouch'], { encoding: 'utf8' })
  if (status === 0) return stdout.trim()
  throw new Error(`upgrades with a large database need vmtouch, and ${stderr.trim()}. ${SKIP_THEM}`)
}

/**
 * Runs `work` while the databases of `hosts` are locked in memory. Some virtual machines evict idle pages
 * within seconds, although they have free memory. A measurement then depends on what was evicted last.
 */
export const withDatabasesInMemory = async <T>(
  lab: Lab,
  hosts: readonly number[],
  work: () => Promise<T>,
): Promise<T> => {
  const files = hosts.map((host) => join(lab.dir, 'hosts', String(host), 'root', DATABASE))
  // setpriv releases the memory if the benchmark is killed. Without stdbuf, vmtouch buffers its only line.
  const command = ['--pdeathsig=KILL', 'stdbuf', '-oL', findVmtouch(), '-l', '-m', '100G', ...files]
  const locker = spawn('setpriv', command, { stdio: ['ignore', 'pipe', 'pipe'] })
  const closed = once(locker, 'close')
  try {
    // vmtouch only warns about a file that it cannot open, so any other line is a failure.
    const lines = [locker.stderr, locker.stdout].map((input) => once(createInterface({ input }), 'line'))
    const [line] = await Promise.race([...lines, closed])
    if (!String(line).startsWith('LOCKED ')) {
      throw new Error(
        `cannot lock the databases in memory: ${line}. Check that they fit and that root has CAP_IPC_LOCK, then use --resume. ${SKIP_THEM}`,
      )
    }
    return await work()
  } finally {
    locker.kill()
    await closed
  }
}
