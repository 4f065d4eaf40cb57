/**
 * GitHub masks each line of a secret in logs and summaries, and drops job outputs that contain one
 * (actions/runner, FileCommandManager.cs and JobExtension.cs). Results name members by their addresses.
 */
import { readdirSync } from 'node:fs'
import { expect, it } from 'vitest'
import { namesUsed, pathOf, textOf } from './workflow.js'

/** Whole workflows, and the pages that show parts of workflows. The examples include what init writes. */
const FILES = [
  'README.md',
  'README.zh-CN.md',
  ...readdirSync(pathOf('docs'), { recursive: true, encoding: 'utf8' }).map((name) => `docs/${name}`),
].filter((path) => /\.(?:md|yml)$/.test(path))

it("no documented workflow takes the members' addresses from a secret, which would hide the results", () => {
  const inputs = FILES.flatMap((path) =>
    // A value continues on the lines that are indented further.
    [...textOf(path).matchAll(/^( +)(?:hosts|endpoints):.*(?:\n\1 .*)*/gm)].map(([text]) => ({ path, text })),
  )
  expect(inputs.filter(({ text }) => namesUsed(text, 'secrets').length > 0)).toEqual([])
  expect(namesUsed(inputs, 'vars')).toContain('vars.ETCD_ENDPOINTS')
})
