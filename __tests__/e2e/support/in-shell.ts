import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE } from '../../../lab/runner.js'
import { variableOf } from '../../../src/inputs/table.js'

export interface ShellResult {
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

/** Runs lines in an empty folder with `bash -e`, where `etcd-deploy` is the bundle with these inputs. */
export const inShell = async (
  inputs: Readonly<Record<string, string>>,
  lines: string,
  timeoutMs = 120_000,
): Promise<ShellResult> => {
  const home = await mkdtemp(join(tmpdir(), 'etcd-deploy-shell-'))
  const env = {
    ...Object.fromEntries(Object.entries(inputs).map(([name, value]) => [variableOf(name), value])),
    PATH: `${home}:${process.env['PATH']}`,
    HOME: home,
  }
  const install = `printf '#!/bin/sh\\nexec %s "$@"\\n' "$0" >etcd-deploy; chmod +x etcd-deploy`
  return new Promise<ShellResult>((resolve) => {
    const words = ['-ec', `${install}\n${lines}`, `${NODE} ${BUNDLE}`]
    const child = execFile('bash', words, { cwd: home, env, timeout: timeoutMs }, (_, stdout, stderr) =>
      resolve({ code: child.exitCode, stdout, stderr }),
    )
    child.stdin?.end()
  }).finally(() => rm(home, { recursive: true, force: true }))
}
