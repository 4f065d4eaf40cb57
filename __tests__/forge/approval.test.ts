import { writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { checkBeforeMerge, findApproval } from '../../src/forge/approval.js'
import { notify } from '../../src/forge/notify.js'
import { BOT, deny, type GitHub } from './github-server.js'
import { DIGEST, EARLIER, HEAD, MERGE, PULL, releasedComment, startJob } from './job.fixture.js'

const [CONFIG, CA] = ['etcd-clusters.yml', 'production/ca #1.pem']
const REQUEST = { subject: 'production plan', files: [CONFIG, CA], indexWaitsMs: [1, 1] }
const [LATER, UPDATED] = ['e'.repeat(40), 'f'.repeat(40)]

/** Starts a job for ada's pull request, in which bob has approved the plan comment of 1.1.0. */
const startApproved = async () => {
  const job = await startJob()
  const { github } = job
  github.permissions = { ada: 'admin', bob: 'write', 'approver[bot]': 'write' }
  github.pulls.push({ number: PULL, author: 'ada', head: HEAD, commit: MERGE })
  github.pushes.push({ after: EARLIER, by: 'bob' }, { after: HEAD, by: 'ada' })
  github.files[MERGE] = { [CONFIG]: 'config', [CA]: 'ca' }
  github.addComment(PULL, BOT, releasedComment(HEAD, DIGEST))
  github.addReview('bob', 'APPROVED', HEAD)
  return job
}

const approvalAfter = async (change: (github: GitHub) => unknown, env: NodeJS.ProcessEnv = {}) => {
  const { github, access } = await startApproved()
  change(github)
  return findApproval(REQUEST, { ...access, env: { ...access.env, ...env } })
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

  it.each<readonly [string, (github: GitHub) => unknown]>([
    ['the reviewer pushed last', (github) => (github.pushes = [{ after: HEAD, by: 'bob' }])],
    [
      'the reviewer pushed the planned commit, and the author then updated the branch',
      withComment(releasedComment(EARLIER, DIGEST)),
    ],
  ])('approves nothing, and says who may update the branch, if %s', async (_, change) => {
    expect(await approvalAfter(change)).toHaveProperty('unmet.each', [
      'bob pushed the commit that they approved',
      '"Update branch" counts as a push, so let the author update the branch, or have a third person approve',
    ])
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
  const NO_REVIEW =
    'The branch main requires no review, so anyone who can push to it can remove expect-plan from the workflow.'
  const requiring = (count: number) => ({
    type: 'pull_request',
    parameters: { required_approving_review_count: count },
  })
  const withRuleset =
    (...rules: object[]) =>
    (github: GitHub) =>
      Object.assign(github, { isProtected: false, rules })
  const withRule = (isEnabled: boolean) => (github: GitHub) => {
    deny(github, /activity/)
    github.rules = [
      { type: 'deletion' },
      { type: 'pull_request', parameters: { require_last_push_approval: isEnabled } },
    ]
  }

  it.each<Case>([
    ['the branch is not protected', (github) => (github.isProtected = false), NO_REVIEW],
    [
      'a ruleset only forbids deletions and force pushes',
      withRuleset({ type: 'deletion' }, { type: 'non_fast_forward' }),
      NO_REVIEW,
    ],
    ['a ruleset requires a pull request without approvals', withRuleset(requiring(0)), NO_REVIEW],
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

  it('accepts a ruleset that requires an approval', async () => {
    expect(await approvalAfter(withRuleset(requiring(1)))).toMatchObject({
      digest: DIGEST,
      warning: undefined,
    })
  })

  it('accepts a ruleset that excludes the last pusher', async () => {
    expect(await approvalAfter(withRule(true))).toMatchObject({ digest: DIGEST, warning: undefined })
  })
})

const whyOf = (result: object | undefined) => (result && 'unmet' in result ? result.unmet : result)

describe('an approval after "Update branch"', () => {
  /** Updates the branch as GitHub does, and runs the plan job for the new commit. */
  const update = async (digest: string, reviewedCommit = UPDATED, equivalentDigests: string[] = []) => {
    const { github, access, env } = await startApproved()
    Object.assign(github.pulls[0]!, { head: UPDATED })
    github.pushes.push({ after: UPDATED, by: 'ada' })
    github.reviews[0]!.commit_id = reviewedCommit
    const event = { pull_request: { number: PULL, head: { sha: UPDATED } } }
    writeFileSync(env.GITHUB_EVENT_PATH, JSON.stringify(event))
    const plan = async () => {
      const about = { cluster: 'production', subjects: [REQUEST.subject] } as const
      await notify({ kind: 'comment', ...about, digest, equivalentDigests, markdown: 'The new text' }, access)
      return checkBeforeMerge({ subject: REQUEST.subject, digest, equivalentDigests }, access)
    }
    return { github, plan, deploy: () => findApproval(REQUEST, access) }
  }

  it('stays valid if the plan is the same', async () => {
    const { plan, deploy } = await update(DIGEST)
    expect(await plan()).toBeUndefined()
    expect(await deploy()).toMatchObject({ digest: DIGEST, reviewer: 'bob' })
  })

  it('stays valid if only the leader has changed, which a first stage spares', async () => {
    const { plan, deploy } = await update('e'.repeat(64), UPDATED, [DIGEST])
    expect(await plan()).toBeUndefined()
    expect(await deploy()).toMatchObject({ digest: DIGEST, reviewer: 'bob' })
  })

  it.each([
    ['the plan differs', 'e'.repeat(64), UPDATED, 'bob approved before the plan comment was last changed'],
    ["the pull request's own changes differ", DIGEST, HEAD, 'bob approved an earlier commit'],
  ])('fails the plan and the deploy until a new review if %s', async (_, digest, reviewed, objection) => {
    const { github, plan, deploy } = await update(digest, reviewed)
    expect(whyOf(await plan())).toEqual({
      what: 'the deploy would be refused after the merge',
      why: 'no review of pull request #7 approves this plan',
      each: [objection],
      next: 'have a second person approve the plan in the comment, and then re-run this job',
    })
    expect(github.comments[0]?.body).toContain('The new text')
    expect(whyOf(await deploy())).toMatchObject({ each: [objection] })

    github.addReview('bob', 'APPROVED', UPDATED)
    expect(await plan()).toBeUndefined()
    expect(await deploy()).toMatchObject({ digest })
  })

  it('is withdrawn by a failed plan', async () => {
    const { plan, deploy } = await update('', UPDATED, [DIGEST])
    await plan()
    expect(whyOf(await deploy())).toMatchObject({ why: 'the last plan of pull request #7 failed' })
  })

  it.each<readonly [string, (github: GitHub) => unknown]>([
    ['nobody has approved', (github) => github.reviews.pop()],
    ['the server dismissed the approval', (github) => (github.reviews[0]!.state = 'DISMISSED')],
    ['only a reader approved', onlyReviewer('eve')],
  ])('does not fail the plan if %s, because the server blocks the merge', async (_, change) => {
    const { github, plan } = await update('e'.repeat(64))
    change(github)
    expect(await plan()).toBeUndefined()
  })

  it('fails the plan if its comment could not be updated', async () => {
    const { github, plan } = await update('e'.repeat(64))
    deny(github, /^PATCH/)
    expect(whyOf(await plan())).toMatchObject({ why: 'pull request #7 has no comment with this plan' })
  })

  it('fails the plan if the reviews cannot be read', async () => {
    const { github, plan } = await update('e'.repeat(64))
    deny(github, /reviews/)
    expect(await plan()).toHaveProperty('unverified')
  })
})

describe('the pull request of a push to GitHub', () => {
  const startPush = async (...commits: string[]) => {
    const { github, access, env, lines } = await startApproved()
    writeFileSync(env.GITHUB_EVENT_PATH, JSON.stringify({ commits: commits.map((id) => ({ id })) }))
    const pushEnv = { ...env, GITHUB_EVENT_NAME: 'push', GITHUB_SHA: commits.at(-1) }
    return { github, lines, deploy: () => findApproval(REQUEST, { ...access, env: pushEnv }) }
  }
  const hideFor = (github: GitHub, requests: number): void => {
    let left = requests
    github.hooks.intercept = ({ path }, proceed) =>
      path.endsWith('/pulls') && left-- > 0 ? { status: 200, body: [] } : proceed()
  }

  it('is found if GitHub lists it late', async () => {
    const { github, lines, deploy } = await startPush(MERGE)
    hideFor(github, 2)
    expect(await deploy()).toMatchObject({ digest: DIGEST })
    expect(lines).toEqual(['Waiting for GitHub to list the pull request of commit ccccccc.'])
  })

  it('is given up after the last wait, with the advice to re-run the job', async () => {
    const { github, deploy } = await startPush(MERGE)
    hideFor(github, 3)
    expect(whyOf(await deploy())).toMatchObject({
      why: 'commit ccccccc is not from a pull request that was merged into main',
      next: 're-run this job if GitHub was slow to record a merge',
    })
  })

  const startBatch = async () => {
    const job = await startPush(MERGE, LATER)
    job.github.pulls.push({ number: 8, author: 'ada', head: UPDATED, commit: LATER })
    job.github.files[LATER] = { ...job.github.files[MERGE] }
    return job
  }

  it('is found behind an unrelated pull request of a merge queue', async () => {
    expect(await (await startBatch()).deploy()).toMatchObject({ digest: DIGEST, pull: PULL })
  })

  it.each<Case>([
    [
      'has changed the cluster file without a plan',
      (github) => (github.files[LATER]![CONFIG] = 'other'),
      'the approval is for commit ccccccc, and a later commit has changed etcd-clusters.yml',
    ],
    [
      'has a plan that nobody approved in time',
      (github) => github.addComment(8, BOT, releasedComment(UPDATED, DIGEST)),
      'no review of pull request #8 counts as an approval',
    ],
    [
      'is not from a pull request',
      (github) => github.pulls.pop(),
      'commit eeeeeee is not from a pull request that was merged into main',
    ],
  ])('approves nothing if a later commit of the push %s', async (_, change, why) => {
    const { github, deploy } = await startBatch()
    change(github)
    expect(whyOf(await deploy())).toMatchObject({ why })
  })
})

describe('an approval of a commit that is not the latest', () => {
  const RERUN = { GITHUB_RUN_ATTEMPT: '2' }
  const withLater = (files: Record<string, string>) => (github: GitHub) => {
    github.tip = LATER
    github.files[LATER] = files
  }

  it.each([
    ['changed the cluster file', { [CONFIG]: 'reverted', [CA]: 'ca' }, CONFIG],
    ['changed a file that the cluster refers to', { [CONFIG]: 'config', [CA]: 'new' }, CA],
    ['deleted the cluster file', { [CA]: 'ca' }, CONFIG],
  ])('is refused if a later commit has %s', async (_, files, changed) => {
    expect(whyOf(await approvalAfter(withLater(files)))).toMatchObject({
      why: `the approval is for commit ccccccc, and a later commit has changed ${changed}`,
      next: 'do nothing if the deploy of commit eeeeeee succeeds',
    })
  })

  it.each<readonly [string, (github: GitHub) => unknown]>([
    ['there is no later commit', () => undefined],
    ['later commits changed only other files', withLater({ [CONFIG]: 'config', [CA]: 'ca' })],
  ])('is valid in a re-run if %s', async (_, change) => {
    expect(await approvalAfter(change, RERUN)).toMatchObject({ digest: DIGEST })
  })

  it.each<readonly [string, (github: GitHub) => unknown]>([
    ['the branch cannot be read', (github) => deny(github, /branches/)],
    ['the repository has no cluster file', (github) => Object.assign(github, { tip: LATER, files: {} })],
  ])('is valid only in the first attempt if %s', async (_, change) => {
    expect(await approvalAfter(change)).toMatchObject({ digest: DIGEST })
    expect(whyOf(await approvalAfter(change, RERUN))).toMatchObject({
      why: expect.stringMatching(/^this is a re-run of commit ccccccc/),
    })
  })
})
