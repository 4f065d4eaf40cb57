import { parentOf } from '../../cluster/paths.js'
import { addedTlsFiles, firstCertificateRequest, needsTlsFiles } from '../state/added-tls.js'
import type { StageDefinition } from './definition.js'

declare module '../stage.js' {
  interface StageItems {
    readonly 'tls-files': Item
  }
}

/** Runs in `listen`, the first step to TLS. The files are unused until a restart, and need no rollback. */
export const tlsFiles: StageDefinition<'tls-files'> = {
  kind: 'tls-files',
  description: 'Gives members that serve plain HTTP their first CA file, key and certificate.',
  label: { mark: '+', action: 'install certificates on', noun: 'host' },
  writes: true,
  certifies: true,
  plan: ({ desired, changes }) =>
    changes.flatMap(({ member, host }) => {
      if (desired.tlsStep !== 'listen' || !needsTlsFiles(host)) return []
      const { dns, ips } = firstCertificateRequest(desired, member, host).sans
      const directory = parentOf(addedTlsFiles(host).ca)
      return { member: member.name, reason: `in ${directory}, for ${[...dns, ...ips].join(', ')}` }
    }),
}
