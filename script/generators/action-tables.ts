import { parse } from 'yaml'
import { between, table } from './between.js'

/** An input or output as action.yml describes it. */
export interface Described {
  readonly description: string
  readonly default?: string
}

export interface ActionFile {
  readonly description: string
  readonly inputs: Readonly<Record<string, Described>>
  readonly outputs: Readonly<Record<string, Described>>
}

export type Section = 'inputs' | 'outputs'

/** Input or output names by group title, in the order of action.yml. */
export type Groups = Readonly<Record<string, readonly string[]>>

/** A translation of action.yml: its table headers, group titles and descriptions. */
export interface Translation {
  readonly heads: Readonly<Record<Section, readonly string[]>>
  readonly titles: Readonly<Record<string, string>>
  readonly inputs: Readonly<Record<string, string>>
  readonly outputs: Readonly<Record<string, string>>
}

const ENGLISH: Translation = {
  heads: { inputs: ['Input', 'Default', 'Description'], outputs: ['Output', 'Description'] },
  titles: {},
  inputs: {},
  outputs: {},
}

/** action.yml as a runner reads it: only inputs with `default:` have a default. */
export const readActionAsRunner = (yaml: string): ActionFile => parse(yaml) as ActionFile

/** Reads action.yml without the default that only marks a guard as omitted. */
export const readActionWithoutPlaceholders = (yaml: string): ActionFile => {
  const action = readActionAsRunner(yaml)
  const inputs = Object.entries({ ...action.inputs }).map(
    ([name, input]) =>
      [name, input.default === OMITTED ? { description: input.description } : input] as const,
  )
  return { ...action, inputs: Object.fromEntries(inputs) }
}

/** `OMITTED` of src/inputs/table.ts, which cannot be loaded before action.json is generated. */
const OMITTED = '(omitted)'

/** Reads action.yml with all defaults, including those stated in the last sentence of a description. */
export const readAction = (yaml: string): ActionFile => {
  const action = readActionWithoutPlaceholders(yaml)
  const inputs = Object.entries({ ...action.inputs }).map(([name, input]) => {
    const [, description, text] = /^([^]*) Default: `([^`]+)`\.$/.exec(input.description) ?? []
    return [name, description && text ? { description, default: text } : input] as const
  })
  return { ...action, inputs: Object.fromEntries(inputs) }
}

export const readTranslation = (yaml: string): Translation => parse(yaml) as Translation

/**
 * Returns the groups of a section. Each starts with a comment line `# Title`, indented by two spaces. Throws
 * if a name comes before the first title.
 */
export const readGroups = (yaml: string, section: Section): Groups => {
  const groups: Record<string, string[]> = {}
  let inside = false
  let title = ''
  for (const line of yaml.split('\n')) {
    if (/^\S/.test(line)) inside = line.startsWith(`${section}:`)
    if (!inside) continue
    title = /^ {2}# (.+)$/.exec(line)?.[1] ?? title
    const name = /^ {2}([a-z0-9-]+):/.exec(line)?.[1]
    if (name === undefined) continue
    if (title === '') throw new Error(`${section}: ${name} stands before the first title`)
    groups[title] = [...(groups[title] ?? []), name]
  }
  return groups
}

/**
 * Regenerates the tables between a page's markers from action.yml. Missing translations fall back to English.
 * Throws if a marker is missing.
 */
export const withTables = (page: string, yaml: string, translation: Translation = ENGLISH): string =>
  (['inputs', 'outputs'] as const).reduce(
    (text, section) => between(text, section, MADE, tablesOf(section, yaml, translation)),
    page,
  )

const MADE = 'made from action.yml by script/generate'

const tablesOf = (section: Section, yaml: string, { heads, titles, ...texts }: Translation): string => {
  const described = readAction(yaml)[section]
  const rowOf = (name: string): readonly string[] => {
    const description = texts[section][name] ?? described[name]?.description ?? ''
    return [
      `\`${name}\``,
      ...(section === 'inputs' ? inputCells(description, described[name]) : [description]),
    ]
  }
  return Object.entries(readGroups(yaml, section))
    .map(([title, names]) => `### ${titles[title] ?? title}\n\n${table(heads[section], names.map(rowOf))}`)
    .join('\n\n')
}

/** The sentence with the default for a new cluster, in each language. The page explains its mark once. */
const NEW_CLUSTER_DEFAULT =
  / If omitted, an existing cluster keeps its setting and a new one gets (`[^`]+`)\.$|不填时，已有集群保持现状，新集群使用 (`[^`]+`)。$/

/** Returns the cells for an input's default and description. */
const inputCells = (description: string, described: Described | undefined): readonly string[] => {
  const match = NEW_CLUSTER_DEFAULT.exec(description)
  if (match !== null) return [`${match[1] ?? match[2]} †`, description.slice(0, match.index)]
  return [described?.default === undefined ? '' : `\`${described.default}\``, description]
}
