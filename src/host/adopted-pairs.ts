import type { EtcdProcess } from '../cluster/paths.js'
import { processArguments } from './as-member.js'
import { putFiles } from './files.js'
import { runScript } from './refusal.js'
import { lockFailures, rollStateDir, ROOTS } from './roll.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** A new key and certificate for the paths that another tool chose. */
export interface PairInPlace {
  readonly role: 'server' | 'peer'
  readonly keyPath: string
  readonly certificatePath: string
  readonly certificatePem: string
  readonly privateKeyPem: () => string
}

/**
 * Stages new keys and certificates that will replace those of another tool's member, with the same paths,
 * owners and modes. Call it after `stageNext`. `rights` are those of the member's etcd. Throws Failure if a
 * file cannot be replaced safely.
 */
export const stagePairsInPlace = async (
  site: Site,
  rights: EtcdProcess,
  pairs: readonly PairInPlace[],
  roots = ROOTS,
): Promise<void> => {
  const state = rollStateDir(site.layout, roots)
  const file = (name: string, content: string) => ({
    path: `${state}/next/${name}`,
    mode: '600',
    owner: 'root',
    group: 'root',
    content,
  })
  await putFiles(site, [
    ...pairs.flatMap(({ role, privateKeyPem, certificatePem }) => [
      file(`${role}.key`, privateKeyPem()),
      file(`${role}.crt`, certificatePem),
    ]),
    file('pairs', pairs.map((pair) => `${pair.role}\t${pair.keyPath}\t${pair.certificatePath}\n`).join('')),
  ])
  await runScript(site, {
    label: 'check the paths of its key and certificate',
    script: sh['check-pairs'],
    args: [state, ...processArguments(rights)],
    timeoutMs: 90_000,
    what: 'cannot replace its key and certificate',
    state: 'the running member is untouched',
    failures: ({ stderr }) => ({
      ...lockFailures(state),
      21: {
        why: stderr.trim().split('\n')[0] || 'one of them is not a regular file',
        next: 'correct that, or set layout to own',
      },
    }),
  })
}
