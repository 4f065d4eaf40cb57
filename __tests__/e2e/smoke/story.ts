import { test, type TestContext } from 'vitest'
import { IS_LONG_RUN } from '../../long.js'

type Act = (context: TestContext) => Promise<void> | void

/**
 * Returns a function that declares the steps of a scenario, each as a test that builds on the previous ones.
 * After a step fails, the rest is skipped. A step selected with `-t` first runs the previous ones.
 */
export const story = (): ((name: string, act: Act) => void) => {
  const acts: Act[] = []
  let begun = 0
  let done = 0
  return (name, act) => {
    const place = acts.push(act)
    test(name, async (context) => {
      context.skip(done < begun, 'an earlier step did not pass')
      for (; done < place; done++) await acts[begun++]!(context)
    })
  }
}

/**
 * Returns a function for steps that only a long run includes. The shards also test each of them separately.
 */
export const inLongRuns = (step: ReturnType<typeof story>): typeof step =>
  IS_LONG_RUN ? step : () => undefined
