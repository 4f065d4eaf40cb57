import { expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult, type StartOptions } from '../../../lab/runner.js'
import { VERSION } from '../support/lab.js'
import { shownLog } from '../support/shape.js'

export type Texts = Readonly<Record<string, string>>
export type WithLogin = Awaited<ReturnType<typeof withLogin>>

/** Runs operations with only hosts and a login. */
export const withLogin = async (lab: Lab, hosts: readonly number[]) => {
  const all = Object.entries(await lab.inputs(hosts, VERSION))
  const login = Object.fromEntries(all.filter(([name]) => name === 'hosts' || name.startsWith('ssh-')))
  const runTo = async (exitCode: number, inputs: Texts, options?: StartOptions): Promise<RunResult> => {
    const result = await run({ ...login, ...inputs }, options)
    expect(result.exitCode, shownLog(result)).toBe(exitCode)
    return result
  }
  return {
    login,
    succeed: (operation: string, more: Texts = {}, options?: StartOptions) =>
      runTo(0, { ...more, operation }, options),
    /** Runs an operation that must fail without a change, and returns the result with its message. */
    refusal: async (operation: string, more: Texts = {}) => {
      const result = await runTo(1, { ...more, operation })
      expect(result.outputs['changed']).toBe('false')
      return { ...result, failure: result.outputs['failure'] ?? '' }
    },
    onAll: (line: string) => Promise.all(hosts.map((host) => lab.on(host, line))),
  }
}
