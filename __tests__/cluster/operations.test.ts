import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import {
  operationAndMode,
  isOperationName,
  OPERATION_VALUES,
  OPERATIONS,
  type OperationName,
  operationName,
} from '../../src/cluster/operations.js'

describe('the values of the operation input', () => {
  it.each<readonly [OperationName, string, string]>([
    ['deploy', 'deploy', 'do'],
    ['plan', 'deploy', 'plan'],
    ['health', 'health', 'do'],
    ['backup', 'backup', 'do'],
    ['plan-backup', 'backup', 'plan'],
    ['restore-keys', 'restore-keys', 'do'],
    ['plan-restore-keys', 'restore-keys', 'plan'],
  ])('%s selects the operation %s in mode %s', (word, operation, mode) => {
    expect(operationAndMode(word)).toEqual({ operation, mode })
    expect(operationName(operationAndMode(word))).toBe(word)
  })

  it.each<readonly [OperationName, string, string]>([
    ['restore', 'restore-keys', 'do'],
    ['plan-restore', 'restore-keys', 'plan'],
    ['destroy', 'destroy', 'do'],
  ])('%s with restore-keys selects the operation %s in mode %s', (word, operation, mode) => {
    expect(operationAndMode(word, true)).toEqual({ operation, mode })
  })

  it('exclude unknown values and Object.prototype properties', () => {
    for (const text of ['', 'upgrade', 'constructor', 'Deploy']) expect(isOperationName(text)).toBe(false)
  })

  it('are all documented in action.yml, and cover every operation', () => {
    const yaml = readFileSync('action.yml', 'utf8')
    for (const word of OPERATION_VALUES) expect(yaml).toContain(`\`${word}\``)
    expect(
      new Set(
        OPERATION_VALUES.flatMap((word) =>
          [false, true].map((keys) => operationAndMode(word, keys).operation),
        ),
      ),
    ).toEqual(new Set(Object.keys(OPERATIONS)))
  })
})
