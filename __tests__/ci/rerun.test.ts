import { expect, it } from 'vitest'
import { rerunWarning } from '../../src/ci/rerun.js'

const RERUN = { GITHUB_RUN_ATTEMPT: '2', GITHUB_EVENT_NAME: 'push', GITHUB_SHA: '0123456789abcdef' }

it('a re-run of a workflow gets a warning that it uses its original commit', () => {
  expect(rerunWarning(RERUN)).toMatch(/re-run of commit 0123456, .*"Run workflow"/)
})

it.each([{}, { ...RERUN, GITHUB_RUN_ATTEMPT: '1' }, { ...RERUN, GITHUB_EVENT_NAME: 'pull_request_target' }])(
  'no warning about a workflow re-run is given in the environment %j',
  (env) => {
    expect(rerunWarning(env)).toBeUndefined()
  },
)
