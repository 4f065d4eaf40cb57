/**
 * Converts `hosts` to a plain list of bounded length as soon as it is read. An Ansible inventory's other
 * variables, which may be passwords, therefore never reach the code that logs, reports or writes inputs.
 */
import { convertInventory, isAnsibleInventory } from './inventory/inventory.js'
import type { ReadExplicitInput } from './inventory/member-line.js'
import { hasTooManyItems, joinItems, MAX_ITEMS } from './list.js'
import type { InputProblem } from './table.js'
import { findTerraformMistake } from './terraform-output.js'
import type { LineError } from './yaml-tree.js'

/** The text of one flag or file. Each is converted separately, so no host joins another file's group. */
export interface HostsPart {
  readonly text: string
  readonly path?: string
}

interface HostsContext {
  /** Where `hosts` was set, for messages. */
  readonly label: string
  readonly given: ReadExplicitInput
  readonly readFile: (path: string) => string
}

export interface HostsText {
  readonly text: string
  readonly problems: readonly InputProblem[]
  readonly warnings: readonly string[]
}

/** Lists no host but keeps `hosts` set, so that the other inputs are still validated for a run over SSH. */
const REJECTED = '# rejected'

export const hostsAsList = (
  parts: readonly HostsPart[],
  { label, given, readFile }: HostsContext,
): HostsText => {
  const errors: string[] = []
  const warnings: string[] = []
  const lists = parts.map(({ text, path }) => {
    // This comes first, because some of Terraform's forms resemble an inventory.
    const mistake = findTerraformMistake(text)
    if (mistake) errors.push(mistake.rule)
    if (mistake || !isAnsibleInventory(text)) return text
    const converted = convertInventory(text, given, path === undefined ? undefined : { path, readFile })
    const located = ({ line, rule }: LineError): string =>
      `(${path ?? 'Ansible inventory'}${line > 0 ? `, line ${line}` : ''}) ${rule}`
    errors.push(...converted.errors.map(located))
    warnings.push(...converted.warnings.map((warning) => `${label} ${located(warning)}`))
    return converted.text
  })
  const text = joinItems(lists)
  if (hasTooManyItems(text)) errors.push(`has more than ${MAX_ITEMS} items, the limit for a list`)
  return {
    text: errors.length > 0 ? REJECTED : text,
    problems: errors.map((rule) => ({ input: label, value: '', rule, example: '' })),
    warnings,
  }
}
