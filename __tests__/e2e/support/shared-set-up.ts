import { afterAll, beforeEach } from 'vitest'

type TearDown = () => Promise<unknown>

/**
 * Like `beforeAll`, for tests that share a cluster and leave it fit for the next one. A test that fails may
 * not have done so, and `setUp` runs again after it. `setUp` may return what tears its work down.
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
