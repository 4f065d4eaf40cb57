/** Inputs and the CLI's own flags in one form, for help and shell completion. */
import action from '../inputs/action.json'
import type { InputSpec } from '../inputs/spec-types.js'
import { CREDENTIAL_INPUTS, type InputName, specOf } from '../inputs/table.js'
import { INIT_FLAGS, LOGS_FLAGS, needsNoValue, CLI_FLAGS, RESULTS_DIR } from './arguments.js'

export interface CliOption {
  readonly name: string
  /** `contents` is a value that users pass as `@FILE`. */
  readonly type: InputSpec['type'] | 'contents'
  readonly description: string
  readonly default?: string | undefined
  /** The heading of the input's section in action.yml. */
  readonly group?: string
}

/** Converts a description in action.yml for a terminal, where there is no Markdown and no runner. */
export const plainDescription = (markdown: string): string =>
  markdown
    .replaceAll('`', '')
    // eslint-disable-next-line no-restricted-syntax -- This line removes the word.
    .replaceAll('the runner', 'this machine')
    .replace(/^Secret\. /, '')

export const INPUT_OPTIONS: readonly CliOption[] = action.inputs.map((input) => {
  const name = input.name as InputName
  const type = CREDENTIAL_INPUTS.includes(name) ? 'contents' : specOf(name).type
  return { ...input, type, description: plainDescription(input.description) }
})

export const CLI_OPTIONS: readonly CliOption[] = Object.entries(CLI_FLAGS).map(([name, description]) => ({
  name,
  type: needsNoValue(name) ? 'boolean' : name === RESULTS_DIR ? 'local-path' : 'number',
  description,
}))

const optionsOf = (flags: typeof INIT_FLAGS | typeof LOGS_FLAGS): readonly CliOption[] =>
  Object.entries<Omit<CliOption, 'name' | 'type'>>(flags).map(([name, flag]) => ({
    name,
    type: 'text',
    ...flag,
  }))

export const INIT_OPTIONS = optionsOf(INIT_FLAGS)
export const LOGS_OPTIONS = optionsOf(LOGS_FLAGS)

/** Returns the first clause of an option's description, without examples. */
export const optionSummary = ({ description }: CliOption): string =>
  description.split(/[.;:](?:\s|$)|,? (?:such as|for example|so that|\(optionally) /)[0]!
