/** Describes the paths that a reboot would lose, for the health check and for the plan of a reboot. */
import { groupBy } from '../cluster/group-by.js'
import type { NonPersistentPath } from '../cluster/roll/restarts.js'

const NOT_PERSISTENT_MESSAGES: Readonly<
  Record<NonPersistentPath['kind'], (place: string) => readonly [string, string]>
> = {
  memory: (place) => [`${place}, which is in memory`, 'move that to a disk'],
  temporary: (place) => [`${place}, which a boot may empty`, 'move that to another directory'],
  unlisted: (place) => [
    `${place}, which neither /etc/fstab nor a unit mounts at boot`,
    'add it to /etc/fstab',
  ],
  noauto: (place) => [`${place}, which has noauto in /etc/fstab`, 'remove that option'],
  'other-device': (place) => [
    `${place}, for which /etc/fstab names another device than the mounted one`,
    'correct that line (findmnt --verify)',
  ],
  passphrase: (place) => [
    `${place}, which is encrypted, and is not unlocked automatically at boot`,
    'give it a key file, a TPM or clevis, or reboot that host by hand',
  ],
  unknown: () => ['a mount that findmnt does not show', 'install util-linux there'],
}

/** Returns one problem for each cause, as a clause without a subject. */
export const describeNonPersistentPaths = (
  nonPersistentPaths: readonly NonPersistentPath[],
): readonly { readonly problem: string; readonly next: string }[] =>
  groupBy(nonPersistentPaths, ({ kind, place }) => `${kind} ${place}`).map((group) => {
    const [where, next] = NOT_PERSISTENT_MESSAGES[group[0].kind](group[0].place)
    const paths = [...new Set(group.map(({ path }) => path))]
    const isMountPoint = paths.includes(group[0].place)
    return { problem: isMountPoint ? `needs ${where}` : `needs ${paths.join(', ')} on ${where}`, next }
  })
