import type { Failure } from '../failure.js'
import type { Form } from './form.js'
import { inputFailure, type InputProblem } from './table.js'

/** Where the inputs came from, and the problems that were found while collecting them. */
interface InputSources {
  readonly problems: readonly InputProblem[]
  /** By input name, the fallback file that supplied the input. */
  readonly fallbackFiles: Readonly<Partial<Record<string, string>>>
  /** By input name, the line in etcd-clusters.yml that set the input. */
  readonly clusterFileLines: Readonly<Partial<Record<string, string>>>
  /** By input name, the empty variable that was meant to supply the input. */
  readonly emptyVariables: Readonly<Partial<Record<string, string>>>
}

/**
 * Returns the Failure that lists every input problem once, with where the input was set. `form` has the
 * problems that parsing found. Its tentative problems, which only the hosts could confirm, are listed too.
 */
export const invalidInputsFailure = (
  form: Form,
  { problems: sourceProblems, fallbackFiles, clusterFileLines, emptyVariables }: InputSources,
): Failure => {
  // A cluster without TLS needs no CA, so a missing CA is usually not reported. It is reported if the SSH key
  // is missing too, because the job then probably received none of its secrets.
  const lacksSshKey = [...form.problems, ...form.tentativeProblems].some(
    ({ input, value }) => input === 'ssh-private-key' && value === '',
  )
  const isCaOptional =
    form.isSet('hosts') && !lacksSshKey && form.tentativeProblems.some(({ input }) => input === 'ca-cert')
  const tentativeProblems = form.tentativeProblems.filter(
    ({ input }) => !isCaOptional || !['ca-cert', 'ca-key'].includes(input),
  )
  // An input whose flag or key has an error is empty only because of that error.
  const hasSourceProblem = (name: string): boolean =>
    sourceProblems.some(({ input }) => [name, `--${name}`].includes(input) || input.endsWith(`: ${name}`))
  const formProblems = [...form.problems, ...tentativeProblems].filter(
    ({ input, value }) => value !== '' || !hasSourceProblem(input),
  )
  const isUnconfigured =
    !form.isSet('hosts') && sourceProblems.length === 0 && Object.keys(clusterFileLines).length === 0
  return inputFailure(
    [...sourceProblems, ...formProblems].map(({ input, rule, ...problem }) => {
      const named = emptyVariables[input] === undefined ? input : `${input} (${emptyVariables[input]})`
      const located = clusterFileLines[input] === undefined ? named : `${clusterFileLines[input]}: ${named}`
      return {
        ...problem,
        input: fallbackFiles[input] === undefined ? located : `${input}, which is ${fallbackFiles[input]},`,
        rule: input === 'hosts' && isUnconfigured ? `${rule}${form.wording.noHostsAdvice}` : rule,
      }
    }),
  )
}
