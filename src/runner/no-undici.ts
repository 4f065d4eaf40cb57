/**
 * Replaces the package undici in the bundle (`paths` in tsconfig.json). GitHub's packages load it at
 * every start, but use it only in `getAgentDispatcher`, which nothing here calls. It is a megabyte of code.
 */
export class ProxyAgent {
  constructor() {
    throw new Error('undici is not in this bundle')
  }
}
