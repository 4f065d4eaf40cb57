import type { Failure } from '../failure.js'
import type { Form } from './form.js'
import { inputFailure, type InputProblem } from './table.js'

/** Where the inputs came from, and what was wrong on their way. */
interface HandedOver {
  readonly problems: readonly InputProblem[]
  /** By input name: the fallback file that it was read from, and its place in etcd-clusters.yml. */
  readonly from: Readonly<Partial<Record<string, string>>>
  readonly origins: Readonly<Partial<Record<string, string>>>
}

/** Returns the Failure that lists all problems of the inputs, one for each slip, with their places. */
export const refusalOfInputs = (form: Form, { problems, from, origins }: HandedOver): Failure => {
  // Whoever names hosts and nothing of a CA may have a cluster without one, which only the hosts can tell.
  // But if the SSH key is missing too, the keys have probably all failed to arrive.
  const lacksKey = [...form.problems, ...form.doubts].some(
    ({ input, value }) => input === 'ssh-private-key' && value === '',
  )
  const mayHaveNoCa = form.isSet('hosts') && !lacksKey && form.doubts.some(({ input }) => input === 'ca-cert')
  const doubts = form.doubts.filter(({ input }) => !mayHaveNoCa || !['ca-cert', 'ca-key'].includes(input))
  // An input whose flag or key has an error is empty only because of that error.
  const found = [...form.problems, ...doubts].filter(
    ({ input, value }) =>
      value !== '' ||
      !problems.some(
        (problem) => [input, `--${input}`].includes(problem.input) || problem.input.endsWith(`: ${input}`),
      ),
  )
  const hasNoSource = !form.isSet('hosts') && problems.length === 0 && Object.keys(origins).length === 0
  return inputFailure(
    [...problems, ...found].map(({ input, rule, ...problem }) => {
      const placed = origins[input] === undefined ? input : `${origins[input]}: ${input}`
      return {
        ...problem,
        input: from[input] === undefined ? placed : `${input}, which is ${from[input]},`,
        rule: input === 'hosts' && hasNoSource ? `${rule}${form.secrets.withoutHosts}` : rule,
      }
    }),
  )
}
