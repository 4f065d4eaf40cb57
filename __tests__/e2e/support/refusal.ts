import { expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { expectSameFacts } from './error-layout.js'
import { shownLog } from './shape.js'

/**
 * Returns everything on the hosts that a refused run must leave alone: the inode, size, times, mode and owner
 * of each file outside of the system's own state, every etcd process with its start time, and the listeners.
 */
export const tracesOf = (lab: Lab, hosts: readonly number[]): Promise<readonly string[]> =>
  Promise.all(
    hosts.map((host) =>
      lab.on(
        host,
        "find /etc /opt /root /srv /usr/local /var/lib /var/backups /tmp /var/tmp -path /var/lib/systemd -prune -o -path '*/systemd-private-*' -prune -o " +
          "-path '*/member' -prune -o -printf '%p %y %i %s %T@ %C@ %m %u\\n' | sort; " +
          'for pid in $(pgrep -x etcd); do cut -d" " -f1,22 /proc/$pid/stat; done; ss -Hltn | awk "{ print \\$4 }" | sort',
      ),
    ),
  )

/** Runs the action, which must fail without changing anything on the `untouched` hosts. */
export const refused = async (
  lab: Lab,
  inputs: Readonly<Record<string, string>>,
  untouched: readonly number[],
): Promise<RunResult & { readonly failure: string }> => {
  const before = await tracesOf(lab, untouched)
  const result = await run(inputs)
  expect(await tracesOf(lab, untouched)).toEqual(before)
  expect(result.outputs['changed']).toBe('false')
  return failed(result)
}

/**
 * Checks an expected failure: exit code, outputs, one error annotation with the message, and no stack trace.
 * With `E2E_SAY` set, the messages are printed.
 */
export const failed = (result: RunResult): RunResult & { readonly failure: string } => {
  expect(result.exitCode, shownLog(result)).toBe(1)
  expect(result.outputs['healthy']).toBe('false')
  const failure = result.outputs['failure'] ?? ''
  expect(failure).not.toBe('')
  expect(result.errors).toHaveLength(1)
  const error = result.errors[0]!
  expectSameFacts(error.endsWith('(the rest is in the log)') ? result.log : error, failure)
  expect(result.log).not.toMatch(/^\s+at .*\(.*:\d+:\d+\)$/m)
  if (process.env['E2E_SAY']) console.log(`${failure}\n${result.warnings.join('\n')}`)
  return { ...result, failure }
}
