import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { BUNDLE } from '../../lab/runner.js'

/** A method of each large package, whose name survives minifying. V8's coverage lists it once its module has been loaded. */
const SIGNS = {
  ssh: 'openssh_noMoreSessions',
  core: 'addCodeBlock',
  exec: '_getSpawnArgs',
  http: 'requestRawWithCallback',
  yaml: 'atIndentedComment',
}

/** Runs the bundle, and returns the packages that it loaded. */
const loadedBy = (words: string, env: NodeJS.ProcessEnv): readonly string[] => {
  const folder = mkdtempSync(join(tmpdir(), 'etcd-deploy-start-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const coverage = join(folder, 'coverage')
  spawnSync(process.execPath, [BUNDLE, ...words.split(' ')], {
    cwd: folder,
    env: { PATH: process.env['PATH'], HOME: folder, RUNNER_TEMP: folder, NODE_V8_COVERAGE: coverage, ...env },
  })
  const listed = readFileSync(join(coverage, readdirSync(coverage)[0]!), 'utf8')
  return Object.entries(SIGNS).flatMap(([name, sign]) => (listed.includes(`"${sign}"`) ? [name] : []))
}

/** The proxy command stands in for a host that sends a line and hangs up. */
const CONNECTS = 'health --hosts=127.0.0.1 --ssh-host-key-checking=accept-new --ssh-proxy-command=echo'

test.each([
  ['--help', {}, []],
  ['--version', {}, []],
  ['deploy --soak=long', {}, []],
  ['deploy --soak=long', { GITHUB_ACTIONS: 'true' }, ['core', 'exec', 'http']],
  [CONNECTS, { SSH_AUTH_SOCK: 'no-agent' }, ['ssh']],
])('%s with %j loads %j', (words, env, packages) => {
  expect(loadedBy(words, env)).toEqual(packages)
})

test('the post step does not contain the planner', () => {
  const hasPlanner = (file: string): boolean => readFileSync(file, 'utf8').includes('./src/plan/')
  expect([BUNDLE, join(dirname(BUNDLE), 'post.js')].map(hasPlanner)).toEqual([true, false])
})
