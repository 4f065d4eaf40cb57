/**
 * A member loses power at each sync of an operation. One run yields all these states: a stand-in for `sync`
 * waits while the lab saves the disks. Each state is then booted, and the run is repeated, which must also
 * remove all leftovers.
 * @module-tag long
 */
import { chmod } from 'node:fs/promises'
import { createServer } from 'node:net'
import { basename, join } from 'node:path'
import { inspect } from 'node:util'
import { describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { standIn } from '../hosts/stand-ins.js'
import type { Texts } from '../smoke/runs.js'
import { VERSION } from '../support/lab.js'
import { AUTHENTICATION, type PowerCluster, powerCluster } from './cluster.js'
import { addDisks, FILE_SYSTEMS, leftoversOn, usePowerLab } from './disks.js'

/**
 * Any process may commit the journal of ext4 or XFS, which puts new names on disk without their content. So
 * this does that first. btrfs has no such journal, and shows the state without a commit.
 */
const PAUSING_SYNC = standIn(
  'sync',
  `if [ -S /var/lib/lab-shared/sync ]; then
  commit=$(mktemp -d -p /var/tmp) && /usr/bin/sync "$commit" && rmdir "$commit"
  perl -e 'socket($s, 1, 1, 0); connect($s, pack("S Z108", 1, "/var/lib/lab-shared/sync")) and <$s>'
fi
exec /usr/bin/sync "$@"`,
)

/** Does `work`, saves the host's disks before each of its syncs, and returns the names of these states. */
const statesDuring = async (lab: Lab, host: number, work: () => Promise<unknown>): Promise<string[]> => {
  const names: string[] = []
  let saving: Promise<unknown> = Promise.resolve()
  const server = createServer((socket) => {
    const name = `sync-${names.length + 1}`
    names.push(name)
    saving = saving.then(() => lab.command('save', name, String(host)))
    const resume = () => socket.on('error', () => {}).end('\n')
    saving.then(resume, resume)
  })
  const path = join(lab.dir, 'hosts', String(host), 'shared/sync')
  await new Promise<void>((ready) => server.listen(path, ready))
  // The service user syncs too.
  await chmod(path, 0o777)
  await work().finally(() => new Promise((closed) => server.close(closed)))
  await saving
  return names
}

interface Operation {
  /** Prepares the cluster, and returns the inputs of the run. */
  readonly prepare: (cluster: PowerCluster) => Texts | Promise<Texts>
  /** The member stays stopped after a power loss in the middle, until the run is repeated. */
  readonly mayStayStopped?: true
}

const OPERATIONS: Readonly<Record<string, Operation>> = {
  // The hook makes the host record the member's turn.
  'an upgrade': { prepare: () => ({ version: VERSION, 'after-member': 'true' }) },
  'a move to another disk': { prepare: () => ({ 'data-dir': '/srv/etcd', 'move-data': 'true' }) },
  'enabling authentication': { prepare: () => AUTHENTICATION },
  'a restore': {
    prepare: async (cluster) => {
      const { snapshot = '', 'cluster-id': confirm = '' } = (await cluster.go('backup')).outputs
      return { operation: 'restore', 'restore-from': basename(snapshot), confirm }
    },
    mayStayStopped: true,
  },
}

const lab = usePowerLab()

describe.each(FILE_SYSTEMS)(
  'the next deploy recovers from a power loss at every sync on host %i (%s)',
  (host, fileSystem) => {
    test.for(Object.entries(OPERATIONS))(
      '%s',
      { timeout: 3_600_000 },
      async ([name, { prepare, mayStayStopped }]) => {
        await lab().command('wipe', String(host))
        await addDisks(lab(), [host], '/srv')
        const cluster = await powerCluster(lab(), [host])
        await cluster.go('deploy')
        await cluster.write()
        const inputs = await prepare(cluster)
        await lab().on(host, PAUSING_SYNC)
        await lab().command('flush', String(host))

        const states = await statesDuring(lab(), host, () => cluster.go('deploy', inputs))
        expect(states.length).toBeGreaterThan(3)
        // A test takes minutes, so it reports all states that fail.
        const failures: string[] = []
        for (const state of states) {
          try {
            await lab().command('load', state, String(host))
            await lab().command('boot', String(host))
            if (!mayStayStopped) await cluster.expectServing()
            await cluster.go('deploy', inputs)
            await cluster.expectServing()
            // Some scripts clean up after their run has ended.
            await expect.poll(() => leftoversOn(lab(), host), { timeout: 30_000 }).toEqual([])
          } catch (error) {
            failures.push(`after a power loss at ${state} of ${states.length}: ${inspect(error)}`)
          }
        }
        expect(failures.length, failures.join('\n')).toBe(0)
        console.log(`${name} on ${fileSystem}: ${states.length} cuts`)
      },
    )
  },
)
