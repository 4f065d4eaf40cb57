/**
 * Safety rules that can be removed from the action's bundle, to verify that the campaign detects their
 * absence.
 */
import { copyFile, mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'

type Edit = readonly [found: RegExp, instead: string]

/** Returns the edit that makes a function of the bundle return a constant. */
const returning = (name: string, value: string): Edit => [
  new RegExp(`^const ${name} = \\(`, 'gm'),
  `const ${name} = () => (${value}), unused_${name} = (`,
]

export const RULES: Readonly<Record<string, readonly Edit[]>> = {
  /** The next member is restarted only once the previous one is healthy. */
  gate: [returning('checkMember', '{ ok: true }'), returning('checkCluster', '{ ok: true }')],
  /** A host rolls a change back by itself if the run does not confirm it. */
  'timed-revert': [[/--on-active=\\+"\$seconds\\+"/g, '--on-active=1d']],
  /** A member that has lost its WAL does not start as a new member. */
  'bootstrap-guard': [returning('walGuardLines', '[]')],
  /** A restore raises the revision above all that clients have seen. */
  'revision-bump': [
    returning('revisionBump', "'1'"),
    [/BigInt\(revision\) <= BigInt\(oldRevision\)/g, 'false'],
  ],
  /** Members of etcd 3.6 save raft snapshots after a change of members. */
  'raft-snapshots': [returning('hasStaleRaftBug', 'false')],
  /** Units that stop with etcd are started again. */
  dependents: [[/\\nall_dependents\(\) \(/g, '$& exit 0']],
  /** An unfinished restore is finished or cancelled before anything else. */
  'unfinished-restore': [returning('planUnfinishedRestore', 'undefined')],
  /** `health` fails unless every member answers. */
  verdict: [
    [
      /^const evaluateHealth = \(signals\) => \{/gm,
      'const evaluateHealth = (...all) => ({ ...judged(...all), healthy: true, problems: [] }), judged = (signals) => {',
    ],
  ],
}

const DIST = join(import.meta.dirname, '../dist')

/** The texts of the action's files in dist/, by name. */
export type Bundle = ReadonlyMap<string, string>

export const readBundle = async (): Promise<Bundle> => {
  const names = (await readdir(DIST)).filter((name) => name.endsWith('index.js'))
  return new Map(
    await Promise.all(names.map(async (name) => [name, await readFile(join(DIST, name), 'utf8')] as const)),
  )
}

/** Returns the bundle without a rule. Throws if the rule's code is not found. */
export const removeRule = (rule: string, bundle: Bundle): Bundle =>
  RULES[rule]!.reduce((files, [pattern, replacement]) => {
    const edited = new Map([...files].map(([name, text]) => [name, text.replace(pattern, replacement)]))
    if ([...files].every(([name, text]) => edited.get(name) === text))
      throw new Error(`the bundle has no ${pattern.source}, which is the rule ${rule}`)
    return edited
  }, bundle)

/** Writes the bundle without a rule into `dir`, and returns `dir`. */
export const writeBundleWithout = async (rule: string, dir: string): Promise<string> => {
  await mkdir(dir, { recursive: true })
  for (const [name, text] of removeRule(rule, await readBundle())) await writeFile(join(dir, name), text)
  await copyFile(join(DIST, 'post.js'), join(dir, 'post.js'))
  await writeFile(join(dir, 'package.json'), '{ "type": "commonjs" }\n')
  return dir
}
