/** The path facts that are needed to set up a new member in an adopted layout. */
import type { AdoptedFile, Layout } from '../desired.js'
import { unitPath } from '../paths.js'

export interface PathQuery {
  /** The content to read: none, etcd's version, only certificates, or a whole text that may hold secrets. */
  readonly kind: 'entry' | 'program' | 'certificate' | 'text'
  readonly path: string
}

/** A file or folder that exists. */
export interface PathFact extends AdoptedFile {
  /** A symbolic link that a user other than root controls leads there, so nothing else is known. */
  readonly isUnsafe: boolean
  readonly content: string
}

/**
 * Returns the paths of the temporary drop-in and settings file with which a new member joins a cluster under
 * another tool's unit. The drop-in sorts after all others.
 */
export const firstStartPaths = (layout: Pick<Layout, 'serviceName'>, unitDir?: string) => ({
  dropIn: `${unitPath(layout, unitDir)}.d/zzz-etcd-deploy-join.conf`,
  settings: `${unitPath(layout, unitDir)}.d/zzz-etcd-deploy-join.settings`,
})
