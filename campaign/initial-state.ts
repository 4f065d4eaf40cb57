import { FORMS, LAYOUT_VERSION } from '../lab/layouts/lay-out.js'
import type { Chain } from './chains.js'
import { SNAPSHOT_DIR, SNAPSHOTS_KEPT } from './checkers.js'
import { type DesiredState, HOSTS, minorOf, OWN_SETTINGS } from './desired-state.js'
import { seededRandom } from './random.js'

const COMMON_INPUTS = {
  soak: '0s',
  'health-timeout': '30s',
  'allow-even-members': 'true',
  'move-data': 'true',
  'snapshot-dir': SNAPSHOT_DIR,
  'snapshot-keep': String(SNAPSHOTS_KEPT),
}

/** Returns the workflow that a chain starts with, except for its CA. */
export const initialState = (
  { name, form, members, minor }: Omit<Chain, 'steps'>,
  releases: readonly string[],
): DesiredState => {
  const patches = releases.filter((release) => minorOf(release) === minor)
  const version = patches.length > 0 ? seededRandom(name).pick('release', patches) : LAYOUT_VERSION
  return {
    members: HOSTS.slice(0, members),
    leaving: [],
    ...(form !== 'own' && FORMS[form].tls === 'none' && { beganPlain: true }),
    inputs: { ...COMMON_INPUTS, version, ...(form === 'own' && { ...OWN_SETTINGS, layout: 'own' }) },
  }
}
