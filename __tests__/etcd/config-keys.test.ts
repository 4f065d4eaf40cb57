import { expect, it } from 'vitest'
import { flagsInConfig, editConfigText } from '../../src/etcd/settings/config-keys.js'
import { SAMPLES } from './config-keys.fixture.js'

it('every flag written to a config file is read back unchanged', () => {
  expect(SAMPLES.length).toBeGreaterThan(100)
  expect(new Set(flagsInConfig(editConfigText('other: 1', SAMPLES)!))).toEqual(new Set(SAMPLES))
})
