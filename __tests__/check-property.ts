import * as fc from 'fast-check'

/** Runs a property as `fc.assert` does, but returns the outcome instead of rejecting if it fails. */
export const checkProperty = async <T>(
  property: fc.Property<T>,
  parameters: fc.Parameters<T>,
): Promise<fc.RunDetails<T>> => {
  let outcome: fc.RunDetails<T> | undefined
  const record: fc.Plugin<T> = () => ({ onAllRunsComplete: (details) => void (outcome = details) })
  await fc.assert(property, { ...parameters, noDefaultPlugins: true, plugins: [record] })
  return outcome!
}
