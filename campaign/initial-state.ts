import { FORMS, LAYOUT_VERSION } from '../lab/layouts/lay-out.js'
import type { Chain } from './chains.js'
import { type DesiredState, HOSTS, minorOf, OWN_SETTINGS } from './desired-state.js'

export const SNAPSHOTS_KEPT = 3
export const SNAPSHOT_DIR = '/srv/snapshots'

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
  { form, members, minor }: Omit<Chain, 'steps'>,
  releases: readonly string[],
): DesiredState => {
  const version = releases.findLast((release) => minorOf(release) === minor) ?? LAYOUT_VERSION
  return {
    members: HOSTS.slice(0, members),
    leaving: [],
    ...(form !== 'own' && FORMS[form].tls === 'none' && { beganPlain: true }),
    inputs: { ...COMMON_INPUTS, version, ...(form === 'own' && { ...OWN_SETTINGS, layout: 'own' }) },
  }
}
