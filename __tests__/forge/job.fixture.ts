import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { startGitHub, TOKEN } from './github-server.js'

export const PULL = 7
export const [HEAD, EARLIER, MERGE] = ['a'.repeat(40), 'b'.repeat(40), 'c'.repeat(40)]
export const DIGEST = 'd'.repeat(64)
export const RUN_URL = 'https://github.com/org/repo/actions/runs/42'

/** A comment as the plan workflow of 1.1.0 wrote it. */
export const releasedComment = (commit: string, digest: string): string =>
  `<!-- etcd production plan: ${commit} ${digest} -->\n\nCluster **production** after merging ${commit} ([log](${RUN_URL})):\n\n## Plan`

/** Starts a server, and returns it with the environment of a job for `PULL`. Both end with the test. */
export const startJob = async (prefix = '') => {
  const github = await startGitHub(prefix)
  const dir = mkdtempSync(join(tmpdir(), 'etcd-deploy-event-'))
  onTestFinished(() => {
    github.close()
    rmSync(dir, { recursive: true })
  })
  const env = {
    GITHUB_API_URL: github.url,
    GITHUB_SERVER_URL: 'https://github.com',
    GITHUB_REPOSITORY: 'org/repo',
    GITHUB_RUN_ID: '42',
    GITHUB_SHA: MERGE,
    GITHUB_REF: 'refs/heads/main',
    GITHUB_EVENT_PATH: join(dir, 'event.json'),
  }
  writeFileSync(
    env.GITHUB_EVENT_PATH,
    JSON.stringify({ pull_request: { number: PULL, head: { sha: HEAD } } }),
  )
  const [lines, warnings] = [[] as string[], [] as string[]]
  const ci = {
    info: (line: string) => void lines.push(line),
    warning: (text: string) => void warnings.push(text),
  }
  return { github, env, folder: dir, lines, warnings, access: { env, token: TOKEN, ci } }
}
