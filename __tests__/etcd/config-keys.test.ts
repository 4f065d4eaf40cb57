import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { archivesHere } from '../../script/generators/binary-flags.js'
import type { EtcdFlag } from '../../src/cluster/desired.js'
import { flagsInConfig, whyNoKey, withSettings } from '../../src/etcd/config-keys.js'
import { TABLED_FLAGS, whyFlagUnknown } from '../../src/etcd/judge-flag.js'
import { isDropped, translateFlag } from '../../src/etcd/upgrade-flags.js'

/** Every flag that can be put into a config file, with a value of its type. A string gets "text". */
const SAMPLES = TABLED_FLAGS.flatMap(
  (name) =>
    ['text', 'true', '5s', '7'].map((value) => ({ name, value })).find((flag) => !whyNoKey(flag)) ?? [],
).filter(({ name }) => !/^(?:discovery|proxy|h$|help$)/.test(name))

it('reads back every flag that it writes', () => {
  expect(SAMPLES.length).toBeGreaterThan(100)
  expect(new Set(flagsInConfig(withSettings('other: 1', SAMPLES)!))).toEqual(new Set(SAMPLES))
})

const NEWEST = new Map([...archivesHere()].map((entry) => [entry[0].slice(0, 3), entry]))

it.each([...NEWEST.values()])(
  'etcd %s accepts the types of all keys, and all translations',
  (version, archive) => {
    const cwd = mkdtempSync(join(tmpdir(), 'etcd-keys-'))
    onTestFinished(() => rmSync(cwd, { recursive: true }))
    execFileSync('tar', ['-xzf', archive, '--strip-components=1', '--wildcards', '*/etcd'], { cwd })
    const etcd = (...args: string[]) => spawnSync('./etcd', args, { cwd, encoding: 'utf8', timeout: 20_000 })
    const isTyped = ({ value }: EtcdFlag): boolean => value !== 'text'
    const known = SAMPLES.filter((flag) => !whyFlagUnknown(version, flag) && flag.name !== 'feature-gates')
    const translated = SAMPLES.filter((flag) => isDropped(version, flag)).flatMap(
      (flag) => translateFlag(version, flag) ?? [],
    )
    const words = [...known.filter(isTyped), ...translated].map(({ name, value }) => `--${name}=${value}`)
    expect(etcd(...words, '--version')).toMatchObject({ status: 0 })

    // etcd checks the URLs after the types, so it exits before it listens anywhere.
    writeFileSync(join(cwd, 'etcd.yml'), withSettings('other: 1', known)!)
    expect(etcd('--config-file=etcd.yml').stderr).toContain('setting up listen-peer-urls')
  },
  60_000,
)
