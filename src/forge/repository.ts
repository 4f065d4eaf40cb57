import { readFile } from 'node:fs/promises'
import { githubRunUrl } from '../ci/run-url.js'
import { jsonFields } from '../text.js'
import { type Api, openApi, unlessDenied } from './api.js'

export interface User {
  readonly id: number
  readonly login: string
  /** Only on GitHub. */
  readonly type?: string
}

/** A comment or an issue. */
export interface Post {
  readonly id: number
  /** Null if the account was deleted. */
  readonly user: User | null
  readonly body?: string | null
  readonly html_url: string
  readonly updated_at: string
}

/** What the action needs from the runner to use the API. */
export interface ApiAccess {
  readonly env: NodeJS.ProcessEnv
  readonly token: string
  readonly signal?: AbortSignal | undefined
  readonly ci: { info(line: string): void; warning(message: string): void }
}

/** The repository that runs the workflow. */
export interface Repository {
  readonly api: Api
  /** The start of its API paths: `repos/OWNER/NAME`. */
  readonly path: string
  /** The account that the token acts as. */
  readonly login: string
}

export const requireVariable = (env: NodeJS.ProcessEnv, name: string): string => {
  const value = env[name]
  if (!value) throw new Error(`the runner did not set ${name}`)
  return value
}

export const readEvent = async (env: NodeJS.ProcessEnv) =>
  jsonFields(await readFile(requireVariable(env, 'GITHUB_EVENT_PATH'), 'utf8'))

export const pullRequestOfEvent = async (env: NodeJS.ProcessEnv) => {
  const event = await readEvent(env)
  const { number, head } = (event['pull_request'] ?? {}) as { number?: number; head?: { sha?: string } }
  return number && head?.sha ? { number, commit: head.sha } : undefined
}

/** Encodes the name of a branch or a file for an API path. */
export const encodePath = (name: string): string => name.split('/').map(encodeURIComponent).join('/')

export const openRepository = async ({ env, token, signal }: ApiAccess): Promise<Repository> => {
  const url = requireVariable(env, 'GITHUB_API_URL')
  const path = `repos/${requireVariable(env, 'GITHUB_REPOSITORY')}`
  const api = openApi({ url, token, signal })
  return { api, path, login: await ownLogin(api, url, env) }
}

/** GitHub refuses /user for the tokens of workflows and apps. Only GraphQL reports whose they are. */
const ownLogin = async (api: Api, url: string, env: NodeJS.ProcessEnv): Promise<string> => {
  const user = await unlessDenied(api.request<User>('GET', 'user'))
  if (user !== undefined) return user.login
  if (api.isGitea) return env['FORGEJO_ACTIONS'] === 'true' ? 'forgejo-actions' : 'gitea-actions'
  const graphql = /\/api\/v3\/?$/.test(url) ? '../graphql' : 'graphql'
  const reply = await unlessDenied(
    api.request<{ data?: { viewer?: User } | null }>('POST', graphql, { query: '{ viewer { login } }' }),
  )
  return `${(reply?.data?.viewer?.login ?? 'github-actions').replace(/\[bot\]$/, '')}[bot]`
}

/** The URL of a run depends on Gitea's version, which this requests from the API. */
export const runUrl = async ({ api }: Repository, env: NodeJS.ProcessEnv): Promise<string> => {
  const server = api.isGitea
    ? await unlessDenied(api.request<{ version: string }>('GET', 'version'))
    : undefined
  return githubRunUrl(env, server?.version)
}

/** The start of a comment or issue about `subject`, such as "production plan". Never change it. */
export const markerOf = (subject: string): string => `<!-- etcd ${subject}:`

/** Anyone can quote a marker, so it must be at the very start of a post by the token's own account. */
export const ownPosts = <T extends Post>(
  { login }: Repository,
  posts: readonly T[],
  subjects: readonly string[],
): readonly T[] =>
  posts.filter(
    ({ user, body }) => user?.login === login && subjects.some((each) => body?.startsWith(markerOf(each))),
  )
