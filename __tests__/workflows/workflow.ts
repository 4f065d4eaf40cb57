import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { runInNewContext } from 'node:vm'
import { parse } from 'yaml'

export interface Step {
  readonly id?: string
  readonly name?: string
  readonly if?: string
  readonly uses?: string
  readonly with?: Readonly<Record<string, string>>
  readonly env?: Readonly<Record<string, string>>
  readonly shell?: string
  readonly run?: string
}

export interface Job {
  readonly name?: string
  readonly 'runs-on'?: string
  readonly needs?: string | readonly string[]
  readonly if?: string
  readonly outputs?: Readonly<Record<string, string>>
  readonly permissions?: Readonly<Record<string, string>>
  readonly concurrency?: { readonly group: string; readonly 'cancel-in-progress': boolean }
  readonly environment?: string | { readonly name: string; readonly deployment: boolean }
  readonly env?: Readonly<Record<string, string>>
  readonly 'timeout-minutes'?: number
  readonly strategy?: {
    readonly 'max-parallel'?: number
    readonly matrix: Readonly<Record<string, readonly string[]>>
  }
  readonly steps: readonly Step[]
}

export interface Workflow {
  readonly name: string
  readonly on: unknown
  readonly permissions: unknown
  readonly concurrency?: Job['concurrency']
  readonly jobs: Readonly<Record<string, Job>>
}

/** The reference with which the examples use this action. */
export const OUR_ACTION = 'your-org/etcd-deploy@v1'

const ROOT = new URL('../../', import.meta.url)

export const textOf = (path: string): string => readFileSync(new URL(path, ROOT), 'utf8')
export const pathOf = (path: string): string => fileURLToPath(new URL(path, ROOT))

/** Returns the workflows in a directory, keyed by their path in the repository. */
export const workflowsIn = (dir: string): Readonly<Record<string, Workflow>> =>
  Object.fromEntries(
    readdirSync(new URL(dir, ROOT))
      .filter((name) => /\.ya?ml$/.test(name) && name !== 'etcd-clusters.yml')
      .map((name) => [`${dir}${name}`, parse(textOf(`${dir}${name}`)) as Workflow]),
  )

/** fleet.yml only calls fleet-jobs.yml, which is generated from the reusable workflow. Both have their own tests. */
export const isFleetExample = (path: string): boolean => /\/fleet(?:-jobs)?\.yml$/.test(path)

export const example = (name: string): Workflow => parse(textOf(`docs/examples/${name}.yml`)) as Workflow

export const environmentOf = ({ environment }: Job): string | undefined =>
  typeof environment === 'object' ? environment.name : environment

/** The steps of a job that use this action. */
export const ourSteps = (job: Job): readonly Step[] => job.steps.filter(({ uses }) => uses === OUR_ACTION)

/** The values available to expressions, keyed by full name, such as `secrets.CA_KEY`. */
export type Context = Readonly<Record<string, string>>

const FUNCTIONS = {
  always: () => true,
  cancelled: () => false,
  endsWith: (text: string, end: string) => text.endsWith(end),
  fromJSON: (text: string): unknown => JSON.parse(text),
  join: (items: readonly string[] | undefined, separator: string) => items?.join(separator),
  startsWith: (text: string, start: string) => text.startsWith(start),
}

type Lookup = (name: string) => string

/** Evaluates a GitHub expression. The operators that our workflows use mean the same in JavaScript. */
export const evaluate = (expression: string, valueOf: Lookup): string | boolean | undefined =>
  runInNewContext(
    expression.replace(/'[^']*'|\b[a-z]+\.[\w.-]+/g, (token) =>
      token.startsWith("'") ? token : JSON.stringify(valueOf(token)),
    ),
    { ...FUNCTIONS },
  ) as string | boolean | undefined

/** Evaluates the `if` of a job or step. */
export const holds = (condition: string | undefined, valueOf: Lookup): boolean =>
  Boolean(evaluate(condition?.replace(/^\$\{\{|\}\}$/g, '') ?? 'true', valueOf))

/** Replaces each `${{ EXPRESSION }}` with its value. */
export const expand = (text: string, valueOf: Lookup): string =>
  text.replace(/\$\{\{(.*?)\}\}/g, (_, expression: string) => String(evaluate(expression, valueOf) ?? ''))

const USUAL_RUN: Context = {
  'job.status': 'success',
  'inputs.cluster-state': '',
  'needs.plan.outputs.kind': 'change',
  'needs.plan.outputs.digest': '',
}

/**
 * Expands the expressions in a text. Throws for a name that the context lacks. By default, earlier steps have
 * passed, and nobody has asked for a new cluster.
 */
export const filledIn = (text: string, context: Context): string =>
  expand(text, (name) => {
    const value = { ...USUAL_RUN, ...context }[name]
    if (value === undefined) throw new Error(`nothing is known of ${name}`)
    return value
  })

/** The inputs that a step gives the action, in this context. */
export const inputsOf = (step: Step, context: Context): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(step.with ?? {}).map(([name, text]) => [name, filledIn(text, context)]))

/**
 * Returns the full names under `root` that expressions in `part` use, such as `vars.ETCD_HOSTS` for `vars`.
 */
export const namesUsed = (part: unknown, root: string): readonly string[] => {
  const inExpressions = (text: string): readonly string[] =>
    [...text.matchAll(new RegExp(`(?<![\\w.-])${root}\\.[\\w.-]+`, 'g'))].map(([name]) => name)
  const walk = (value: unknown, key = ''): readonly string[] => {
    if (typeof value === 'string')
      return key === 'if'
        ? inExpressions(value)
        : [...value.matchAll(/\$\{\{(.*?)\}\}/g)].flatMap(([, inside]) => inExpressions(inside ?? ''))
    if (typeof value !== 'object' || value === null) return []
    return Object.entries(value).flatMap(([name, inner]) => walk(inner, Array.isArray(value) ? key : name))
  }
  return [...new Set(walk(part))]
}
