/** The bundler can change a package's exports, and a lazily loaded package only fails when it is used. */
import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { copyFile, cp, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Encrypter, generateX25519Identity, identityToRecipient } from 'age-encryption'
import { expect, it, onTestFinished } from 'vitest'
import { NODE } from '../../lab/node-binary.js'
import { SNAPSHOT } from '../etcd/snapshot.fixture.js'
import { anyHost, asActionInputs, sshKey, type Texts } from '../inputs/setting.js'
import { makeArchive, withTempDir, withServer } from '../runner/mirror.fixture.js'
import { startServer } from '../ssh/server.js'
import { pathOf, textOf } from '../workflows/workflow.js'

const BUNDLE = pathOf('dist/index.js')

const runBundle = (cwd: string, args: readonly string[], variables: Texts = {}): Promise<string> =>
  new Promise((resolve) => {
    const options = { cwd, env: { PATH: process.env['PATH'], HOME: cwd, ...variables }, timeout: 50_000 }
    execFile(NODE, [BUNDLE, ...args], options, (_, stdout, stderr) => resolve(stdout + stderr))
  })

const runAction = (cwd: string, inputs: Texts, env: Texts = {}): Promise<string> => {
  return runBundle(cwd, [], {
    ...asActionInputs(inputs),
    GITHUB_ACTIONS: 'true',
    RUNNER_TEMP: cwd,
    ...env,
  })
}

type Scenario = (directory: string) => Promise<void>

/** A restore verifies its file before it connects. The proxy command then ends the run. */
const expectSnapshotIsRead = async (directory: string, more: Texts = {}): Promise<void> => {
  const log = await runAction(directory, {
    operation: 'plan-restore',
    'restore-from': './packed',
    hosts: '192.0.2.1',
    'ssh-proxy-command': 'false',
    'ssh-private-key': sshKey,
    'ssh-known-hosts': anyHost,
    ...more,
  })
  expect(log).not.toContain('cannot restore from')
  expect(log).toContain('etcd 3.5')
}

const unpacks =
  (command: string): Scenario =>
  (directory) => {
    writeFileSync(join(directory, 'a.db'), SNAPSHOT)
    execFileSync('sh', ['-c', `${command} a.db >packed`], { cwd: directory })
    return expectSnapshotIsRead(directory)
  }

const decrypts: Scenario = async (directory) => {
  const [identity, encrypter] = [await generateX25519Identity(), new Encrypter()]
  encrypter.addRecipient(await identityToRecipient(identity))
  writeFileSync(join(directory, 'packed'), await encrypter.encrypt(SNAPSHOT))
  await expectSnapshotIsRead(directory, { 'snapshot-identity': identity })
}

const readsClusterFile: Scenario = async (directory) => {
  writeFileSync(join(directory, 'etcd-clusters.yml'), 'clusters: { blue: { versoin: 3.6.15 } }')
  expect(await runAction(directory, { operation: 'clusters' })).toMatch(/^::error.*did you mean version/m)
}

/** Unlike `ssh-private-key`, a key in ~/.ssh is used through ssh2's agent and packet helpers. */
const logsIn: Scenario = async (directory) => {
  const server = await startServer({ loginShell: ['false'] })
  onTestFinished(() => server.close())
  mkdirSync(join(directory, '.ssh'))
  writeFileSync(join(directory, '.ssh/id_ed25519'), server.userKey, { mode: 0o600 })
  writeFileSync(join(directory, '.ssh/known_hosts'), server.knownHosts)
  const clusters = { blue: { hosts: `192.0.2.1 ssh=root@127.0.0.1:${server.port}` } }
  writeFileSync(join(directory, 'etcd-clusters.yml'), JSON.stringify({ clusters }))
  const log = await runBundle(directory, ['snapshots', 'blue'])
  expect(server.commands, log).not.toEqual([])
}

