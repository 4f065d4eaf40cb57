import '../lib/uncaught-errors.js'
import { ETCD, updateTable } from './published-digests.js'

/**
 * Compares src/etcd/releases/release-digests.json with the digests that etcd publishes, and adds new ones
 * (script/generate digests). Prints any follow-up work. Fails without writing if a pinned digest has changed.
 */
const PATH = 'src/etcd/releases/release-digests.json'

try {
  const { report, isRefused } = await updateTable(PATH, ETCD, new Date().toISOString().slice(0, 10))
  process.stdout.write(report)
  if (report === '') console.error(`${PATH} has every digest that etcd publishes`)
  if (isRefused) process.exitCode = 1
} catch (error) {
  console.error(`${(error as Error).message}; nothing was written`)
  process.exitCode = 1
}
