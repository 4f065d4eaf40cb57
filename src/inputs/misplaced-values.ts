/** Errors for values that should have been passed as `@FILE`. */
import { looksSecret } from './looks-secret.js'
import { type InputName, type InputProblem, SECRET, variableOf } from './table.js'

/** Checks whether a value is a file's name or path, and not a key or certificate on one line. */
export const looksLikePath = (value: string): boolean =>
  /^[\w~./-]{1,200}$/.test(value) &&
  /[./_-]/.test(value) &&
  !looksSecret(value) &&
  !/^AGE-SECRET-KEY-/i.test(value)

/** The value is not shown, in case it is a password. */
export const pathWithoutAt = (input: string, example: string): InputProblem => ({
  input,
  value: '',
  rule: 'needs the contents of a file, not its path: put @ in front of the path',
  example,
})

export const secretOnCommandLine = (name: InputName): InputProblem => ({
  input: name,
  value: SECRET,
  rule:
    'must not be given on the command line, which every user of the machine can read: ' +
    `set it in the environment variable ${variableOf(name)}, or use a file that only you can read`,
  example: `--${name}=@/run/secrets/${name}`,
})
