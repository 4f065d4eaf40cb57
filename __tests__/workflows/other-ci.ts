/** Reads the pipelines of docs/other-ci.md and docs/examples/gitlab/. */
import { parse, parseAllDocuments } from 'yaml'
import { readPage } from '../docs/markdown.js'
import { textOf } from './workflow.js'

/** Returns a section of docs/other-ci.md, and its first code block. */
export const otherCiBlock = (heading: string): { readonly section: string; readonly text: string } => {
  const section = textOf('docs/other-ci.md')
    .split(/^## /m)
    .find((each) => each.startsWith(`${heading}\n`))!
  return { section, text: readPage(section).blocks[0]!.text }
}

interface GitLabJob {
  readonly extends?: string | readonly string[]
  readonly rules?: readonly object[]
  readonly stage?: string
  readonly when?: string
  readonly allow_failure?: boolean
  readonly hooks?: { readonly pre_get_sources_script: readonly string[] }
  readonly before_script?: readonly string[]
  readonly script?: readonly string[]
}

/** Returns the jobs of a pipeline, with the keys that they inherit from the component and with `extends`. */
export const gitLabJobs = (text: string) => {
  const { include = [], ...rest } = parse(text, { merge: true }) as {
    include?: readonly { inputs: Readonly<Record<string, string>> }[]
  }
  const own = rest as Readonly<Record<string, GitLabJob>>
  const [, template] = parseAllDocuments(textOf('templates/etcd-deploy.yml'))
  const [component] = Object.values(template!.toJS() as Record<string, GitLabJob>)
  const operations = new Map(
    include.map(({ inputs }) => [inputs['job-name'] ?? 'etcd-deploy', inputs['operation']]),
  )
  const resolve = (name: string): GitLabJob =>
    Object.assign(
      operations.has(name) ? { ...component } : {},
      ...[own[name]?.extends ?? []].flat().map(resolve),
      own[name],
    ) as GitLabJob
  return [...new Set([...operations.keys(), ...Object.keys(own)])]
    .filter((name) => !name.startsWith('.'))
    .map((name) => ({ operation: operations.get(name), script: [], ...resolve(name) }))
}
