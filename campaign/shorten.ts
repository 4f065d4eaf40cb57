import type { Chain, Step } from './chains.js'

/** Returns the variants of a chain with one element removed, those that save the most time first. */
const smallerChains = (chain: Chain): readonly Chain[] => {
  const { steps } = chain
  const withSteps = (fewer: readonly Step[]): Chain => ({ ...chain, steps: fewer })
  const without = (part: 'fault' | 'also'): readonly Chain[] =>
    steps.flatMap(({ [part]: dropped, ...step }, at) =>
      dropped ? withSteps(steps.with(at, step as Step)) : [],
    )
  return [
    ...(steps.length > 2 ? [withSteps(steps.slice(-1))] : []),
    ...(steps.length > 3 ? [withSteps(steps.slice(steps.length >> 1))] : []),
    ...(chain.ballastMb > 0 ? [{ ...chain, ballastMb: 0 }] : []),
    ...(chain.atBootstrap?.fault && steps.length > 0 ? [{ ...chain, atBootstrap: {} }] : []),
    ...steps.slice(0, -1).map((_, at) => withSteps(steps.toSpliced(at, 1))),
    ...without('fault'),
    ...without('also'),
    ...(chain.hasAuthentication ? [{ ...chain, hasAuthentication: false }] : []),
  ]
}

/** Returns the smallest chain that still reproduces the failure, searching until the time is up. */
export const shorten = async (
  chain: Chain,
  reproduces: (chain: Chain) => Promise<boolean>,
  isOver: () => boolean,
): Promise<Chain> => {
  for (const smaller of smallerChains(chain)) {
    if (isOver()) break
    if (await reproduces(smaller)) return shorten(smaller, reproduces, isOver)
  }
  return chain
}
