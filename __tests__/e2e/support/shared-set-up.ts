import { afterAll, beforeEach } from 'vitest'

type TearDown = () => Promise<unknown>

/**
 * Like `beforeAll`, for tests that share a cluster and leave it usable for the next one. A failed test may
 * not have done so, so `setUp` runs again after it. `setUp` may return a teardown function.
 */
export const shareUntilFailure = (setUp: () => Promise<TearDown | void>): void => {
  let tearDown: TearDown | void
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
