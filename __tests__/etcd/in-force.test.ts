import { expect, it } from 'vitest'
import { compareWithSettings, type ObservedEtcd, socketsIn } from '../../src/etcd/settings/in-force.js'

const GIB = 1024 ** 3
const SETTINGS = {
  'listen-client-urls': 'https://10.0.0.1:2379',
  'listen-peer-urls': 'https://10.0.0.1:2380',
}
const BOTH = '10.0.0.1:2379 10.0.0.1:2380'

const seen = (more: Record<string, string>, sockets: string, quotaBytes = 2 * GIB): ObservedEtcd => ({
  settings: Object.entries({ ...SETTINGS, ...more }).map(([name, value]) => ({ name, value })),
  sockets: sockets.split(' ').flatMap((socket) => socketsIn(`http://${socket}`)),
  quotaBytes,
})

it.each<[string, ObservedEtcd, string[]]>([
  ['exactly the configured sockets', seen({}, BOTH), []],
  ['an extra loopback socket on the same port', seen({}, `${BOTH} 127.0.0.1:2379`), ['port-still-open']],
  [
    'no socket for the configured metrics URL',
    seen({ 'listen-metrics-urls': 'http://127.0.0.1:2381' }, BOTH),
    ['port-not-open'],
  ],
  [
    'a wildcard socket instead of the configured address',
    seen({}, '[::]:2379 10.0.0.1:2380'),
    ['port-still-open', 'port-not-open'],
  ],
  [
    'a dual-stack socket for 0.0.0.0',
    seen({ 'listen-metrics-urls': 'http://0.0.0.0:9/' }, `${BOTH} [::]:9`),
    [],
  ],
  [
    'an address in a different notation',
    seen({ 'listen-metrics-urls': 'http://[FD00:0::1]:9,unix://m:1' }, `${BOTH} [fd00::1]:9`),
    [],
  ],
  ['the default peer URL', seen({ 'listen-peer-urls': '' }, '10.0.0.1:2379 127.0.0.1:2380'), []],
  ['the configured quota', seen({ 'quota-backend-bytes': `${8 * GIB}` }, BOTH, 8 * GIB), []],
  ['a different quota', seen({ 'quota-backend-bytes': `${8 * GIB}` }, BOTH), ['quota-not-in-force']],
  ['a quota that is no longer configured', seen({}, BOTH, 8 * GIB), ['quota-not-in-force']],
])('configured settings are compared with a running etcd that has %s', (_, facts, kinds) => {
  const { mismatches, unchecked } = compareWithSettings(facts)
  expect([mismatches.map(({ kind }) => kind), unchecked]).toEqual([kinds, []])
})

it.each(['settings', 'sockets', 'quotaBytes'] as const)(
  "a setting is reported as unchecked, not as wrong, if the running etcd's %s cannot be read",
  (fact) => {
    const { mismatches, unchecked } = compareWithSettings({
      ...seen({ 'quota-backend-bytes': `${2 * GIB}` }, BOTH),
      [fact]: undefined,
    })
    expect([mismatches, unchecked.length]).toEqual([[], 1])
  },
)
