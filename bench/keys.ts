import type { Lab } from '../lab/lab.js'
import type { Bundles } from './bundles.js'
import { etcdctlFor } from './floor.js'
import type { Result } from './result.js'

const PREFIXES = Array.from({ length: 1000 }, (_, n) => `/users/${n}/`)

interface Setting {
  readonly lab: Lab
  readonly bundles: Bundles
  readonly version: string
  readonly rounds: number
}

/** Restores the same 1,000 keys into one member, alternating between one prefix and one prefix per key. */
export const measureKeys = async (
  { lab, bundles, version, rounds }: Setting,
  say: () => void,
): Promise<NonNullable<Result['keys']>> => {
  const etcdctl = etcdctlFor([lab.hosts[0]!.address])
  const act = async (more = {}) => bundles.act({ ...(await lab.inputs([1], version)), ...more }, 'ours')
  /** Throws unless all keys come back, because a run that did nothing would look fast. */
  const restore = async (prefixes: readonly string[]): Promise<number> => {
    await lab.on(1, `${etcdctl} del --prefix /users/`)
    const asked = { operation: 'restore-keys', 'restore-from': 'latest', 'restore-keys': prefixes.join('\n') }
    const { log, tookMs } = await act(asked)
    if (!log.includes('1000 of 1000 keys restored')) throw new Error(log)
    return tookMs
  }
  await lab.command('reset', 'all')
  await act()
  for (let from = 0; from < PREFIXES.length; from += 100) {
    const puts = PREFIXES.slice(from, from + 100).map((prefix) => `put ${prefix}name value\\n`)
    await lab.on(1, `printf '\\n${puts.join('')}\\n\\n' | ${etcdctl} txn`)
  }
  await act({ operation: 'backup' })
  const times = { onePrefix: [] as number[], manyPrefixes: [] as number[] }
  for (let round = 0; round < rounds; round++) {
    times.onePrefix.push(await restore(['/users/']))
    times.manyPrefixes.push(await restore(PREFIXES))
    say()
  }
  return times
}
