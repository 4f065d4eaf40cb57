import { PREPARATION_WORDS, preparations } from './bootstrap.js'
import type { StageRecord } from './record.js'

declare module '../stage.js' {
  interface StageItems {
    readonly 'new-places': Item & { readonly act: Preparation }
  }
}

/** The running members use none of these files, so nothing has to be reverted. */
export const newPlaces: StageRecord<'new-places'> = {
  kind: 'new-places',
  description: 'Creates the user, binaries and certificates of a new layout alongside those in use.',
  words: { mark: '+', action: ({ act }) => PREPARATION_WORDS[act], noun: 'host' },
  writes: true,
  certifies: ({ act }) => act === 'place-certificates',
  plan: ({ desired: { layout }, destinations = [] }) =>
    destinations.flatMap((host) => preparations({ ...layout, dataDir: '', walDir: '' }, host)),
}
