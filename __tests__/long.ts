/**
 * A case that only `script/test --long` tries has vitest's tag `long`: `{ tags: ['long'] }` on a test or a
 * `describe`, or the module tag of that name at the top of a file.
 */

/** For tests that do more of the same in a long run: more rounds, more random cases. */
export const IS_LONG_RUN = process.env['E2E_LONG'] !== undefined

/** Returns the options of a test or `describe` for a row of a table, of which only the usual ones run every time. */
export const longUnless = (isUsual: boolean): { tags: string[] } => ({ tags: isUsual ? [] : ['long'] })
