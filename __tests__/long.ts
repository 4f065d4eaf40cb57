/**
 * Tests that only `script/test --long` runs have the vitest tag `long`: `{ tags: ['long'] }` on a test or a
 * `describe`, or the module tag at the top of a file.
 */

/** For tests that run more rounds or more random cases in a long run. */
export const IS_LONG_RUN = process.env['E2E_LONG'] !== undefined

/** Returns the test options for a table row. Rows that are not `isUsual` run only in a long run. */
export const longUnless = (isUsual: boolean): { tags: string[] } => ({ tags: isUsual ? [] : ['long'] })
