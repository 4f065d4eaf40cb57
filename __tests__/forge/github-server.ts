/**
 * GitHub's REST API on loopback, for one repository. Paths, statuses and fields follow the description in
 * github/rest-api-description, and each route has its operation ID. Responses omit fields that nothing reads.
 */
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text as readText } from 'node:stream/consumers'

export const TOKEN = 'ghs_16C7e42F292c6912E7710c838347Ae178B4a'
export const BOT = 'github-actions[bot]'
const MAX_BODY = 65_536
const FORBIDDEN = { status: 403, body: { message: 'Resource not accessible by integration' } }

export interface Reply {
  readonly status: number
  readonly body?: unknown
  readonly headers?: Readonly<Record<string, string>>
}

export interface Request {
  readonly method: string
  /** Relative to the API's URL, without the query. */
  readonly path: string
  readonly query: URLSearchParams
  readonly body: Readonly<Record<string, string>>
}

const userOf = (login: string) => ({
  login,
  id: login.length,
  type: login.endsWith('[bot]') ? 'Bot' : 'User',
})
type User = ReturnType<typeof userOf>

interface Post {
  id: number
  user: User | null
  body: string
  html_url: string
  updated_at: string
}

export interface Merged {
  readonly number: number
  readonly author: string
  readonly head: string
  /** The commit that the merge created. */
  readonly commit: string
  readonly base?: string
}

const newState = () => {
  let ticks = 0
  /** Each event happens a second after the last one. */
  const now = (): string => new Date(Date.UTC(2027, 0, 1, 0, 0, ++ticks)).toISOString().replace('.000', '')
  const newPost = (login: string, body: string): Post => {
    const updated_at = now()
    return {
      id: ticks,
      user: userOf(login),
      body,
      updated_at,
      html_url: `https://github.test/posts/${ticks}`,
    }
  }
  const state = {
    now,
    /** The account of `TOKEN`. */
    login: BOT,
    comments: [] as (Post & { issue: number })[],
    issues: [] as (Post & { number: number; title: string; state: string; pull_request?: object })[],
    reviews: [] as { id: number; user: User; state: string; commit_id: string; submitted_at: string }[],
    pulls: [] as Merged[],
    /** Oldest first. */
    pushes: [] as { readonly after: string; readonly by: string }[],
    /** The permission of each collaborator. Everyone else can read. */
    permissions: {} as Record<string, string>,
    /** Whether the branch has classic protection. `rules` are those of rulesets. */
    isProtected: true,
    rules: [] as object[],
    /** The branch's latest commit, if that is not the last merge. */
    tip: undefined as string | undefined,
    /** The blob IDs of files, by commit and path. */
    files: {} as Record<string, Record<string, string>>,
    addComment: (issue: number, login: string, body: string) => {
      state.comments.push({ ...newPost(login, body), issue })
      return state.comments.at(-1)!
    },
    addIssue: (login: string, title: string, body: string) => {
      state.issues.push({ ...newPost(login, body), number: 1001 + state.issues.length, title, state: 'open' })
      return state.issues.at(-1)!
    },
    addReview: (login: string, decision: string, commit: string) => {
      const submitted_at = now()
      state.reviews.push({ id: ticks, user: userOf(login), state: decision, commit_id: commit, submitted_at })
      return state.reviews.at(-1)!
    },
  }
  return state
}
type State = ReturnType<typeof newState>

const ok = (body: unknown, status = 200): Reply => ({ status, body })

const paged = (items: readonly unknown[], { query }: Request): Reply => {
  const [size, page] = [Math.min(100, Number(query.get('per_page') ?? 30)), Number(query.get('page') ?? 1)]
  const next = `<https://api.github.test/repositories/1/items?page=${page + 1}>; rel="next"`
  const headers = page * size < items.length ? { link: next } : {}
  return { status: 200, body: items.slice((page - 1) * size, page * size), headers }
}

const edit = (state: State, post: Post | undefined, { body }: Request): Reply =>
  post ? ok(Object.assign(post, body, { updated_at: state.now() })) : ok({ message: 'Not Found' }, 404)

const pullJson = ({ number, author, head, base = 'main' }: Merged) => ({
  id: number,
  number,
  user: userOf(author),
  merged_at: '2027-01-02T00:00:00Z',
  head: { sha: head, ref: 'change' },
  base: { ref: base },
})

type Route = readonly [
  id: string,
  pattern: RegExp,
  (state: State, request: Request, parameter: string) => Reply,
]

