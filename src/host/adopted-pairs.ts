import type { EtcdProcess } from '../cluster/paths.js'
import { processArguments } from './as-member.js'
import { putFiles, rootOnlyFile } from './files.js'
import { runScript } from './run-script.js'
import { lockFailures, memberStateDir, HOST_DIRS } from './staged-files.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** A new key and certificate for the paths that another tool chose. */
export interface ReplacementPair {
  readonly role: 'server' | 'peer'
  readonly keyPath: string
  readonly certificatePath: string
  readonly certificatePem: string
  readonly privateKeyPem: () => string
}

/**
 * Uploads new keys and certificates that will replace those of a member that another tool installed, with the
 * same paths, owners and modes. Call it after `stageNext`. The files are checked with the privileges of
 * `etcdProcess`. Throws Failure if a file cannot be replaced safely.
 */
export const stageReplacementPairs = async (
  site: Site,
  etcdProcess: EtcdProcess,
  pairs: readonly ReplacementPair[],
  roots = HOST_DIRS,
): Promise<void> => {
  const stateDir = memberStateDir(site.layout, roots)
  const file = (name: string, content: string) => rootOnlyFile(`${stateDir}/next/${name}`, content)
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
    args: [stateDir, ...processArguments(etcdProcess)],
    timeoutMs: 90_000,
    what: 'cannot replace its key and certificate',
    state: 'the running member is untouched',
    failures: ({ stderr }) => ({
      ...lockFailures(stateDir),
      21: {
        why: stderr.trim().split('\n')[0] || 'one of them is not a regular file',
        next: 'correct that, or set layout to own',
      },
    }),
  })
}
