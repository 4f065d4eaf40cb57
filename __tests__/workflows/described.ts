import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect } from 'vitest'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'

/**
 * Returns the inputs that a cluster file gives one cluster, by default the last. `@path` is read relative to
 * the file, or with `read`.
 */
export const describedInputs = (
  path: string,
  name?: string,
  read = (beside: string): string => readFileSync(join(dirname(path), beside), 'utf8'),
): Readonly<Record<string, string>> => {
  const { clusters, problems } = parseClustersFile(path, readFileSync(path, 'utf8'))
  expect(problems).toEqual([])
  const { values } = clusters.findLast((cluster) => name === undefined || cluster.name === name)!
  return Object.fromEntries(
    [...values].map(([key, { text }]) => [key, text.startsWith('@') ? read(text.slice(1)).trim() : text]),
  )
}
