/** Runs in a host's network namespace until stdin ends. Arguments: round trip in ms, port, then the peers. */
import '../script/lib/uncaught-errors.js'
import { delayProxy } from './delay-proxy.js'

const [rttMs, port, ...peers] = process.argv.slice(2)
const proxies = await Promise.all(
  peers.map((host) => delayProxy({ host, port: Number(port) }, Number(rttMs))),
)
console.log(proxies.map((proxy) => proxy.port).join(' '))
process.stdin.resume().on('end', () => process.exit())
