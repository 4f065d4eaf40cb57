/** Safety rules that can be removed from the action, to verify that the campaign detects their absence. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { cp, mkdir, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'

/**
 * An edit of a source file. Patterns match flags, directives, versions and fields, and no names of functions
 * or variables, so that renaming those does not break them.
 */
type Edit = readonly [file: string, pattern: RegExp, replacement: string]

export const RULES: Readonly<Record<string, readonly Edit[]>> = {
  /** The next member is restarted only once the previous one is healthy. */
  gate: [
    ['src/engine/gates.ts', /\bok: false/g, 'ok: true'],
    ['src/engine/gates.ts', /if \(!\w+\.ok\)/g, 'if (false)'],
    // The comparison with the member's earlier health would stop the rollout too.
    ['src/engine/regression-gate.ts', /\w+\.health !== undefined/g, 'false'],
  ],
  /** A host rolls a change back by itself if the run does not confirm it. */
  'timed-revert': [['src/host/sh.json', /--on-active=\S+/g, '--on-active=1d']],
  /** A member that has lost its WAL does not start as a new member. */
  'bootstrap-guard': [['src/etcd/unit/unit.ts', /`AssertPathExists=.*`,/g, '']],
  /** A restore raises the revision above all that clients have seen. */
  'revision-bump': [
    // The restored members and the hash that they must match both depend on this number.
    ['src/cluster/data/restore-record.ts', /return String\(.* \+ 1n\) \* \w+\)$/gm, "return '1'"],
    ['src/apply/trial-start.ts', /BigInt\(\w+\) <= BigInt\(\w+\)/g, 'false'],
  ],
  /** Members of etcd 3.6 save raft snapshots after a change of members. */
  'raft-snapshots': [['src/cluster/status/raft-members.ts', /=== '3\.6'/g, "=== 'none'"]],
  /** Units that stop with etcd are started again. */
  dependents: [['src/host/sh.json', /,RequiredBy,RequisiteOf[\w,]*/g, '']],
  /** An unfinished restore is finished or cancelled before anything else. */
  'unfinished-restore': [
    ['src/plan/restore/cancel.ts', /^export .* \| undefined => \{$/gm, '$& return undefined'],
  ],
  /** `health` fails unless every member answers. */
  verdict: [
    ['src/health/evaluate.ts', /\bhealthy: .*,/g, 'healthy: true,'],
    ['src/health/evaluate.ts', /\bproblems: /g, 'problems: [], ignoredProblems: '],
  ],
}

const ROOT = join(import.meta.dirname, '..')

const readSource = (file: string): string => readFileSync(join(ROOT, file), 'utf8')

/** Returns the edited text of each file that has a part of the rule. Throws if a part is not found. */
export const removeRule = (rule: string, read = readSource): ReadonlyMap<string, string> => {
  const edited = new Map<string, string>()
  for (const [file, pattern, replacement] of RULES[rule]!) {
    const text = edited.get(file) ?? read(file)
    if (!text.match(pattern))
      throw new Error(`${file} has no ${pattern.source}: update the rule ${rule} in campaign/rules.ts`)
    edited.set(file, text.replace(pattern, replacement))
  }
  return edited
}

const BUILD_INPUTS = ['src', 'script/build', 'script/lib', 'package.json', 'tsconfig.json']

/** Builds a copy of the source without a rule in `dir`, and returns the directory of that bundle. */
export const buildWithout = async (rule: string, dir: string): Promise<string> => {
  await rm(dir, { recursive: true, force: true })
  await mkdir(dir, { recursive: true })
  for (const path of BUILD_INPUTS) await cp(join(ROOT, path), join(dir, path), { recursive: true })
  await symlink(join(ROOT, 'node_modules'), join(dir, 'node_modules'))
  for (const [file, text] of removeRule(rule)) await writeFile(join(dir, file), text)
  await promisify(execFile)(join(dir, 'script/build'))
  return join(dir, 'dist')
}
