import { describe, expect, it } from 'vitest'
import { deploy, problemsIn, readWith } from './setting.js'

const ON_GITHUB = { GITHUB_ACTIONS: 'true' }
const BOTH = { ...deploy, notify: 'issue', 'expect-plan': 'pull-request' }
const TOKEN = { 'github-token': 'a-token' }

describe('notify and expect-plan: pull-request', () => {
  it('are accepted with a token', () => {
    expect(readWith({ ...BOTH, ...TOKEN }, ON_GITHUB).desired.expectPlan).toBe('pull-request')
  })

  it('require github-token', () => {
    expect(problemsIn(BOTH, ON_GITHUB)).toEqual([
      'github-token is empty, and is needed for expect-plan and notify (example: ${{ github.token }})',
    ])
  })

  it('are rejected in other CI systems and in the CLI', () => {
    expect(problemsIn({ ...BOTH, ...TOKEN })).toEqual([
      'expect-plan "pull-request" works only in the action on GitHub, Gitea or Forgejo',
      'notify "issue" works only in the action on GitHub, Gitea or Forgejo',
    ])
  })

  it.each(['plan', 'health'])('need no approval for %s, which changes nothing', (operation) => {
    expect(readWith({ ...deploy, operation, 'expect-plan': 'pull-request' }).desired.expectPlan).toBe('')
  })

  it('suggest the right spelling', () => {
    expect(problemsIn({ ...deploy, notify: 'issues', 'expect-plan': 'pull_request' }, ON_GITHUB)).toEqual([
      'expect-plan "pull_request" is neither a plan digest nor pull-request (example: pull-request)',
      'notify "issues" is not one of comment, issue: did you mean issue? (example: comment)',
    ])
  })

  it('warn that an operation other than a plan posts no comment', () => {
    expect(readWith({ ...deploy, ...TOKEN, notify: 'comment' }, ON_GITHUB).warnings).toEqual([
      'notify does nothing here: a comment shows a plan, and deploy is not a plan operation',
    ])
  })
})
