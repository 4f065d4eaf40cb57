/** Tests the search for v2 API keys, with the real script and a stub etcdctl. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import type { Operation } from '../../src/cluster/operations.js'
import { servesV2 } from '../../src/etcd/storage/v2-keys.js'
import { observeUpgrade } from '../../src/observe/observe.js'
import { observeV2Keys } from '../../src/observe/v2-keys.js'
import { localSession, SHELLS } from '../host/local-session.js'
import { siteOf } from '../host/site.js'
import * as w from '../plan/fixtures.js'

const tempDir = mkdtempSync(join(tmpdir(), 'v2-keys-'))
afterAll(() => rmSync(tempDir, { recursive: true, force: true }))

type Tree = string | { readonly [name: string]: Tree }

const nodeOf = (Path: string, tree: Tree): object => ({
  Path,
  Value: typeof tree === 'string' ? tree : '',
  Children:
    typeof tree === 'string'
      ? null
      : Object.fromEntries(Object.entries(tree).map(([name, sub]) => [name, nodeOf(join(Path, name), sub)])),
})

/** Returns a raft snapshot as etcd writes it: JSON inside of protobuf. */
const snapshotOf = (keys: Tree, logins: Tree = {}): Buffer =>
  Buffer.concat([
    Buffer.from([0x08, 0xff, 0x9c, 0x0a]),
    Buffer.from(JSON.stringify({ Root: nodeOf('/', { 0: { version: '3.5.0' }, 1: keys, 2: logins }) })),
  ])

const STORED = snapshotOf({ app: { a: '{"Path":"/1/in-a-value"', b: '', empty: {} }, flag: 'x' })
const [member] = w.members

describe.each(SHELLS)('the search for v2 API keys under $name', ({ argv }) => {
  const observed = ({
    flags = ['--enable-v2'],
    version = '3.5.30',
    etcdctl = 'true',
    answers = true,
    operation = 'backup' as Operation,
    clientUrl = member!.clientUrl,
    raftSnapshot = snapshotOf({}),
  }) => {
    const binDir = mkdtempSync(join(tempDir, 'bin-'))
    const script = `#!/bin/sh\necho "$ETCDCTL_API $*" >${binDir}/call\n${etcdctl}\n`
    writeFileSync(join(binDir, 'etcdctl'), script, { mode: 0o755 })
    const site = localSession(argv)
    const host = {
      ...w.runningHost(member!),
      binaries: { etcd: { sha256: '', version } },
      process: { pid: 7, exeSha256: '', argv: ['etcd', ...flags] },
    }
    const hosts = [{ member: { ...member!, clientUrl }, site: siteOf(site, { binDir }), host, raftSnapshot }]
    const statuses = [{ member: member!.name, version, storageVersion: '', isLeader: true }]
    const cluster = answers ? { ...w.cluster, statuses } : undefined
    const desired = { ...w.desired, operation }
    const keys = observeV2Keys(desired, hosts, cluster)
    const call = () => readFileSync(join(binDir, 'call'), 'utf8')
    return { keys, site, call, upgrade: () => observeUpgrade(desired, hosts, cluster, keys) }
  }
  const enabledOn = [member!.name]
  const failing = (error: string) => `echo 'Error:  ${error}' >&2; exit 4`
  const NO_API = failing('client: response is invalid json. The endpoint is probably not valid')

  it.each<[string, Parameters<typeof observed>[0]]>([
    ['the API was never enabled', { flags: [] }],
    ['the API is disabled', { flags: ['--enable-v2=False'] }],
    ['the release has no v2 API', { version: '3.6.14', flags: ['--config-file=/x'], raftSnapshot: STORED }],
    ['the keys do not affect the operation', { operation: 'defrag' }],
  ])('runs no command if %s', async (_, given) => {
    const { keys, site } = observed(given)
    expect([await keys, site.ran]).toEqual([undefined, []])
  })

  it.each([
    ['an empty store', 'true', { keys: 0, names: [], moreNames: 0 }],
    [
      'keys and directories',
      "printf '%s\\n' '/a b/' '/a b/c/' '/a b/c/d' /empty/ /flag 0",
      { keys: 2, names: ['/a b', '/empty', '/flag'], moreNames: 0 },
    ],
    [
      'a large store',
      "seq 20000 | sed 's|^|/|'",
      { keys: 20000, names: Array.from({ length: 10 }, (_, at) => `/${at + 1}`), moreNames: 19990 },
    ],
  ])('counts the keys in a listing of %s', async (_, etcdctl, listed) => {
    expect(await observed({ etcdctl, raftSnapshot: STORED }).keys).toEqual({ enabledOn, listed })
  })

  it('passes TLS files only to a member that uses TLS', async () => {
    const [secure, plain] = [observed({}), observed({ clientUrl: 'http://127.0.0.1:2379' })]
    await Promise.all([secure.keys, plain.keys])
    expect(secure.call()).toMatch(/^2 .*--cert-file=/)
    expect(plain.call()).not.toContain('-file')
  })

  const stored = { keys: 3, names: ['/app', '/flag'], moreNames: 0 }
  it.each<[string, Parameters<typeof observed>[0], object | undefined]>([
    ['refuses the request', { etcdctl: failing('110: no login') }, { enabledOn, error: '110: no login' }],
    ['is down', { answers: false, raftSnapshot: STORED }, { enabledOn, stored }],
    ['has keys but no API', { flags: [], raftSnapshot: STORED }, { enabledOn: [], stored }],
    ['has an unknown config file and no API', { flags: ['--config-file=/x'], etcdctl: NO_API }, undefined],
  ])('reports what is known about a member that %s', async (_, given, expected) => {
    expect(await observed(given).keys).toEqual(expected)
  })

  it.each<[string, Parameters<typeof observed>[0], boolean]>([
    ['a listed empty directory', { etcdctl: 'echo /empty/' }, true],
    ['keys in the raft snapshot', { flags: [], raftSnapshot: STORED }, true],
    ['a v2 user', { flags: [], raftSnapshot: snapshotOf({}, { users: { root: '' } }) }, true],
    [
      'empty v2 user and role directories',
      { flags: [], raftSnapshot: snapshotOf({}, { users: {}, roles: {} }) },
      false,
    ],
  ])('decides whether an upgrade from 3.4 to 3.6 finds v2 data, given %s', async (_, given, isFound) => {
    const facts = await observed({ ...given, version: '3.4.23' }).upgrade()
    expect(facts?.v2?.map(({ kind }) => kind)).toEqual(isFound ? ['found'] : undefined)
  })
})

it('only releases before 3.4 serve the v2 API by default', () => {
  expect(['3.3.27', '3.4.0', ''].map((version) => servesV2(version, undefined))).toEqual([true, false, false])
})
