/** The `etcdctl` subcommand. Only etcdctl writes to standard output. */
import type { CommandLine } from '../command-line/arguments.js'
import { readEtcdctlCall } from '../etcd/api/etcdctl-call.js'
import { runUsersEtcdctl } from '../run/etcdctl.js'
import { runSubcommand } from './subcommand.js'

/** The exit status if etcd-deploy itself fails, as with ssh. etcdctl uses 1 to 6, and 128. */
const OWN_FAILURE_STATUS = 255

/** Runs etcdctl against the cluster, and ends the process with its exit status. */
export const etcdctlCommand = (commandLine: CommandLine): Promise<void> =>
  runSubcommand(
    commandLine,
    { invalidInput: OWN_FAILURE_STATUS, failure: OWN_FAILURE_STATUS },
    async (open) => {
      const call = readEtcdctlCall(commandLine.etcdctlArgs ?? [], commandLine.beforeDashes)
      return runUsersEtcdctl(await open(), call, process)
    },
  )
