import {
  hasHadSlowSync,
  parseSocketRoundTrips,
  parseVitalMetrics,
} from '../../../src/etcd/api/vital-signs.js'
import { keySizesReader, printableKey } from '../../../src/etcd/storage/key-sizes.js'
import { escapeInvisible } from '../../../src/text.js'
import { SOCKETS, vitalMetrics } from '../../etcd/vital-signs.fixture.js'
import { differs, type Parser } from '../parser.js'

export const DIAGNOSIS: readonly Parser[] = [
  {
    name: 'keySizesReader',
    read: (text) => {
      const reader = keySizesReader(text.length)
      for (const line of [...text.split('\n'), 'end 1']) reader.take(line)
      return reader.contents()
    },
    samples: [
      `start\nalarm 1\nlease 60\nrow 7 -1 0 4 0 ${btoa('/a/b')}\ncompacted 3\nrow 5 90 12 18 2 ${btoa('..:registry/pods/a/b')}\n`,
    ],
    invariant: (text) => {
      const shown = printableKey(Buffer.from(text).toString('latin1'))
      return differs('a key as it is shown', escapeInvisible(shown).replace(/[\n\t]/g, ''), shown)
    },
  },
  {
    name: 'parseVitalMetrics, hasHadSlowSync, parseSocketRoundTrips',
    read: (text) => [
      parseVitalMetrics([text, text], { now: 0, heartbeatMs: 100, electionMs: 1000 }),
      hasHadSlowSync(text),
      parseSocketRoundTrips(text),
    ],
    samples: [vitalMetrics({ syncs: [5, 2, 1] }), SOCKETS],
  },
]
