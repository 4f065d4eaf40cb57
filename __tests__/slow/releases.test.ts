import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { archivesHere, flagsOf } from '../../script/generators/binary-flags.js'
import type { EtcdFlag } from '../../src/cluster/desired.js'
import { minorOf } from '../../src/cluster/version.js'
import {
  KNOWN_FLAGS,
  KNOWN_RELEASES,
  whyFlagUnknown,
  whyFlagNotInTable,
} from '../../src/etcd/flags/check-flag.js'
import { isRemovedFlag, translateFlag } from '../../src/etcd/releases/upgrade-flags.js'
import { editConfigText } from '../../src/etcd/settings/config-keys.js'
import { SAMPLES } from '../etcd/config-keys.fixture.js'
import { longUnless } from '../long.js'

/** The release whose flags are checked in every run. The check starts etcd once per flag. */
const USUAL = '3.7.5'
const MISSING = "the lab's mirror does not have it"

const archives = archivesHere()

describe('the table of etcd flags', () => {
  it('includes the etcd release that every test run compares it with', () =>
    expect(KNOWN_RELEASES).toContain(USUAL))

  for (const release of KNOWN_RELEASES) {
    const options = { ...longUnless(release === USUAL), timeout: 300_000 }
    it(`matches the flags that the binary of ${release} accepts`, options, ({ skip }) => {
      const archive = archives.get(release)
      if (archive === undefined) return skip(MISSING)
      const told = KNOWN_FLAGS.filter((name) => whyFlagNotInTable(release, name) === undefined)
      expect([...flagsOf(archive, KNOWN_FLAGS)].sort()).toEqual(told.sort())
    })
  }
})

it.for([...new Set(KNOWN_RELEASES.map(minorOf))])(
  'etcd %s accepts the types of all config file keys, and all translated flags',
  (minor, { skip }) => {
    const newest = [...archives].filter(([version]) => minorOf(version) === minor).at(-1)
    if (newest === undefined) return skip(MISSING)
    const [version, archive] = newest
    const cwd = mkdtempSync(join(tmpdir(), 'etcd-keys-'))
    onTestFinished(() => rmSync(cwd, { recursive: true }))
    execFileSync('tar', ['-xzf', archive, '--strip-components=1', '--wildcards', '*/etcd'], { cwd })
    const etcd = (...args: string[]) => spawnSync('./etcd', args, { cwd, encoding: 'utf8', timeout: 20_000 })
    const isTyped = ({ value }: EtcdFlag): boolean => value !== 'text'
    const known = SAMPLES.filter((flag) => !whyFlagUnknown(version, flag) && flag.name !== 'feature-gates')
    const translated = SAMPLES.filter((flag) => isRemovedFlag(version, flag)).flatMap(
      (flag) => translateFlag(version, flag) ?? [],
    )
    const words = [...known.filter(isTyped), ...translated].map(({ name, value }) => `--${name}=${value}`)
    expect(etcd(...words, '--version')).toMatchObject({ status: 0 })

    // etcd checks the URLs after the types, so it exits before it listens anywhere.
    writeFileSync(join(cwd, 'etcd.yml'), editConfigText('other: 1', known)!)
    expect(etcd('--config-file=etcd.yml').stderr).toContain('setting up listen-peer-urls')
  },
)
