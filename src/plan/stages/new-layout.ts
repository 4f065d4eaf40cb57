import { PREPARATION_LABELS, preparationItems } from './bootstrap.js'
import type { StageDefinition } from './definition.js'

declare module '../stage.js' {
  interface StageItems {
    readonly 'new-places': Item & { readonly act: Preparation } // `act` is the action on the host.
  }
}

/**
 * Prepares hosts for a new layout: another service name, user or directories. `new-places` is this stage's
 * name in reports. The running members use none of the files that it creates, so it needs no rollback.
 */
export const prepareNewLayout: StageDefinition<'new-places'> = {
  kind: 'new-places',
  description: 'Creates the user, binaries and certificates of a new layout alongside those in use.',
  label: { mark: '+', action: ({ act }) => PREPARATION_LABELS[act], noun: 'host' },
  writes: true,
  certifies: ({ act }) => act === 'place-certificates', // True if it issues a new key and certificate.
  plan: ({ desired: { layout }, newLayoutHosts = [] }) =>
    // The data and WAL directories are blanked so that the plan does not list them as directories to create.
    newLayoutHosts.flatMap((host) => preparationItems({ ...layout, dataDir: '', walDir: '' }, host)),
}
