import type { CommandLine } from './command-line/arguments.js'
import { main } from './main.js'
import { clusterNamesToComplete } from './terminal/cluster-names.js'

/** Runs a command that needs more than a text of help, and sets the exit status. */
export const runCommandLine = async (commandLine: CommandLine): Promise<void> => {
  const { asksFor, about } = commandLine
  if (asksFor === 'replay') {
    const { replayFile } = await import(/* webpackChunkName: "planner" */ './replay.js')
    process.exitCode = replayFile(about || undefined)
  } else if (asksFor === 'etcdctl') {
    const { etcdctlCommand } = await import(/* webpackChunkName: "terminal" */ './terminal/etcdctl.js')
    await etcdctlCommand(commandLine)
  } else if (asksFor === 'init') {
    const { init } = await import(/* webpackChunkName: "init" */ './init/init.js')
    const { findRoute } = await import(/* webpackChunkName: "terminal" */ './terminal/ssh-route.js')
    const { findLoginForInit } = await import(/* webpackChunkName: "terminal" */ './terminal/find-keys.js')
    process.exitCode = await init(commandLine, {
      findRoute: (read) => findRoute(read, process.env),
      findLogin: findLoginForInit,
    })
  } else if (asksFor === 'completion') process.stdout.write(clusterNamesToComplete(process.env))
  else await main(commandLine)
}
