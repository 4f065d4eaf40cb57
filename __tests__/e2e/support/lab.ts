import { resolve } from 'node:path'
import { type Lab, labDown, labUp } from '../../../lab/lab.js'
import { BEST_PATCH as SOUND_OF } from '../../../src/etcd/releases/upgrade-rules.js'

/** The oldest line that is supported, and one whose flags and answers are those of 3.5. */
export const OLD = '3.4.23'
export const VERSION = '3.5.30'
/** Over these two a way of several minors leads; had where upstream or Go is at hand, as is the one after them. */
export const BEST_OF_35 = SOUND_OF['3.5'] ?? ''
/** What a bootstrap gets, and the newest release that VERSION may be upgraded to. */
const NEWEST = SOUND_OF['3.6'] ?? ''
/** The lines of today, each a minor after the one before. The last one is older than 3.7.4: it cannot read what 3.5 has left in a log. */
export const LATEST = [BEST_OF_35, NEWEST, '3.7.1'] as const

/** What the mirror is to hold; with `?` where this machine can have it. */
export const RELEASES = [OLD, '3.5.16', VERSION, ...LATEST.map((version) => `${version}?`)] as const

/** What the smoke tests use. None is compiled for them, so they need no Go. */
export const SMOKE_RELEASES = ['3.5.16', VERSION, `${NEWEST}?`] as const

/** The lab's command, for hooks of a run: these get nothing of the environment that the tests have. */
export const labCommand = ({ lab }: Lab): string => {
  const folder = process.env['ETCD_DEPLOY_LAB_DIR']
  const as = folder === undefined ? '' : `env 'ETCD_DEPLOY_LAB_DIR=${folder}' `
  return `${as}${resolve(import.meta.dirname, '../../../lab/lab')} --lab ${lab}`
}

/** A lab for each worker, so that files can run side by side. */
const nameOf = (worker: string): string => process.env['E2E_LAB'] ?? `e2e-${worker}`

/** The name of a worker's second lab, whose hosts are of another kind. */
const ofKind = (name: string): string => `${name}-kind`

/** Every lab that a run may have brought up. */
export const labNames = (workers: number): readonly string[] =>
  [...new Set(Array.from({ length: workers }, (_, index) => nameOf(String(index + 1))))].flatMap((name) => [
    name,
    ofKind(name),
  ])

/** Made in no time, where an RSA key takes a fifth of a second of one core, for each member of each cluster. */
const QUICK_KEY = { 'certificate-key': 'ecdsa-p256' }

/** The one lab that all end-to-end tests of a worker share: five hosts or more, blank or not. */
export const e2eLab = async (hosts = 5): Promise<Lab> => {
  const lab = await labUp(nameOf(process.env['VITEST_POOL_ID'] ?? '1'), hosts)
  return {
    ...lab,
    inputs: async (hosts, version) => ({ ...(await lab.inputs(hosts, version)), ...QUICK_KEY }),
  }
}

/** Boots a new lab with hosts of a kind in lab/kinds/. The caller takes it down. */
export const labOfKind = async (kind: string, hosts: number): Promise<Lab> => {
  const name = ofKind(nameOf(process.env['VITEST_POOL_ID'] ?? '1'))
  await labDown(name)
  return labUp(name, hosts, [], kind)
}

/** Where a host has the releases that deploys have sent it: to send and unpack one costs more than a second of the processor. */
const RELEASES_THERE = '/opt/kube/bin/.etcd'

const reset = async (lab: Lab, how: '--keep' | '--spare', hosts: readonly number[]): Promise<void> => {
  const numbers = hosts.length > 0 ? hosts.map(String) : ['all']
  await lab.command('reset', how, RELEASES_THERE, ...numbers)
}

/** Makes hosts blank (all of them where none is named). */
export const blankHosts = (lab: Lab, hosts: readonly number[] = []): Promise<void> =>
  reset(lab, '--spare', hosts)

/** Makes hosts blank but for the releases that earlier deploys have sent them. For tests that are about something else. */
export const resetHosts = (lab: Lab, hosts: readonly number[] = []): Promise<void> =>
  reset(lab, '--keep', hosts)

/** The newest release after VERSION that the lab's mirror has on this machine. */
export const newestIn = (lab: Lab): string => (missingIn(lab, [NEWEST]).length > 0 ? VERSION : NEWEST)

/** Those of `versions` that the lab's mirror does not have on this machine. */
export const missingIn = (lab: Lab, versions: readonly string[]): readonly string[] =>
  versions.filter((version) => lab.mirror.archives[version] === undefined)
