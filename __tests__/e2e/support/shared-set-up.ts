import { afterAll, beforeEach } from 'vitest'

type TearDown = () => Promise<void>

/**
 * Like `beforeAll`, for tests that share a cluster and leave it fit for the next one. A test that fails may
 * not have done so, and `setUp` runs again after it. `setUp` returns what tears its work down.
 */
export const beforeAllAndAfterFailure = (setUp: () => Promise<TearDown>): void => {
  let tearDown: TearDown | undefined
  let isFit = false
  beforeEach(async ({ onTestFailed }) => {
    onTestFailed(() => {
      isFit = false
    })
    if (isFit) return
    await tearDown?.()
    tearDown = undefined
    tearDown = await setUp()
    isFit = true
  })
  afterAll(() => tearDown?.())
}
