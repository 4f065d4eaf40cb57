import { openClustersFile } from '../inputs/chosen-cluster.js'
import { readTextFile } from '../inputs/source.js'
import { CLUSTER_NAME, variableOf } from '../inputs/table.js'
import { expandTilde } from '../inputs/tilde.js'

/**
 * Returns the cluster names in etcd-clusters.yml, one per line, for shell completion. Empty if there is no
 * such file. Invalid names are omitted, because bash expands each name.
 */
export const clusterNamesToComplete = (env: NodeJS.ProcessEnv): string => {
  const config = expandTilde(env[variableOf('config')] ?? '', env)
  const request = { config, cluster: '', hasHosts: false, isTerminal: true, env, readFile: readTextFile }
  const clusters = openClustersFile(request)?.clusters ?? []
  return clusters.flatMap(({ name }) => (CLUSTER_NAME.test(name) ? `${name}\n` : [])).join('')
}
