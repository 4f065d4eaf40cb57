import { obtainArchive, type ObtainedArchive, type ObtainOptions } from '../runner/archive.js'
import type { Run } from './run.js'

/** Provides a release on the runner, with the mirror's login, which `Desired` lacks. Throws Failure. */
export const obtainRelease = (
  { desired, inputs: { secrets }, environment, ci, signal }: Run,
  { version, ...options }: { readonly version: string } & Pick<ObtainOptions, 'arch' | 'isForTools'>,
): Promise<ObtainedArchive> =>
  obtainArchive({
    ...options,
    release: { ...desired.release, version, downloadBaseUrl: secrets.downloadBaseUrl },
    cacheDir: environment.cacheDir,
    onProgress: (line) => ci.info(line),
    warn: (message) => ci.warning(message),
    signal,
  })
