import type { CommandLine } from './command-line/arguments.js'
import { main } from './main.js'
import { clusterNamesToComplete } from './terminal/cluster-names.js'

/** Runs a subcommand other than help, and sets the exit status. */
export const runCommandLine = async (commandLine: CommandLine): Promise<void> => {
  const { command, argument } = commandLine
  if (command === 'replay') {
    const { replayFile } = await import(/* webpackChunkName: "planner" */ './replay.js')
    process.exitCode = replayFile(argument || undefined)
  } else if (command === 'etcdctl') {
    const { etcdctlCommand } = await import(/* webpackChunkName: "terminal" */ './terminal/etcdctl.js')
    await etcdctlCommand(commandLine)
  } else if (command === 'logs') {
    const { logsCommand } = await import(/* webpackChunkName: "terminal" */ './terminal/logs.js')
    await logsCommand(commandLine)
  } else if (command === 'init') {
    const { init } = await import(/* webpackChunkName: "init" */ './init/init.js')
    const { findRoute } = await import(/* webpackChunkName: "terminal" */ './terminal/ssh-route.js')
    const { findLoginForInit } = await import(/* webpackChunkName: "terminal" */ './terminal/find-keys.js')
    process.exitCode = await init(commandLine, {
      findRoute: (read) => findRoute(read, process.env),
      findLogin: findLoginForInit,
    })
  } else if (command === 'completion') process.stdout.write(clusterNamesToComplete(process.env))
  else await main(commandLine)
}