export const ROUTES: readonly Route[] = [
  [
    'users/get-authenticated',
    /^GET user$/,
    ({ login }) => (login.endsWith('[bot]') ? FORBIDDEN : ok(userOf(login))),
  ],
  ['graphql', /^POST (?:\/api\/)?graphql$/, ({ login }) => ok({ data: { viewer: { login } } })],
  [
    'issues/list-comments',
    /^GET issues\/(\d+)\/comments$/,
    ({ comments }, request, number) =>
      paged(
        comments.filter(({ issue }) => issue === Number(number)),
        request,
      ),
  ],
  [
    'issues/create-comment',
    /^POST issues\/(\d+)\/comments$/,
    (state, { body }, number) => ok(state.addComment(Number(number), state.login, body['body']!), 201),
  ],
  [
    'issues/update-comment',
    /^PATCH issues\/comments\/(\d+)$/,
    (state, request, id) =>
      edit(
        state,
        state.comments.find((one) => one.id === Number(id)),
        request,
      ),
  ],
  [
    'issues/list-for-repo',
    /^GET issues$/,
    ({ issues }, request) => {
      const creator = request.query.get('creator')
      const open = issues.filter(
        ({ state, user }) => state === 'open' && (!creator || user?.login === creator),
      )
      return paged(open.toReversed(), request)
    },
  ],
  [
    'issues/create',
    /^POST issues$/,
    (state, { body }) => ok(state.addIssue(state.login, body['title']!, body['body']!), 201),
  ],
  [
    'issues/update',
    /^PATCH issues\/(\d+)$/,
    (state, request, number) =>
      edit(
        state,
        state.issues.find((one) => one.number === Number(number)),
        request,
      ),
  ],
  [
    'repos/list-pull-requests-associated-with-commit',
    /^GET commits\/(\w+)\/pulls$/,
    ({ pulls }, request, sha) => paged(pulls.filter(({ commit }) => commit === sha).map(pullJson), request),
  ],
  [
    'pulls/get',
    /^GET pulls\/(\d+)$/,
    ({ pulls }, _, number) => ok(pulls.filter((pull) => pull.number === Number(number)).map(pullJson)[0]),
  ],
  [
    'repos/get-content',
    /^GET contents\/(.+)$/,
    ({ files }, { query }, path) => {
      const sha = files[query.get('ref') ?? '']?.[decodeURIComponent(path)]
      return sha === undefined ? ok({ message: 'Not Found' }, 404) : ok({ sha })
    },
  ],
  ['pulls/list-reviews', /^GET pulls\/\d+\/reviews$/, ({ reviews }, request) => paged(reviews, request)],
  [
    'repos/get-collaborator-permission-level',
    /^GET collaborators\/([^/]+)\/permission$/,
    ({ permissions }, _, login) => ok({ permission: permissions[decodeURIComponent(login)] ?? 'read' }),
  ],
  [
    'repos/list-activities',
    /^GET activity$/,
    ({ pushes }) => ok(pushes.map(({ after, by }, id) => ({ id, after, actor: userOf(by) })).toReversed()),
  ],
  [
    'repos/get-branch',
    /^GET branches\/(.+)$/,
    ({ isProtected, rules, tip, pulls }, _, name) =>
      ok({
        name,
        commit: { sha: tip ?? pulls.at(-1)?.commit },
        protected: isProtected || rules.length > 0,
        protection: { enabled: isProtected },
      }),
  ],
  ['repos/get-branch-rules', /^GET rules\/branches\/.+$/, ({ rules }) => ok(rules)],
]

const route = (state: State, request: Request): Reply => {
  if ((request.body['body']?.length ?? 0) > MAX_BODY) return ok({ message: 'Validation Failed' }, 422)
  const line = `${request.method} ${request.path.replace(/^repos\/org\/repo\//, '')}`
  const [, pattern, handle] = ROUTES.find(([, each]) => each.test(line)) ?? []
  return handle?.(state, request, pattern?.exec(line)?.[1] ?? '') ?? ok({ message: 'Not Found' }, 404)
}

/** `prefix` is `/api/v3` for GitHub Enterprise Server. The repository is `org/repo`. */
export const startGitHub = async (prefix = '') => {
  const state = newState()
  const requests: string[] = []
  const hooks = {
    /** Replaces the reply. `proceed` handles the request as usual. */
    intercept: (_: Request, proceed: () => Reply): Reply => proceed(),
  }
  const answer = async (message: IncomingMessage): Promise<Reply> => {
    const { pathname, searchParams: query } = new URL(message.url ?? '', 'http://localhost')
    const path = pathname.startsWith(`${prefix}/`) ? pathname.slice(prefix.length + 1) : pathname
    const body = JSON.parse((await readText(message)) || '{}') as Request['body']
    const request = { method: message.method ?? '', path, query, body }
    requests.push(`${request.method} ${path}`)
    if (message.headers.authorization !== `Bearer ${TOKEN}`) return ok({ message: 'Bad credentials' }, 401)
    return hooks.intercept(request, () => route(state, request))
  }
  const server = createServer((message, response) => {
    void answer(message).then(({ status, body, headers }) =>
      response
        .writeHead(status, { 'content-type': 'application/json', ...headers })
        .end(JSON.stringify(body)),
    )
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${prefix}`
  const close = (): void => {
    server.closeAllConnections()
    server.close()
  }
  return Object.assign(state, { url, requests, hooks, close })
}

export type GitHub = Awaited<ReturnType<typeof startGitHub>>

/** Refuses the requests that match, as GitHub does if the token lacks their permission. */
export const deny = (github: GitHub, pattern: RegExp, reply: Reply = FORBIDDEN): void => {
  github.hooks.intercept = ({ method, path }, proceed) =>
    pattern.test(`${method} ${path}`) ? reply : proceed()
}
