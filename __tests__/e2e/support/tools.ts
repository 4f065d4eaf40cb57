import { spawnSync } from 'node:child_process'
import { pathOf } from '../../workflows/workflow.js'

/** Where a tool of `script/lib/tools` is on this machine; else why it is not there. */
export type Tool = { readonly path: string } | { readonly missing: string }

export const findTool = (name: string): Tool => {
  const { status, stdout, stderr } = spawnSync(pathOf('script/lib/tools'), ['path', name], {
    encoding: 'utf8',
  })
  return status === 0 ? { path: stdout.trim() } : { missing: stderr.trim() }
}
