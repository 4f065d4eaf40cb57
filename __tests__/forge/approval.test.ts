import { describe, expect, it } from 'vitest'
import { findApproval } from '../../src/forge/approval.js'
import { BOT, deny, type GitHub } from './github-server.js'
import { DIGEST, EARLIER, HEAD, MERGE, PULL, releasedComment, startJob } from './job.fixture.js'

/** Checks ada's merged pull request after `change`. Before it, bob has approved the plan comment of 1.1.0. */
const approvalAfter = async (change: (github: GitHub) => unknown) => {
  const { github, access } = await startJob()
  github.permissions = { ada: 'admin', bob: 'write', 'approver[bot]': 'write' }
  github.pulls.push({ number: PULL, author: 'ada', head: HEAD, commit: MERGE })
  github.pushes.push({ after: EARLIER, by: 'bob' }, { after: HEAD, by: 'ada' })
  github.addComment(PULL, BOT, releasedComment(HEAD, DIGEST))
  github.addReview('bob', 'APPROVED', HEAD)
  change(github)
  return findApproval('production plan', access)
}

type Case = readonly [when: string, change: (github: GitHub) => unknown, expected: string]

const onlyReviewer = (login: string) => (github: GitHub) => {
  github.reviews.length = 0
  github.addReview(login, 'APPROVED', HEAD)
}
const withComment = (body: string) => (github: GitHub) => (github.comments[0]!.body = body)
const FORGED = releasedComment(HEAD, 'e'.repeat(64))

describe('the approval check of expect-plan: pull-request', () => {
  it.each<readonly [string, (github: GitHub) => unknown]>([
    ['a second person approved it', () => undefined],
    ['the reviewer commented afterwards', (github) => github.addReview('bob', 'COMMENTED', HEAD)],
    ['someone posted a forged comment', (github) => github.addComment(PULL, 'mallory', FORGED)],
    ['text from a host contains a marker', (github) => (github.comments[0]!.body += `\n${FORGED}`)],
    ['the reviewer restored the branch', (github) => github.pushes.push({ after: HEAD, by: 'bob' })],
    [
      'the approval is on the second page',
      (github) => {
        for (let count = 0; count < 100; count++) github.addReview('bob', 'CHANGES_REQUESTED', HEAD)
        github.addReview('bob', 'APPROVED', HEAD)
      },
    ],
  ])("uses the digest of the workflow's comment if %s", async (_, change) => {
    expect(await approvalAfter(change)).toEqual({
      digest: DIGEST,
      reviewer: 'bob',
      pull: PULL,
      warning: undefined,
    })
  })

  const NO_PULL = 'commit ccccccc is not from a pull request that was merged into main'
  const NO_COMMENT = 'pull request #7 has no comment by github-actions[bot] with the production plan'
  const STALE = 'bob approved before the plan comment was last changed'
  it.each<Case>([
    ['the commit was pushed directly', (github) => github.pulls.pop(), NO_PULL],
    [
      'the merge was into another branch',
      (github) => Object.assign(github.pulls[0]!, { base: 'next' }),
      NO_PULL,
    ],
    ['another account wrote the comment', (github) => (github.comments[0]!.user!.login = 'ada'), NO_COMMENT],
    ["the comment's account was deleted", (github) => (github.comments[0]!.user = null), NO_COMMENT],
    [
      'the comment is for another operation',
      withComment(FORGED.replace('plan:', 'plan-destroy:')),
      NO_COMMENT,
    ],
    [
      'the plan is for an earlier commit',
      withComment(releasedComment(EARLIER, DIGEST)),
      'the plan comment of pull request #7 is not for its last commit, aaaaaaa',
    ],
    [
      'the plan failed, and its error contains a marker',
      withComment(`${releasedComment(HEAD, '')}\n${FORGED}`),
      'the last plan of pull request #7 failed',
    ],
    ['there is no review', (github) => github.reviews.pop(), 'nobody approved pull request #7'],
    ['the author approved', onlyReviewer('ada'), 'ada is the author of the pull request'],
    ['a reader approved', onlyReviewer('eve'), 'eve has no write access'],
    ['a bot approved', onlyReviewer('approver[bot]'), 'approver[bot] is a bot'],
    ['the workflow approved', onlyReviewer(BOT), `${BOT} is the account that posts the plan`],
    [
      'the reviewer pushed last',
      (github) => (github.pushes = [{ after: HEAD, by: 'bob' }]),
      'bob pushed the last commit',
    ],
    [
      'the approval is for an earlier commit',
      (github) => (github.reviews[0]!.commit_id = EARLIER),
      'bob approved an earlier commit',
    ],
    ['the comment changed afterwards', (github) => (github.comments[0]!.updated_at = github.now()), STALE],
    [
      'the comment changed in the same second',
      (github) => (github.comments[0]!.updated_at = github.reviews[0]!.submitted_at),
      STALE,
    ],
    ["the comment's time is unreadable", (github) => (github.comments[0]!.updated_at = ''), STALE],
    [
      'the approval was dismissed',
      (github) => (github.reviews[0]!.state = 'DISMISSED'),
      'bob submitted a review that was dismissed',
    ],
    [
      'the reviewer then requested changes',
      (github) => github.addReview('bob', 'CHANGES_REQUESTED', HEAD),
      'bob requested changes',
    ],
  ])('approves nothing, and says why, if %s', async (_, change, expected) => {
    const result = await approvalAfter(change)
    expect('unmet' in result && (result.unmet.each ?? [result.unmet.why])).toEqual([expected])
  })

  it.each(['pulls', 'comments', 'reviews', 'permission'])(
    'approves nothing if the token may not read the API resource "%s"',
    async (end) => {
      expect(await approvalAfter((github) => deny(github, new RegExp(`${end}$`)))).toEqual({
        unverified: {
          what: 'expect-plan could not verify the approval',
          why: expect.stringContaining(`/${end} returned 403`),
          next: 'add "pull-requests: read" and "contents: read" to the job\'s permissions',
        },
      })
    },
  )

  it('approves nothing if the server fails to report the last pusher', async () => {
    expect(await approvalAfter((github) => deny(github, /activity/, { status: 500 }))).toHaveProperty(
      'unverified',
    )
  })
})

describe('the check of branch protection', () => {
  const ADVICE =
    'In the protection of main, require an approval and enable "Require approval of the most recent reviewable push".'
  const withRule = (isEnabled: boolean) => (github: GitHub) => {
    deny(github, /activity/)
    github.rules = [
      { type: 'deletion' },
      { type: 'pull_request', parameters: { require_last_push_approval: isEnabled } },
    ]
  }

  it.each<Case>([
    [
      'the branch is not protected',
      (github) => (github.isProtected = false),
      'The branch main requires no review, so anyone who can push to it can remove expect-plan from the workflow.',
    ],
    [
      'the branch cannot be read',
      (github) => deny(github, /branches/),
      'The protection of main could not be read.',
    ],
    [
      'the last pusher is unknown and no rule excludes them',
      withRule(false),
      'The server does not report who last pushed to pull request #7, so the reviewer may have approved their own change.',
    ],
  ])('warns if %s', async (_, change, expected) => {
    expect(await approvalAfter(change)).toMatchObject({ digest: DIGEST, warning: `${expected} ${ADVICE}` })
  })

  it('accepts a ruleset that excludes the last pusher', async () => {
    expect(await approvalAfter(withRule(true))).toMatchObject({ digest: DIGEST, warning: undefined })
  })
})
