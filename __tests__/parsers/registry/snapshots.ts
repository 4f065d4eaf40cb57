import { parseOldDirectories } from '../../../src/host/old-data.js'
import { parseListedSnapshots } from '../../../src/host/stored-snapshots.js'
import { parseSince } from '../../../src/inputs/log-options.js'
import { parseRestoreFrom } from '../../../src/inputs/restore-from.js'
import { ageIdentitiesIn } from '../../../src/inputs/restore.js'
import { backupsNewestFirst, storedSnapshot } from '../../../src/plan/restore/choose-snapshot.js'
import type { Parser } from '../parser.js'

const NAME = 'etcd-cdf818194e3a8c32-20261224T030000Z-rev42.db'

export const SNAPSHOTS: readonly Parser[] = [
  {
    name: 'parseListedSnapshots',
    read: (text) =>
      backupsNewestFirst(parseListedSnapshots(text).map((file) => storedSnapshot('a', '/b', file))),
    samples: [
      `20512 ${NAME} release=3.6.15 proven=true sha256=${'a'.repeat(64)} size=20512\n20512 ${NAME} \n`,
    ],
  },
  {
    name: 'parseOldDirectories',
    read: parseOldDirectories,
    samples: ['folder\tL2EvYg==\t12\tshared\nlog\tAAAA\n4096\tAAAA\nlast\t00000000000000025f\n'],
  },
  {
    name: 'parseRestoreFrom, parseSince, ageIdentitiesIn',
    read: (text) => [
      parseRestoreFrom(text, '/b', () => false),
      parseSince(text, new Date(2e12)),
      ageIdentitiesIn(text),
    ],
    samples: [
      'latest',
      '-1h30m',
      'Thu Dec 24 03:00:00 AM UTC 2026',
      'a:/b/c.db',
      '2026-12-24 03:00:10.5 +08:00',
      `/b/${NAME}`,
      '# created\nAGE-SECRET-KEY-1QQQQ',
    ],
  },
]
