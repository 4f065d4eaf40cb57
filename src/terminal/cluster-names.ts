import { openClustersFile } from '../inputs/chosen-cluster.js'
import { readTextFile } from '../inputs/source.js'
import { CLUSTER_NAME, variableOf } from '../inputs/table.js'
import { expandTilde } from '../inputs/tilde.js'

/**
 * Returns the names in the etcd-clusters.yml that a command would use here, one per line, for a shell to
 * complete. Empty if there is none. bash expands each word, so only valid names are returned.
 */
export const clusterNamesToComplete = (env: NodeJS.ProcessEnv): string => {
  const config = expandTilde(env[variableOf('config')] ?? '', env)
  const wish = { config, cluster: '', hasHosts: false, isTerminal: true, env, readFile: readTextFile }
  const clusters = openClustersFile(wish)?.clusters ?? []
  return clusters.flatMap(({ name }) => (CLUSTER_NAME.test(name) ? `${name}\n` : [])).join('')
}
