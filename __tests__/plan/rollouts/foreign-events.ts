/** What other tools and people do to a host between runs. It imports nothing from src/. */
import { type Files, type Host, isRunning, onDisk, restarted } from './cluster.js'

interface Circumstances {
  /** The host before the rollout. */
  readonly earlier: Host
  /** The release that is rolled out. */
  readonly release: string
}

const withFiles = (host: Host, { version, unit, adopted }: Files): Host =>
  isRunning(host)
    ? { ...host, changedFiles: { version, unit, adopted } }
    : { ...host, version, unit, adopted }

const withoutDropIn = (host: Host): Host => {
  const { unit, adopted } = onDisk(host)
  return withFiles(host, { version: adopted!.version, unit, adopted: { ...adopted!, dropIn: '' } })
}

const withEarlierFiles = (host: Host, { earlier }: Circumstances): Host => withFiles(host, earlier)

export const FOREIGN_EVENTS = {
  /** Configuration management deletes the files that it does not know. */
  'purge drop-in': withoutDropIn,
  /** Configuration management writes the unit and the binaries that it knows. */
  'restore unit': withEarlierFiles,
  /** Somebody on call undoes the change, and restarts the member. */
  'roll back by hand': (host, circumstances) =>
    restarted(host.adopted ? withoutDropIn(host) : withEarlierFiles(host, circumstances)),
  /** A package replaces the other tool's binary, and restarts nothing. */
  'upgrade package': (host, { release }) => {
    const { version, unit, adopted } = onDisk(host)
    const started = adopted!.dropIn.includes('# program:') ? version : release
    return withFiles(host, { version: started, unit, adopted: { ...adopted!, version: release } })
  },
  /** A virtual machine returns to a snapshot, with its data and its journal. */
  'revert host': (_, { earlier }) => ({ ...restarted(earlier), hasOutdatedData: true }),
} satisfies Record<string, (host: Host, circumstances: Circumstances) => Host>

export type ForeignEventName = keyof typeof FOREIGN_EVENTS

export const isForeignEvent = (event: string): event is ForeignEventName => event in FOREIGN_EVENTS
