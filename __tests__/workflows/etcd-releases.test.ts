import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { parse } from 'yaml'
import { textOf, type Workflow } from './workflow.js'

const { jobs } = parse(textOf('.github/workflows/etcd-releases.yml')) as Workflow
const PROPOSE = jobs['propose']?.steps.at(-1)?.run ?? 'false'

const FILES = ['dist/1.index.js', 'dist/index.js', 'src/etcd/releases/release-digests.json', 'script/build']

/** A fake gh. The file `pulls` lists the branch of each pull request. */
const GH = `#!/bin/sh
case "$1 $2" in
  'pr list') grep -cx "$6" "$HOME/pulls" || true ;;
  'pr create') echo "$4" >>"$HOME/pulls" ;;
  'run download') cp "$HOME/artifact" "$7/digests.patch" ;;
  'auth setup-git') ;;
  *) exit 1 ;;
esac
`

let home: string
const sh = (script: string, more: Readonly<Record<string, string>> = {}): string =>
  execFileSync('bash', ['-ec', script], {
    cwd: join(home, 'checkout'),
    encoding: 'utf8',
    stdio: 'pipe',
    env: { PATH: [home, process.env['PATH']].join(delimiter), HOME: home, RUNNER_TEMP: home, ...more },
  })

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'etcd-deploy-propose-'))
  writeFileSync(join(home, 'gh'), GH, { mode: 0o755 })
  writeFileSync(join(home, 'pulls'), '')
  for (const file of FILES) {
    mkdirSync(dirname(join(home, 'checkout', file)), { recursive: true })
    writeFileSync(join(home, 'checkout', file), 'old\n')
  }
  sh(`git init -q --bare ../origin; git init -q -b main; git remote add origin ../origin; git add .
      git -c user.name=a -c user.email=a@example.com commit -qm first; git tag first; git push -q origin main
      for file in ${FILES.join(' ')}; do echo new >$file; done; git diff >../artifact`)
})
afterEach(() => rmSync(home, { recursive: true }))

/** Runs the job in a fresh checkout, and returns the branches of all pull requests. */
const propose = (report: string): readonly string[] => {
  sh('git reset -q --hard first')
  sh(PROPOSE, { REPORT: report, TITLE: 'Add digests', GITHUB_RUN_ID: '7' })
  return readFileSync(join(home, 'pulls'), 'utf8').trim().split('\n')
}

it("the releases workflow proposes only the digest table and the bundle from the previous job's patch", () => {
  const [branch] = propose('3.6.100')
  expect(sh(`git -C ../origin diff --name-only main ${branch}`)).toBe(`${FILES.slice(0, -1).join('\n')}\n`)
  expect(sh('git -C ../origin rev-parse main')).toBe(sh('git rev-parse first'))
})

it('the releases workflow opens one pull request for each distinct set of digests', () => {
  const first = propose('3.6.100')
  expect(propose('3.6.100')).toEqual(first)
  expect(new Set(propose('3.6.101')).size).toBe(2)
})
