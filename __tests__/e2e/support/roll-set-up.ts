import { afterAll, beforeEach } from 'vitest'

/**
 * Lets the tests of a file or `describe` share what `setUp` makes, such as a cluster. A test that fails may
 * leave that in any state, so it is torn down and made anew for the next one.
 */
export const shareUntilFailure = (
  setUp: () => Promise<unknown>,
  tearDown: () => Promise<unknown> = () => Promise.resolve(),
): void => {
  let isMade = false
  let isSound = false
  beforeEach(async ({ onTestFailed }) => {
    onTestFailed(() => {
      isSound = false
    })
    if (isSound) return
    if (isMade) await tearDown()
    isMade = false
    await setUp()
    isMade = isSound = true
  })
  afterAll(async () => {
    if (isMade) await tearDown()
  })
}
