import { spawnSync } from 'node:child_process'
import { pathOf } from '../../workflows/workflow.js'

/** The path of a tool from `script/lib/tools`, or the reason why it is missing. */
export type Tool = { readonly path: string } | { readonly missing: string }

export const findTool = (name: string): Tool => {
  const { status, stdout, stderr } = spawnSync(pathOf('script/lib/tools'), ['path', name], {
    encoding: 'utf8',
  })
  return status === 0 ? { path: stdout.trim() } : { missing: stderr.trim() }
}
