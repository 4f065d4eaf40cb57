/** Checks the directories on the runner that keys and snapshots are written to. */
import { resolve } from 'node:path'
import type { OperationAndMode } from '../cluster/operations.js'
import { isWithin } from '../cluster/paths.js'
import type { Form } from './form.js'
import { type InputName, specOf } from './table.js'

/** The variables that contain a job's workspace, whose files a CI system may show, keep or upload. */
export interface WorkspaceEnvironment {
  readonly GITHUB_WORKSPACE?: string | undefined
  readonly CI_PROJECT_DIR?: string | undefined
  readonly CI_WORKSPACE?: string | undefined
  readonly WORKSPACE?: string | undefined
}

export const workspacesOf = (env: WorkspaceEnvironment): readonly string[] =>
  [env.GITHUB_WORKSPACE, env.CI_PROJECT_DIR, env.CI_WORKSPACE, env.WORKSPACE].flatMap((path) => path || [])

const SHELL_VARIABLE = /(?:^|\/)\$[a-z_]|\$[{(]/i
const NOT_EXPANDED =
  'contains a shell variable, which is not expanded; write the full path, or start it with ~/ for your home directory'

/** Reports a path such as `$HOME/backups`, which would create a directory named `$HOME`. */
export const rejectShellVariable = (form: Form, input: InputName, path: string): void => {
  if (SHELL_VARIABLE.test(path)) form.reject(input, { value: path, rule: NOT_EXPANDED, example: '' })
}

export const checkSnapshotDownload = (
  form: Form,
  requested: OperationAndMode | undefined,
  env: WorkspaceEnvironment,
): void => {
  const path = form.text('snapshot-download')
  if (path === '' || (requested && !specOf('snapshot-download').usedBy.includes(requested.operation))) return
  // Only warn in CI: a pipeline that uploads the `snapshot-file` output works, and must not lose its backups.
  if (workspacesOf(env).length === 0) rejectShellVariable(form, 'snapshot-download', path)
  else if (SHELL_VARIABLE.test(path)) form.warn(`snapshot-download ${NOT_EXPANDED}`)
  const isInWorkspace = workspacesOf(env).some((workspace) => isWithin(resolve(path), resolve(workspace)))
  if (isInWorkspace && !form.isSet('snapshot-encrypt-to'))
    form.warn(
      'snapshot-encrypt-to is empty, so snapshots are stored unencrypted in the CI workspace, where later steps may upload them; set snapshot-encrypt-to, or set snapshot-download to a directory outside the workspace',
    )
}
