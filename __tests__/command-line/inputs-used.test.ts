import { describe, expect, it } from 'vitest'
import { OPERATION_VALUES, type OperationName } from '../../src/cluster/operations.js'
import { inputsUsedBy } from '../../src/command-line/inputs-used.js'
import { INPUT_NAMES, type InputName } from '../../src/inputs/table.js'
import { deploy, problemsIn, readWith, type Texts } from '../inputs/setting.js'

const usedBy = (word: OperationName): readonly InputName[] => Object.values(inputsUsedBy(word)).flat()

/** A value for each input that only some operations accept. */
const VALUES: Partial<Record<InputName, string>> = {
  'client-certificates': 'app=/nowhere/app',
  layout: 'own',
  'max-snapshot-age': '26h',
  'restore-from': 'latest',
  'allow-unhashed-snapshot': 'true',
  'restore-leases': 'keep',
  'cancel-restore': 'true',
  'allow-downgrade': 'true',
  'remove-data': 'true',
  'remove-old-data': '30d',
  'recover-space': 'true',
  'force-new-cluster': 'etcd-192.168.1.1',
}

/** Returns the minimal inputs of an operation. */
const enoughFor = (operation: OperationName): Texts => ({
  ...deploy,
  operation,
  confirm: 'cdf818194e3a8c32',
  ...(operation.includes('restore') && { 'restore-from': 'latest' }),
  ...(operation.includes('restore-keys') && { 'restore-keys': '/a/' }),
})

/** Checks whether input validation rejects an input, or warns that it has no effect. */
const isTurnedDown = (texts: Texts, name: InputName): boolean => {
  const problems = problemsIn(texts)
  return (problems.length > 0 ? problems : readWith(texts).warnings).some((line) =>
    line.startsWith(`${name} `),
  )
}

describe('the table of the inputs that each operation uses', () => {
  it('covers every input', () =>
    expect(INPUT_NAMES.filter((name) => !OPERATION_VALUES.flatMap(usedBy).includes(name))).toEqual([
      'operation',
      // Only `overview` uses `reports`.
      'reports',
    ]))

  it.each(OPERATION_VALUES)('agrees with input validation for %s', (word) => {
    const names = Object.keys(VALUES) as InputName[]
    const taken = names.filter((name) => !isTurnedDown({ ...enoughFor(word), [name]: VALUES[name]! }, name))
    expect(names.filter((name) => usedBy(word).includes(name))).toEqual(taken)
  })

  it.each(OPERATION_VALUES)('includes every input that %s requires', (word) => {
    const asked = problemsIn({ ...deploy, operation: word, hosts: '', 'ca-cert': '', 'ca-key': '' })
    expect(usedBy(word)).toEqual(expect.arrayContaining(asked.map((line) => line.split(' ')[0])))
  })
})
