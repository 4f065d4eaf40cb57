import type { Failure } from '../failure.js'
import type { Form } from './form.js'
import { inputFailure, type InputProblem } from './table.js'

/** Where the inputs came from, and the problems that were found while collecting them. */
interface InputSources {
  readonly problems: readonly InputProblem[]
  /** By input name, the fallback file that supplied the input. */
  readonly from: Readonly<Partial<Record<string, string>>>
  /** By input name, the line in etcd-clusters.yml that set the input. */
  readonly origins: Readonly<Partial<Record<string, string>>>
}

/** Returns the Failure that lists every input problem once, with where the input was set. */
export const invalidInputsFailure = (form: Form, { problems, from, origins }: InputSources): Failure => {
  // A cluster without TLS needs no CA, so a missing CA is usually not reported. It is reported if the SSH key
  // is missing too, because the job then probably received none of its secrets.
  const lacksSshKey = [...form.problems, ...form.suspected].some(
    ({ input, value }) => input === 'ssh-private-key' && value === '',
  )
  const mayHaveNoCa =
    form.isSet('hosts') && !lacksSshKey && form.suspected.some(({ input }) => input === 'ca-cert')
  const suspected = form.suspected.filter(
    ({ input }) => !mayHaveNoCa || !['ca-cert', 'ca-key'].includes(input),
  )
  // An input whose flag or key has an error is empty only because of that error.
  const formProblems = [...form.problems, ...suspected].filter(
    ({ input, value }) =>
      value !== '' ||
      !problems.some(
        (problem) => [input, `--${input}`].includes(problem.input) || problem.input.endsWith(`: ${input}`),
      ),
  )
  const hasNoSource = !form.isSet('hosts') && problems.length === 0 && Object.keys(origins).length === 0
  return inputFailure(
    [...problems, ...formProblems].map(({ input, rule, ...problem }) => {
      const located = origins[input] === undefined ? input : `${origins[input]}: ${input}`
      return {
        ...problem,
        input: from[input] === undefined ? located : `${input}, which is ${from[input]},`,
        rule: input === 'hosts' && hasNoSource ? `${rule}${form.secrets.withoutHosts}` : rule,
      }
    }),
  )
}