const downloadsAndRunsEtcdctl: Scenario = (directory) => {
  const archive = makeArchive(directory, '3.6.99', '#!/bin/sh\necho "Error: from the archive" >&2\nexit 1\n')
  // An etcdctl on PATH would prevent the download.
  const bin = join(directory, 'bin')
  mkdirSync(bin)
  for (const tool of ['tar', 'gzip', 'timeout', 'sh'])
    symlinkSync(
      execFileSync('sh', ['-c', `command -v ${tool}`], { encoding: 'utf8' }).trim(),
      join(bin, tool),
    )
  return withServer(
    (_, response) => response.end(archive.bytes),
    async ({ url }) => {
      const release = { version: '3.6.99', 'download-base-url': url, 'archive-sha256': archive.sha256 }
      const log = await runAction(
        directory,
        { operation: 'status', endpoints: url, ...release },
        { PATH: bin },
      )
      expect(log).toContain('from the archive')
    },
  )
}

const wrapsAtTerminal: Scenario = async (cwd) => {
  const line = `stty cols 40; '${NODE}' '${BUNDLE}' clusters; true`
  const env = { PATH: process.env['PATH'], HOME: cwd, NO_COLOR: '1' }
  writeFileSync(join(cwd, 'etcd-clusters.yml'), 'clusters: { blue: { versoin: 3.6.15 } }')
  const screen = execFileSync('script', ['-qec', line, '/dev/null'], { cwd, env, encoding: 'utf8' })
  expect(screen).toContain('  State: no host was contacted and\r\n         nothing was changed.')
}

const SCENARIOS: readonly (readonly [modules: readonly string[], Scenario])[] = [
  [['xz-decompress'], unpacks('xz -c')],
  [['fast-wrap-ansi'], wrapsAtTerminal],
  [['fzstd'], unpacks('zstd -c')],
  [['tar-stream'], unpacks('tar -cz')],
  [['yauzl'], unpacks('zip -q -')],
  [['age-encryption'], decrypts],
  [['yaml'], readsClusterFile],
  [['@actions/exec', '@actions/http-client'], downloadsAndRunsEtcdctl],
  [
    ['node-ssh', 'ssh2', ...['crypto', 'keyParser', 'utils'].map((name) => `ssh2/lib/protocol/${name}.js`)],
    logsIn,
  ],
]

it.each(SCENARIOS)('dist/index.js can load and use the lazily loaded packages %j', (_, scenario) =>
  withTempDir(scenario),
)

const stderrOf = (bundle: string): string =>
  spawnSync(NODE, [bundle, 'health'], { env: {}, encoding: 'utf8' }).stderr

it('index.js reports that it needs the rest of dist/ if it is copied alone', () =>
  withTempDir(async (directory) => {
    await copyFile(BUNDLE, join(directory, 'index.js'))
    expect(stderrOf(join(directory, 'index.js'))).toMatch(
      /^etcd-deploy cannot start.*the whole dist directory\.\n$/,
    )
  }))

it('index.js refuses to load files from another build', () =>
  withTempDir(async (directory) => {
    await cp(pathOf('dist'), directory, { recursive: true })
    const bundle = join(directory, 'index.js')
    await writeFile(bundle, textOf('dist/index.js').replace("etcdDeployBuild = '", '$&0'))
    expect(stderrOf(bundle)).toContain('Error: etcd-deploy was updated during this run')
  }))

it('every lazily loaded package has a test that loads it from the bundle', () => {
  const loaded = readdirSync(pathOf('src'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => [...textOf(`src/${file}`).matchAll(/\b(?:import|require)\(([^)]+)\)/g)])
    .map(([, argument = '']) => /'(.+)'/.exec(argument)?.[1] ?? argument)
    // The compiler checks our own modules, and the smoke tests load them.
    .filter((name) => !name.startsWith('.'))
  expect(new Set(loaded)).toEqual(new Set(SCENARIOS.flatMap(([modules]) => modules)))
})
