/** Implements script/demo, whose header documents the arguments. */
import '../script/lib/uncaught-errors.js'
import { spawnSync } from 'node:child_process'
import { demoOnHosts } from './demo/on-hosts.js'
import { demoOnLoopback } from './demo/on-loopback.js'
import { Presenter } from './demo/presenter.js'
import { whyNoHosts } from './lab.js'

const main = async (args: readonly string[]): Promise<number> => {
  if (args.some((arg) => !['--loopback', '--verbose'].includes(arg))) {
    console.error('usage: script/demo [--loopback] [--verbose]')
    return 2
  }
  const presenter = new Presenter(args.includes('--verbose'))
  if (args.includes('--loopback')) {
    await demoOnLoopback(presenter)
    return 0
  }
  const obstacle = whyNoHosts()
  if (obstacle !== undefined) {
    console.log(`Hosts cannot boot on this machine: ${obstacle}.`)
    console.log('The demo uses a cluster on loopback instead.')
    await demoOnLoopback(presenter)
    return 0
  }
  if (process.getuid?.() !== 0)
    return spawnSync('script/as-root', ['script/demo', ...args], { stdio: 'inherit' }).status ?? 1
  await demoOnHosts(presenter, process.env['DEMO_LAB'] ?? 'demo')
  return 0
}

process.exitCode = await main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(`\nThe demo failed. ${(error as Error).message}`)
  return 1
})
