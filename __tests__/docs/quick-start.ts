import { parse } from 'yaml'
import { readPage } from './markdown.js'
import type { Job, Workflow } from '../workflows/workflow.js'
import { textOf } from './pages.js'

/** Texts in fences of that language, in the order of the page. */
export const blocksOf = (path: string, language: string): readonly string[] =>
  readPage(textOf(path)).blocks.flatMap((block) => (block.language === language ? [block.text] : []))

/** Every command from the first to the last one that hands something to GitHub, as somebody would paste them. */
export const commandsOf = (path: string): string => {
  const blocks = blocksOf(path, 'sh')
  const forGitHub = (text: string): boolean => /^gh /m.test(text)
  return blocks.slice(blocks.findIndex(forGitHub), blocks.findLastIndex(forGitHub) + 1).join('\n')
}

/** Addresses of the hosts of a job that uses this action. */
export const hostsOf = (job: Job): readonly string[] =>
  (job.steps.find((step) => step.with?.['hosts'] !== undefined)?.with?.['hosts'] ?? '').trim().split(/[\s,]+/)

/** The job of the first workflow on the page. */
export const firstJob = (path: string): Job => {
  const workflow = parse(blocksOf(path, 'yaml')[0] ?? '') as Workflow
  return Object.values(workflow.jobs)[0]!
}
