import { describe, expect, it, test } from 'vitest'
import { readShell, scriptPaths } from '../../script/generators/shell-json.js'

describe('host scripts that modify files by path', () => {
  const scripts = scriptPaths()
    .map((script) => ({ script, text: readShell(script).replace(/^#.*$/gm, '') }))
    // Only root can write to /run itself, so a file there needs no path check.
    .filter(({ script }) => script !== 'etcdctl/stdin-as-file.sh')
    // It deletes only a pipe in the private directory that mktemp has just created.
    .filter(({ script }) => script !== 'etcdctl/time-write.sh')
    .filter(({ text }) =>
      /\b(?:mkdir|chown|chmod|mv|rm|cp|ln|tee|install|tar)\b|[^&2<]>"(?!\/run\/[^/"]+")/.test(text),
    )

  it("are found by this test's search", () => expect(scripts.length).toBeGreaterThan(15))

  test.each(scripts)('$script checks the path first, or runs as the service user', ({ text }) => {
    expect(text).toMatch(
      /\brequire_private(?:_parents)? "|\block_state_dir\b|\benter_(?:private|private_parent|parent_no_symlinks) "|\bmake_state_dir "|^\. lib\/restore\.sh$|^\$run_as sh -/m,
    )
  })
})
