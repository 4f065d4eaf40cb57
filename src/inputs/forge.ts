/** The inputs that use the API of GitHub, Gitea or Forgejo. */
import { type OperationAndMode, OPERATIONS, operationName } from '../cluster/operations.js'
import type { Form } from './form.js'
import { choiceParser, parseSha256 } from './parse.js'
import { rejectingMissingPlaceholder } from './safeguards.js'
import { bad, good, type InputName, type Parser } from './table.js'

/** The placeholder until the digest is fetched. It matches no digest, so it approves no plan. */
export const FROM_PULL_REQUEST = 'pull-request'

const parseExpectedPlan: Parser<string> = (text) => {
  if (text === FROM_PULL_REQUEST) return good(FROM_PULL_REQUEST)
  return /^(?:pull|merge|pr$)/i.test(text)
    ? bad(text, `is neither a plan digest nor ${FROM_PULL_REQUEST}`, FROM_PULL_REQUEST)
    : parseSha256(text)
}

/** Returns `expect-plan`, and validates `notify`. `notify` is read elsewhere, even if inputs are invalid. */
export const readForgeInputs = (
  form: Form,
  requested: OperationAndMode | undefined,
  env: { readonly GITHUB_ACTIONS?: string | undefined },
): { readonly expectPlan: string | undefined } => {
  // The wrapper rejects the value `missing`, which workflows pass in place of an empty variable.
  const given = form.parseOr('expect-plan', rejectingMissingPlaceholder(parseExpectedPlan), '')
  // Only operations that can change the cluster lock its hosts.
  const changesNothing =
    requested !== undefined && (requested.mode === 'plan' || !OPERATIONS[requested.operation].locks)
  const expectPlan = given === FROM_PULL_REQUEST && changesNothing ? '' : given
  const notify = form.parseOr('notify', choiceParser('notify'), '')
  if (notify === 'comment' && requested !== undefined && requested.mode !== 'plan')
    form.warnUnused(
      'notify',
      `a comment shows a plan, and ${operationName(requested)} is not a plan operation`,
    )
  const apiInputs: readonly InputName[] = [
    ...(expectPlan === FROM_PULL_REQUEST ? (['expect-plan'] as const) : []),
    ...(notify ? (['notify'] as const) : []),
  ]
  if (env.GITHUB_ACTIONS !== 'true') {
    const rule = 'works only in the action on GitHub, Gitea or Forgejo'
    for (const input of apiInputs) form.reject(input, { value: form.text(input), rule, example: '' })
  } else if (apiInputs.length > 0 && !form.isSet('github-token')) {
    const rule = `is empty, and is needed for ${apiInputs.join(' and ')}`
    form.reject('github-token', { value: '', rule, example: '${{ github.token }}' })
  }
  return { expectPlan }
}
