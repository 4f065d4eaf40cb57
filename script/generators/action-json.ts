import { type Described, readAction, readGroups } from './action-tables.js'

/** src/inputs/action.json: what the bundle has to know of action.yml where no runner reads that file for it. */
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
  return `${JSON.stringify({ description, names, inputs: listed, outputs: described }, undefined, 2)}\n`
}
