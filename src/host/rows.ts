/** Splits a script's output into rows: lines of tab-separated fields, of which the first is a key. */

export type Rows = readonly (readonly string[])[]

/** Returns the rows that a script printed with this key, each without the key. */
export type RowsOf = (key: string) => Rows

export const rowsByKey = (stdout: string): RowsOf => {
  const rows = stdout.split('\n').map((line) => line.split('\t'))
  return (key) => rows.filter(([first]) => first === key).map((row) => row.slice(1))
}
