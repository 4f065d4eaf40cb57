import { shellScript } from '../../script/generators/shell-json.js'
import type { Layout } from '../../src/cluster/desired.js'
import { memberStateDir, HOST_DIRS } from '../../src/host/staged-files.js'
import type { HostSession } from '../../src/ssh/host-session.js'

const SCRIPT = shellScript(`state_dir=$1
. lib/member-change.sh
if has_unconfirmed_change && [ "$(read_outcome)" != reverting ]; then echo unconfirmed; else read_outcome; fi
`)

/**
 * Returns the state of the member's last change: `unconfirmed`, `reverting`, `reverted`, `confirmed` or
 * `none`.
 */
export const changeState = async (
  session: HostSession,
  layout: Pick<Layout, 'serviceName'>,
  roots = HOST_DIRS,
): Promise<string> => {
  const { code, stdout, stderr } = await session.run({
    label: 'ask for unconfirmed changes',
    script: SCRIPT,
    args: [memberStateDir(layout, roots)],
    timeoutMs: 15_000,
  })
  if (code !== 0) throw new Error(stderr)
  return stdout.trim() || 'none'
}
