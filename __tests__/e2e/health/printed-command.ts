/** Follows the command that the CLI prints after a failed health check. */
import { expect } from 'vitest'
import type { RunningCluster } from '../support/running-cluster.js'
import { inShell } from '../support/in-shell.js'

const CHECK = 'etcd-deploy health --fail-on warning --health-timeout 3s'
const COMMAND_LINE = /^ +(etcd-deploy \S.*)$/m

/** These commands gather evidence or save data, so they must work while the fault lasts. */
const BEFORE_REPAIR = ['diagnose', 'snapshots', 'backup']

/** Bounds only a run that hangs. */
const RUN_MS = 600_000

/** Returns the first command that a check with root prints as a next step, if there is one. */
export const printedCommand = async (cluster: RunningCluster): Promise<string | undefined> => {
  const { stdout, stderr } = await inShell(await cluster.inputs(''), CHECK, RUN_MS)
  return COMMAND_LINE.exec(stdout + stderr)?.[1]
}

/** Returns the command that has succeeded. A plan may refuse once, and print a plan with a further option. */
const runCommand = async (cluster: RunningCluster, command: string, mayRefuse = false): Promise<string> => {
  if (process.env['E2E_SAY']) console.log(`$ ${command}`)
  const { code, stdout, stderr } = await inShell(await cluster.inputs(''), command, RUN_MS)
  const advised = COMMAND_LINE.exec(stdout + stderr)?.[1]
  if (code !== 0 && mayRefuse && advised) return runCommand(cluster, advised)
  expect(code, `${command}\n${stdout}${stderr}`).toBe(0)
  return command
}

/** Does the manual steps of the advice, and runs its command as printed. A plan is then applied. */
export const followAdvice = async (
  cluster: RunningCluster,
  command: string | undefined,
  manualSteps?: () => Promise<unknown>,
): Promise<void> => {
  const operation = command?.split(' ')[1] ?? ''
  const comesFirst = BEFORE_REPAIR.includes(operation)
  try {
    if (command && comesFirst) await runCommand(cluster, command)
  } finally {
    await manualSteps?.()
  }
  // The caller repeats the check itself, and gives the cluster time to recover.
  if (command === undefined || comesFirst || operation === 'health') return
  const succeeded = await runCommand(cluster, command, operation === 'plan')
  if (operation === 'plan') await runCommand(cluster, succeeded.replace('plan', 'deploy'))
}
