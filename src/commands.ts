// All commands are loaded together, so that the bundler can merge their modules, which makes a start faster.
// Large packages are loaded where they are used.
import type { CommandLine } from './command-line/words.js'
import { init } from './init/init.js'
import { main } from './main.js'
import { replayFile } from './replay.js'
import { clusterNamesToComplete } from './terminal/cluster-names.js'
import { etcdctlCommand } from './terminal/etcdctl.js'
import { findRoute } from './terminal/ssh-route.js'

/** Runs a command that needs more than a text of help, and sets the exit status. */
export const runCommandLine = async (commandLine: CommandLine): Promise<void> => {
  if (commandLine.asksFor === 'replay') process.exitCode = replayFile(commandLine.about || undefined)
  else if (commandLine.asksFor === 'etcdctl') await etcdctlCommand(commandLine)
  else if (commandLine.asksFor === 'init')
    process.exitCode = await init(commandLine, (read) => findRoute(read, process.env))
  else if (commandLine.asksFor === 'completion') process.stdout.write(clusterNamesToComplete(process.env))
  else await main(commandLine)
}
