import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { textOf } from './workflow.js'

/** An issue or a comment. */
interface Post {
  readonly title?: string
  readonly body: string
  readonly state?: 'closed'
}

/** Installs recording-gh-api.sh as `gh` in a directory. API paths are relative to octo/clusters. */
export const recordingGitHub = (directory: string) => {
  const at = (name: string): string => join(directory, name)
  mkdirSync(directory, { recursive: true })
  writeFileSync(at('gh'), textOf('__tests__/workflows/recording-gh-api.sh'), { mode: 0o755 })
  writeFileSync(at('state.json'), '{}')
  writeFileSync(at('writes'), '')
  const state = () => JSON.parse(readFileSync(at('state.json'), 'utf8')) as Record<string, readonly Post[]>
  return {
    env: { STUB_GH: directory, PATH: [directory, process.env['PATH']].join(delimiter) },
    get: (path: string): readonly Post[] => state()[path] ?? [],
    set: (paths: object): void => writeFileSync(at('state.json'), JSON.stringify({ ...state(), ...paths })),
    /** Returns the writes since the last call, such as `POST issues`. */
    takeWrites: (): readonly string[] => {
      const writes = readFileSync(at('writes'), 'utf8').split('\n').slice(0, -1)
      writeFileSync(at('writes'), '')
      return writes
    },
  }
}

/** Returns a review that approves a commit, later than any comment. */
export const approvalOf = (commit: string) => ({
  user: { login: 'maintainer' },
  state: 'APPROVED',
  commit_id: commit,
  submitted_at: '2999-01-01T00:00:00Z',
})

/** Returns a function that runs git in a directory, without the user's configuration. */
export const gitIn =
  (cwd: string) =>
  (...args: readonly string[]): string =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...args], {
      cwd,
      env: { PATH: process.env['PATH'] },
      encoding: 'utf8',
      stdio: 'pipe',
    }).trim()
