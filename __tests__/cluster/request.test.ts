import { expect, expectTypeOf, it } from 'vitest'
import type { Desired, Layout } from '../../src/cluster/desired.js'
import { assumedState, type ResolvedSettings, type RunRequest } from '../../src/cluster/request.js'
import type { Target } from '../../src/cluster/target.js'
import { deploy, readWith } from '../inputs/setting.js'

// The type check evaluates `expectTypeOf`.
it('accepts no discovered state, target or changed copy as a request, and plans from no request', () => {
  const { request } = readWith(deploy)
  const changed = { ...request, expectPlan: 'digest' }
  expect(Object.isFrozen(request)).toBe(true)
  expectTypeOf(changed).not.toExtend<RunRequest>()
  expectTypeOf<Desired>().not.toExtend<RunRequest>()
  expectTypeOf<Target>().not.toExtend<RunRequest>()
  expectTypeOf<RunRequest>().not.toExtend<Desired>()
  expectTypeOf<ResolvedSettings['layout']>().not.toExtend<Layout>()
})

it('applies overrides to the assumed state, and leaves the request as it is', () => {
  const { request } = readWith({ ...deploy, operation: 'destroy', confirm: 'abc' })
  expect(assumedState(request, { mode: 'plan', confirm: '' })).toMatchObject({
    mode: 'plan',
    destroy: { confirm: '' },
    layout: request.requestedLayout,
  })
  expect(assumedState(request)).toMatchObject({ mode: 'do', destroy: { confirm: 'abc' } })
  expect(assumedState(request, { confirm: 'abc' })).not.toHaveProperty('restore')
})
