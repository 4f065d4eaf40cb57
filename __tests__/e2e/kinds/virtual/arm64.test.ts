import { expect } from 'vitest'
import { oneMemberLife, virtualMachine } from './one-member.js'

const machine = virtualMachine('arm64')

machine.step('the host is an arm64 machine', async () => {
  expect(await machine.on('uname -m')).toBe('aarch64')
})

oneMemberLife(machine)
