/** Shows whether the tests of the host scripts include bash 4.4. Install it with: script/lib/tools install bash */
import { expect, it } from 'vitest'
import { findTool } from '../e2e/support/tools.js'
import { localSession, SHELLS } from '../host/local-session.js'

const bash = findTool('bash')

it('the host script tests have a bash 4.4 that cannot create a temporary file', async ({ skip }) => {
  if ('missing' in bash) return skip(bash.missing)
  const session = localSession(SHELLS.find(({ name }) => name.startsWith('bash 4.4'))?.argv)
  const script = `echo "$BASH_VERSION"; sh -c 'echo "$BASH_VERSION"'; cat <<END\ntext\nEND`
  const { stdout, stderr } = await session.run({ label: 'try the shell', script, timeoutMs: 10_000 })
  expect(stdout).toMatch(/^(4\.4\..*\n){2}$/)
  expect(stderr).toContain('cannot create temp file for here-document')
})
