/** Reviews as Gitea and Forgejo report them, and the clauses of GitHub's that need no whole approval. */
import { expect, it } from 'vitest'
import type { Api } from '../../src/forge/api.js'
import { findApproval } from '../../src/forge/approval.js'
import { protectionWarning } from '../../src/forge/branch.js'
import type { Post, Repository } from '../../src/forge/repository.js'
import { findApprover, isCommentApproved } from '../../src/forge/reviews.js'
import { BOT } from './github-server.js'
import { DIGEST, EARLIER, HEAD, MERGE, PULL, releasedComment, startJob } from './job.fixture.js'

const user = (login: string) => ({ id: 1, login })
const PULL_REQUEST = {
  id: PULL,
  number: PULL,
  user: user('ada'),
  merged_at: null,
  head: { sha: HEAD, ref: 'change' },
  base: { ref: 'main' },
}
const COMMENT = { body: releasedComment(HEAD, DIGEST), updated_at: '2027-01-01T00:00:00Z' } as Post
const REVIEW = {
  user: user('bob'),
  state: 'APPROVED',
  commit_id: HEAD,
  submitted_at: '2027-01-02T00:00:00Z',
  official: true,
  stale: false,
  dismissed: false,
}

const gitea = (reviews: readonly object[], pusher = 'ada'): Repository => {
  const timeline = [
    { type: 'comment', body: JSON.stringify({ commit_ids: [HEAD] }), user: user('eve') },
    { type: 'pull_push', body: JSON.stringify({ commit_ids: [MERGE] }), user: user('eve') },
    { type: 'pull_push', body: JSON.stringify({ commit_ids: [HEAD] }), user: user(pusher) },
  ]
  const list = (path: string) =>
    Promise.resolve(path.endsWith('reviews') ? reviews.map((one) => ({ ...REVIEW, ...one })) : timeline)
  return { api: { isGitea: true, list } as unknown as Api, path: 'repos/org/repo', login: 'gitea-actions' }
}

it.each([
  ['of the last commit', {}],
  ['of an earlier commit with the same changes', { commit_id: EARLIER }],
])('on Gitea, an official approval %s counts', async (_, review) => {
  expect(await findApprover(gitea([review]), PULL_REQUEST, COMMENT)).toMatchObject({ reviewer: 'bob' })
  expect(await isCommentApproved(gitea([review]), { number: PULL, commit: HEAD }, COMMENT)).toBe(true)
})

it.each([
  ['has no write access', [{ official: false }], 'ada'],
  ['submitted a review that was dismissed', [{ dismissed: true }], 'ada'],
  ['approved an earlier commit', [{ commit_id: EARLIER, stale: true }], 'ada'],
  ['requested changes', [{}, { state: 'REQUEST_CHANGES' }], 'ada'],
  ['pushed the commit that they approved', [{}], 'bob'],
])('on Gitea, an approval does not count if its reviewer %s', async (objection, reviews, pusher) => {
  expect(await findApprover(gitea(reviews, pusher), PULL_REQUEST, COMMENT)).toMatchObject({
    objections: expect.arrayContaining([`bob ${objection}`]),
  })
})

it.each([
  ['was dismissed', { dismissed: true }],
  ['is for other changes', { commit_id: EARLIER, stale: true }],
  ['is older than the comment', { submitted_at: '2026-12-31T00:00:00Z' }],
])('a plan comment is not kept for an approval that %s', async (_, review) => {
  expect(await isCommentApproved(gitea([review]), { number: PULL, commit: HEAD }, COMMENT)).toBe(false)
})

it.each([
  [true, 1, false],
  [true, 0, true],
  [false, 1, true],
])(
  'on Gitea, a branch with protected=%s and %d required approvals warns: %s',
  async (isProtected, count, warns) => {
    const branch = { protected: isProtected, required_approvals: count, tip: MERGE }
    const warning = await protectionWarning(gitea([]), PULL_REQUEST, { branch, isPusherKnown: true })
    expect(warning !== undefined).toBe(warns)
  },
)

it('the commit of a pull request that is still open has no approval', async () => {
  const { github, access } = await startJob()
  github.permissions = { bob: 'write' }
  github.addComment(PULL, BOT, releasedComment(HEAD, DIGEST))
  github.addReview('bob', 'APPROVED', HEAD)
  github.hooks.intercept = ({ path }, proceed) =>
    path.endsWith('/pulls') ? { status: 200, body: [PULL_REQUEST] } : proceed()
  expect(await findApproval({ subject: 'production plan', files: [] }, access)).toMatchObject({
    unmet: { why: expect.stringContaining('is not from a pull request that was merged') },
  })
})
