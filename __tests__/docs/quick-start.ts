import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'
import type { Workflow } from '../workflows/workflow.js'
import { readPage } from './markdown.js'
import { textOf } from './pages.js'

/** Texts in fences of that language, in the order of the page. */
export const blocksOf = (path: string, language: string): readonly string[] =>
  readPage(textOf(path)).blocks.flatMap((block) => (block.language === language ? [block.text] : []))

/** Every command from the first one for GitHub to the one that fetches the host keys, as somebody would paste them. */
export const commandsOf = (path: string): string => {
  const blocks = blocksOf(path, 'sh')
  const first = blocks.findIndex((text) => /^gh /m.test(text))
  return blocks.slice(first, blocks.findIndex((text) => /^ssh-keyscan /m.test(text)) + 1).join('\n')
}

/** Returns a README's setup commands, from creating the SSH key to storing the secrets. */
export const setupCommandsOf = (readme: string): string =>
  blocksOf(readme, 'sh')
    .filter((text) => /^(?:ssh-keygen|openssl|gh) /m.test(text))
    .join('\n')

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

/** Does step 5 of docs/secrets.md in the folder where the commands ran. Returns the path of the file. */
export const addFiles = (folder: string, text: string): string => {
  mkdirSync(join(folder, 'production'), { recursive: true })
  for (const name of ['ca.pem', 'known_hosts'])
    copyFileSync(join(folder, name), join(folder, 'production', name))
  writeFileSync(join(folder, 'etcd-clusters.yml'), text)
  return join(folder, 'etcd-clusters.yml')
}
