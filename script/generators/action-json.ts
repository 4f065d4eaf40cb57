import { type Described, readAction, readActionWithoutPlaceholders, readGroups } from './action-tables.js'

/** Generates src/inputs/action.json: the parts of action.yml that the bundle needs outside GitHub Actions. */
export const actionJson = (yaml: string): string => {
  const { description, inputs, outputs } = readAction(yaml)
  const listed = Object.entries(readGroups(yaml, 'inputs')).flatMap(([group, names]) =>
    names.map((name) => ({ name, group, ...(inputs[name] as Described) })),
  )
  // TypeScript derives literal types from the keys of a JSON object, but not from its values.
  const names = Object.fromEntries(listed.map(({ name }) => [name, true]))
  const described = Object.entries(outputs).map(([name, { description: text }]) => ({
    name,
    description: text,
  }))
  const defaultedByRunner = Object.entries(readActionWithoutPlaceholders(yaml).inputs)
    .filter(([, input]) => input.default !== undefined)
    .map(([name]) => name)
  const made = { description, names, defaultedByRunner, inputs: listed, outputs: described }
  return `${JSON.stringify(made, undefined, 2)}\n`
}
