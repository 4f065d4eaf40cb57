import { parse } from 'yaml'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'
import type { Workflow } from '../workflows/workflow.js'
import { readPage } from './markdown.js'
import { textOf } from './pages.js'

/** Returns the code blocks in one language, in page order. */
export const blocksOf = (path: string, language: string): readonly string[] =>
  readPage(textOf(path)).blocks.flatMap((block) => (block.language === language ? [block.text] : []))

/** Returns all shell commands on a page, as a reader would paste them. */
export const commandsOf = (path: string): string => blocksOf(path, 'sh').join('\n')

/** Returns a page's first code block that consists of CLI commands. */
export const firstCliExample = (path: string): string | undefined =>
  blocksOf(path, 'sh').find((text) => text.split('\n').every((line) => /^ *etcd-deploy /.test(line)))

/** Returns the complete workflows on a page, in order. */
export const workflowsOn = (path: string): readonly Workflow[] =>
  blocksOf(path, 'yaml')
    .filter((text) => /^jobs:/m.test(text))
    .map((text) => parse(text) as Workflow)

/** The first etcd-clusters.yml on a page. */
export const firstFile = (path: string): string =>
  blocksOf(path, 'yaml').find((text) => text.startsWith('clusters:')) ?? ''

/** The inputs of the cluster in that file, as they are written. */
export const firstCluster = (path: string): Readonly<Record<string, string>> => {
  const [cluster] = parseClustersFile(path, firstFile(path)).clusters
  return Object.fromEntries([...cluster!.values].map(([name, { text }]) => [name, text]))
}
