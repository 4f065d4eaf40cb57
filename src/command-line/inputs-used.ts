import { operationAndMode, type OperationName } from '../cluster/operations.js'
import { type InputName, inputsWhere, specOf } from '../inputs/table.js'

export interface InputsUsed {
  /** The operation's help describes these. */
  readonly featured: readonly InputName[]
  /** The operation's help lists only the names of these. */
  readonly others: readonly InputName[]
}

/** Returns the inputs that an operation uses, in the order of action.yml. */
export const inputsUsedBy = (command: OperationName): InputsUsed => {
  const { operation, mode } = operationAndMode(command)
  // A plan produces the digest, so it does not use `expect-plan`.
  const names = inputsWhere(({ usedBy }) => usedBy.includes(operation)).filter(
    (name) => mode === 'do' || name !== 'expect-plan',
  )
  const isFeatured = (name: InputName): boolean => {
    const { commonOptionOf = [] } = specOf(name)
    return commonOptionOf === true || commonOptionOf.includes(operation)
  }
  return { featured: names.filter(isFeatured), others: names.filter((name) => !isFeatured(name)) }
}
