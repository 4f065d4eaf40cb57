import { resolve } from 'node:path'
import { type Lab, labDown, labUp } from '../../../lab/lab.js'
import { BEST_PATCH as SOUND_OF } from '../../../src/etcd/releases/upgrade-rules.js'

/** The oldest supported minor version, and the 3.5 release that most tests use. */
export const OLD = '3.4.23'
export const VERSION = '3.5.30'
/**
 * The 3.5 release that upgrades across several minors pass through. Like the later releases, it is available
 * only with access to upstream or to Go.
 */
export const BEST_OF_35 = SOUND_OF['3.5'] ?? ''
/** The release that a bootstrap installs, and the newest one that VERSION may be upgraded to. */
const NEWEST = SOUND_OF['3.6'] ?? ''
/** The recommended release of each current minor version. */
export const LATEST = [BEST_OF_35, NEWEST, SOUND_OF['3.7'] ?? ''] as const
/** A release older than 3.7.4, which cannot read WAL entries of 3.5. */
export const EARLY_37 = '3.7.1'

/** The releases on the mirror. A `?` marks those that are optional on this machine. */
export const RELEASES = [
  OLD,
  '3.5.16',
  VERSION,
  ...[...LATEST, EARLY_37].map((version) => `${version}?`),
] as const

/** What the smoke tests use. None is compiled for them, so they need no Go. */
export const SMOKE_RELEASES = ['3.5.16', VERSION, `${NEWEST}?`] as const

/** The systems of the smoke tests' hosts. Debian 13 is left to the shards, because it needs a second image. */
export const SMOKE_SYSTEMS = 'bash debian-12 debian-12'

/** Returns the lab's command for use in hooks, which do not inherit the tests' environment. */
export const labCommand = ({ lab }: Lab): string => {
  const dir = process.env['ETCD_DEPLOY_LAB_DIR']
  const as = dir === undefined ? '' : `env 'ETCD_DEPLOY_LAB_DIR=${dir}' `
  return `${as}${resolve(import.meta.dirname, '../../../lab/lab')} --lab ${lab}`
}

/** Each worker has its own lab, so that files can run in parallel. */
const nameOf = (worker: string): string => process.env['E2E_LAB'] ?? `e2e-${worker}`

/** The name of a worker's second lab, whose hosts are of another kind. */
const ofKind = (name: string): string => `${name}-kind`

/** Every lab that a run may have brought up. */
export const labNames = (workers: number): readonly string[] =>
  [...new Set(Array.from({ length: workers }, (_, index) => nameOf(String(index + 1))))].flatMap((name) => [
    name,
    ofKind(name),
  ])

/** An ECDSA key is generated instantly, whereas an RSA key takes 0.2 s of CPU for each member. */
const QUICK_KEY = { 'certificate-key': 'ecdsa-p256' }

/** Returns the lab that a worker's end-to-end tests share. Its hosts are not necessarily blank. */
export const e2eLab = async (hosts = 5): Promise<Lab> => {
  const lab = await labUp(
    nameOf(process.env['VITEST_POOL_ID'] ?? '1'),
    hosts,
    [],
    undefined,
    process.env['E2E_SYSTEMS']?.split(' '),
  )
  return {
    ...lab,
    inputs: async (hosts, version) => ({ ...(await lab.inputs(hosts, version)), ...QUICK_KEY }),
  }
}

/** Boots a new lab with hosts of a kind in lab/kinds/. The caller takes it down. */
export const labOfKind = async (kind: string, hosts: number, systems?: readonly string[]): Promise<Lab> => {
  const name = ofKind(nameOf(process.env['VITEST_POOL_ID'] ?? '1'))
  await labDown(name)
  return labUp(name, hosts, [], kind, systems)
}

/** Where a host keeps uploaded releases. Uploading and unpacking one costs more than a second of CPU. */
export const RELEASES_THERE = '/opt/kube/bin/.etcd'

const reset = async (lab: Lab, how: '--keep' | '--spare', hosts: readonly number[]): Promise<void> => {
  const numbers = hosts.length > 0 ? hosts.map(String) : ['all']
  await lab.command('reset', how, RELEASES_THERE, ...numbers)
}

/** Makes these hosts blank, or all hosts if none is given. */
export const blankHosts = (lab: Lab, hosts: readonly number[] = []): Promise<void> =>
  reset(lab, '--spare', hosts)

/** Makes hosts blank except for uploaded releases. For tests that are not about the upload. */
export const resetHosts = (lab: Lab, hosts: readonly number[] = []): Promise<void> =>
  reset(lab, '--keep', hosts)

/** The newest release after VERSION that the lab's mirror has on this machine. */
export const newestIn = (lab: Lab): string => (missingIn(lab, [NEWEST]).length > 0 ? VERSION : NEWEST)

/** Those of `versions` that the lab's mirror does not have on this machine. */
export const missingIn = (lab: Lab, versions: readonly string[]): readonly string[] =>
  versions.filter((version) => lab.mirror.archives[version] === undefined)
