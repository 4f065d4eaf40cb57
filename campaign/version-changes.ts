/** Upgrades and downgrades, and the stages of a rollout that `stop-after` pauses. */
import { type DesiredState, isPaused, minorOf, withInputs, withoutPause } from './desired-state.js'
import type { RequestedChange } from './requested-changes.js'

/** Returns the release to go to, or undefined if the mirror has none. `releases` are sorted, oldest first. */
type Target = (version: string, releases: readonly string[]) => string | undefined

const patchesOf = (version: string, releases: readonly string[]): readonly string[] =>
  releases.filter((release) => minorOf(release) === minorOf(version))

const nextPatch: Target = (version, releases) => {
  const patches = patchesOf(version, releases)
  return patches[patches.indexOf(version) + 1]
}
const previousPatch: Target = (version, releases) => {
  const patches = patchesOf(version, releases)
  return patches[patches.indexOf(version) - 1]
}
const nextMinor: Target = (version, releases) => {
  const first = releases.find((release) => minorOf(release) > minorOf(version))
  return first && patchesOf(first, releases).at(-1)
}
const previousMinor: Target = (version, releases) =>
  releases.findLast((release) => minorOf(release) < minorOf(version))

const versionOf = ({ inputs }: DesiredState): string => inputs['version']!

const inOneRun = (target: Target): RequestedChange => ({
  inputs: ['version'],
  fits: (desired, releases) => !isPaused(desired) && target(versionOf(desired), releases) !== undefined,
  edit: (desired, _, releases) => withInputs(desired, { version: target(versionOf(desired), releases)! }),
})

/** The workflow keeps `stop-after`, so the following steps run on a paused rollout. */
const firstStage = (target: Target): RequestedChange => {
  const change = inOneRun(target)
  return {
    inputs: ['version', 'stop-after'],
    fits: (desired, releases) => desired.members.length >= 3 && change.fits!(desired, releases),
    edit: (desired, random, releases) => ({
      ...withInputs(change.edit(desired, random, releases), { 'stop-after': '1' }),
      pausedFrom: versionOf(desired),
    }),
  }
}

export const VERSION_CHANGES = {
  patch: inOneRun(nextPatch),
  'patch-downgrade': inOneRun(previousPatch),
  upgrade: { ...inOneRun(nextMinor), isFinal: true },
  // The confirmation is valid for one run, so each job takes it from the advice of its refusal.
  downgrade: inOneRun(previousMinor),
  staged: firstStage(nextMinor),
  'staged-patch': firstStage(nextPatch),
  'next-stage': {
    inputs: ['stop-after'],
    // A lower limit undoes nothing.
    isFinal: true,
    fits: ({ inputs, members }) => inputs['stop-after'] === '1' && members.length >= 3,
    edit: (desired) => withInputs(desired, { 'stop-after': 'all-but-one' }),
  },
  'last-stage': { inputs: ['stop-after'], isFinal: true, fits: isPaused, edit: withoutPause },
  rollback: {
    inputs: ['version', 'stop-after'],
    fits: isPaused,
    edit: (desired) => withInputs(withoutPause(desired), { version: desired.pausedFrom! }),
  },
} as const satisfies Readonly<Record<string, RequestedChange>>

export const isVersionChange = (name: string): boolean => name in VERSION_CHANGES

/** Checks whether an operation sets a limit, and so leaves members for a later stage. */
export const setsLimit = (name: string): boolean => ['staged', 'staged-patch', 'next-stage'].includes(name)
