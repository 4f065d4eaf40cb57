import { expect, it } from 'vitest'
import { activeLabel, metricValue, samplesOf } from '../../src/etcd/api/metrics.js'

it.each([
  ['revision 61\n', 61],
  ['revision 1.000061e+06\n', 1_000_061],
  ['revision 1.5e-05', 0.000015],
  ['revision 61 1767082417000\r\n', 61],
  ['# HELP revision 1\nrevision_total 2\nold_revision 3\nrevision 4\n', 4],
  ['revision NaN\n', undefined],
  ['revision \n', undefined],
])('the metrics parser reads %j as %s', (text, value) => expect(metricValue(text, 'revision')).toBe(value))

it('the metrics parser finds a metric after thousands of other lines', () =>
  expect(metricValue(`${'other 1\n'.repeat(5000)}revision 7\n`, 'revision')).toBe(7))

it('the metrics parser reads labels that contain separators', () =>
  expect(samplesOf('peer{To="a,b=}",le="+Inf"} 3\n', 'peer')).toEqual([
    { name: 'peer', labels: { To: 'a,b=}', le: '+Inf' }, value: 3 },
  ]))

it('the metrics parser skips the version label that an upgrade has reset to 0', () =>
  expect(activeLabel('version{v="3.5"} 0\nversion{v="3.6"} 1\n', 'version', 'v')).toBe('3.6'))
