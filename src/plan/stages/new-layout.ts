import { PREPARATION_LABELS, preparationItems } from './bootstrap.js'
import type { StageDefinition } from './definition.js'

declare module '../stage.js' {
  interface StageItems {
    readonly 'new-places': Item & { readonly act: Preparation }
  }
}

/** The running members use none of these files, so nothing has to be rolled back. */
export const prepareNewLayout: StageDefinition<'new-places'> = {
  kind: 'new-places',
  description: 'Creates the user, binaries and certificates of a new layout alongside those in use.',
  label: { mark: '+', action: ({ act }) => PREPARATION_LABELS[act], noun: 'host' },
  writes: true,
  certifies: ({ act }) => act === 'place-certificates',
  plan: ({ desired: { layout }, newLayoutHosts = [] }) =>
    newLayoutHosts.flatMap((host) => preparationItems({ ...layout, dataDir: '', walDir: '' }, host)),
}
