import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { checkAuthority } from '../../src/pki/authority.js'
import { defaults, knownHost, problemsIn } from '../inputs/setting.js'
import { newRepository } from '../init/setting.js'
import { describedInputs } from '../workflows/described.js'
import { environmentOf, type Context, example, inputsOf, namesUsed, ourSteps } from '../workflows/workflow.js'
import { projectPages, textOf } from './pages.js'
import { commandsOf, firstCluster, firstFile, workflowsOn } from './quick-start.js'

/** Colon-separated directories with other openssl binaries to test, such as LibreSSL or OpenSSL 1.1.1. */
const OTHER_OPENSSL = (process.env['ETCD_DEPLOY_OPENSSL'] ?? '').split(delimiter).filter((dir) => dir !== '')

/** The pages with the commands that create the secrets, and with the first cluster file that uses them. */
const PAGES = ['docs/manual-setup.md', 'docs/manual-setup.zh-CN.md']
const shells = ['sh', 'bash', 'zsh'].filter((shell) => spawnSync(shell, ['-c', 'exit']).status === 0)
const cases = PAGES.flatMap((path) =>
  [undefined, ...OTHER_OPENSSL].map((openssl) => [path, openssl ?? 'the openssl on PATH', openssl] as const),
)

describe.each(cases)('the commands in %s, in an empty repository, with %s', (path, _, openssl) => {
  const root = mkdtempSync(join(tmpdir(), 'etcd-deploy-quick start-'))
  const [dir, bin, github] = ['here', 'bin', 'github'].map((name) => join(root, name)) as [
    string,
    string,
    string,
  ]
  const keys = join(root, '.config/etcd-deploy/192.168.1.1')
  const made = (name: string): string => readFileSync(join(keys, name), 'utf8')
  const calls = (): readonly string[] => readFileSync(join(root, 'calls'), 'utf8').trim().split('\n')

  beforeAll(() => {
    for (const each of [dir, bin, github]) mkdirSync(each)
    writeFileSync(join(bin, 'gh'), textOf('__tests__/docs/stub-gh.sh'), { mode: 0o755 })
    const stub = (name: string, body: string): void =>
      writeFileSync(join(bin, name), `#!/bin/sh\necho "${name} $*" >>"${root}/calls"\n${body}\n`, {
        mode: 0o755,
      })
    stub('ssh-copy-id', '[ -s "$3" ]')
    stub('ssh-keyscan', `for host; do echo "# $host:22" >&2; echo "$host ${knownHost('').trim()}"; done`)
    execFileSync('sh', ['-ec', commandsOf(path)], {
      cwd: dir,
      stdio: 'pipe',
      env: {
        PATH: [bin, ...(openssl === undefined ? [] : [openssl]), process.env['PATH']].join(delimiter),
        HOME: root,
        STUB_GH: github,
        GH_REPO: 'owner/repo',
      },
    })
  })
  afterAll(() => rmSync(root, { recursive: true }))

  it('create a CA that passes validation without warnings', () => {
    const check = checkAuthority(made('ca.pem'), made('ca-key.pem'), new Date())
    expect(check).toMatchObject({ problems: [], warnings: [] })
    expect(check.authority).toBeDefined()
  })

  it('create keys that only their owner can read', () => {
    for (const name of ['ca-key.pem', 'etcd-deploy'])
      expect((statSync(join(keys, name)).mode & 0o777).toString(8)).toBe('600')
  })

  it.each(['plan', 'deploy'])('set every secret that the job %s uses, in its environment', (id) => {
    const job = example('deploy').jobs[id]!
    const there = join(github, environmentOf(job) ?? '.repository')
    const names = namesUsed(job, 'secrets')
    expect(readdirSync(there).sort()).toEqual(names.toSorted())
    const context: Context = {
      ...Object.fromEntries(names.map((name) => [name, readFileSync(join(there, name), 'utf8')])),
      'needs.plan.outputs.digest': 'a'.repeat(64),
      'github.token': 'ghs_token',
    }
    writeFileSync(join(dir, 'etcd-clusters.yml'), firstFile(path))
    const described = describedInputs(join(dir, 'etcd-clusters.yml'))
    const [step] = ourSteps(job)
    const inputs = { ...defaults, ...described, ...inputsOf(step!, context) }
    expect(problemsIn(inputs, { GITHUB_ACTIONS: 'true' }, new Date())).toEqual([])
  })

  it("contact the hosts in the page's first cluster file", () => {
    const hosts = firstCluster(path)['hosts']!.split('\n')
    expect(calls()).toEqual([
      ...hosts.map((host) => `ssh-copy-id -f -i etcd-deploy.pub root@${host}`),
      `ssh-keyscan ${hosts.join(' ')}`,
    ])
  })
})

describe('the commands of the quick start', () => {
  it.each(PAGES)(
    '%s: can be pasted into any shell, and have no comments, which zsh treats as arguments',
    (path) => {
      expect(
        commandsOf(path)
          .split('\n')
          .filter((line) => /(?:^|\s)#/.test(line)),
      ).toEqual([])
      for (const shell of shells) {
        const { status, stderr } = spawnSync(shell, ['-n', '-c', commandsOf(path)])
        expect([shell, status, stderr.toString()]).toEqual([shell, 0, ''])
      }
    },
  )

  it('are the same in both languages', () => {
    const [english, chinese] = PAGES.map((path) => commandsOf(path))
    expect(chinese).toBe(english)
  })

  it.each([...PAGES, 'README.md', 'README.zh-CN.md'])(
    '%s: shows the file that init writes for blank hosts',
    async (page) => {
      const { root, init } = newRepository()
      await init(['production'])
      const written = describedInputs(join(root, 'etcd-clusters.yml'), 'production', (path) => `@${path}`)
      expect(written).toEqual(firstCluster(page))
    },
  )

  it('use no GitHub-hosted runner in any example with private addresses', () => {
    for (const [path, { blocks }] of projectPages())
      for (const { text } of blocks)
        if (/192\.168\.|\b10\.\d+\./.test(text))
          expect([path, /runs-on: ubuntu/.test(text)]).toEqual([path, false])
  })
})

it('the Chinese README has the setup commands and the three workflows of the English one', () => {
  expect(workflowsOn('README.md')).toHaveLength(3)
  expect(workflowsOn('README.zh-CN.md')).toEqual(workflowsOn('README.md'))
  const [chinese, english] = ['README.zh-CN.md', 'README.md'].map((path) =>
    commandsOf(path).replace(/ #.*/g, ''),
  )
  expect(chinese).toBe(english)
})

/** Options that are not portable. */
const NOT_EVERYWHERE: readonly (readonly [RegExp, why: string])[] = [
  [
    /-addext/,
    'OpenSSL 1.1.1 and LibreSSL add to what their own configuration says, so an extension is there twice',
  ],
  [/base64 -w/, 'macOS has no -w'],
  [/sed -i [^']|date -d|readlink -f|stat -c/, 'GNU alone'],
]

it.each([...projectPages().keys()])(
  "%s: the commands for the user's own machine use no options that macOS lacks",
  (path) => {
    const text = textOf(path)
    for (const [pattern, why] of NOT_EVERYWHERE) {
      const lines = text.split('\n').filter((line) => pattern.test(line) && !/macOS|LibreSSL/.test(line))
      expect(lines, why).toEqual([])
    }
  },
)
