import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import { openCheckpoint } from '../../bench/checkpoint.js'

const CONDITIONS = { bundle: 'abc', members: [1, 3] }
const measuring = (figure: unknown) => () => Promise.resolve(figure)

let file = ''
beforeEach(() => {
  const directory = mkdtempSync(join(tmpdir(), 'checkpoint-'))
  file = join(directory, 'bench/lab.json')
  return () => rmSync(directory, { recursive: true })
})

it('a resumed benchmark measures only the unfinished parts, and reuses the saved results of the others', async () => {
  const first = openCheckpoint(file, CONDITIONS, false)
  await first('within its limit', measuring(false))
  await expect(first('roll', () => Promise.reject(new Error('interrupted')))).rejects.toThrow('interrupted')
  expect(await openCheckpoint(file, CONDITIONS, true)('roll', measuring([12]))).toEqual([12])

  const third = openCheckpoint(file, CONDITIONS, true)
  expect(await third('within its limit', measuring(true))).toBe(false)
  expect(await third('roll', measuring([99]))).toEqual([12])
})

it('a new benchmark replaces all parts of the previous one', async () => {
  const first = openCheckpoint(file, CONDITIONS, false)
  await first('health', measuring(1))
  await first('roll', measuring(1))
  expect(await openCheckpoint(file, CONDITIONS, false)('health', measuring(2))).toBe(2)
  expect(await openCheckpoint(file, CONDITIONS, true)('roll', measuring(3))).toBe(3)
})

it('a new benchmark that finished no part does not resume from the previous one', async () => {
  await openCheckpoint(file, CONDITIONS, false)('roll', measuring(1))
  openCheckpoint(file, CONDITIONS, false)
  expect(await openCheckpoint(file, CONDITIONS, true)('roll', measuring(2))).toBe(2)
})

it('a benchmark refuses to resume under other conditions, and lists each difference', async () => {
  await openCheckpoint(file, CONDITIONS, false)('roll', measuring(1))
  expect(() => openCheckpoint(file, { bundle: 'def', members: [3] }, true)).toThrow(
    'bundle was "abc" and is now "def"; members was [1,3] and is now [3]. Omit --resume',
  )
})

it('a benchmark refuses to resume if no run was saved', () => {
  expect(() => openCheckpoint(file, CONDITIONS, true)).toThrow(`${file}: it does not exist`)
})
