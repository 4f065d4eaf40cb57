/** Knows in which environment variables the CI systems pass an input. */
import { INPUT_NAMES, type InputName, unexpandedVariableOf, variableOf } from './table.js'

/** Returns the variable of an input of the action, on GitHub, Gitea and Forgejo. */
export const actionVariable = (name: InputName): string => `INPUT_${name.toUpperCase()}`

/** The prefix of the variables that hold a plugin's settings. */
export const PLUGIN = 'PLUGIN_'

/** Returns the variables of a setting: Woodpecker replaces the hyphens of its name, and Drone keeps them. */
export const pluginVariables = (name: InputName): readonly string[] => [
  ...new Set([variableOf(name, PLUGIN), `${PLUGIN}${name.toUpperCase()}`]),
]

/** Returns the variable in which the user has set a guard to an empty value, if there is one. */
export const emptyVariableOf = (
  guard: InputName,
  { env, plugin }: { readonly env: NodeJS.ProcessEnv; readonly plugin: boolean },
): string | undefined => {
  const isEmpty = (variable: string): boolean => env[variable]?.trim() === ''
  if (actionVariable(guard) in env) return [actionVariable(guard)].find(isEmpty)
  // The GitLab component sets a variable for every input, also for those that the user omits. It cannot pass
  // `OMITTED` instead, because a pipeline may combine it with the image of an earlier release.
  const setsEveryInput = INPUT_NAMES.filter((name) => variableOf(name) in env).length > INPUT_NAMES.length / 2
  const isOmitted = setsEveryInput && !env[unexpandedVariableOf(guard)]
  return [...(plugin ? pluginVariables(guard) : []), ...(isOmitted ? [] : [variableOf(guard)])].find(isEmpty)
}
