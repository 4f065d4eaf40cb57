import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, test } from 'vitest'

describe('each script that changes something by its path', () => {
  const folder = join(import.meta.dirname, '../../src/host/sh')
  const scripts = readdirSync(folder)
    .filter((name) => name.endsWith('.sh'))
    .map((script) => ({ script, text: readFileSync(join(folder, script), 'utf8').replace(/^#.*$/gm, '') }))
    // Only root can write in /run itself, so a file there needs no look.
    .filter(({ script }) => script !== 'stdin-as-file.sh')
    // It deletes only a pipe in the private directory that mktemp has just created.
    .filter(({ script }) => script !== 'time-write.sh')
    .filter(({ text }) =>
      /\b(?:mkdir|chown|chmod|mv|rm|cp|ln|tee|install|tar)\b|[^&2<]>"(?!\/run\/[^/"]+")/.test(text),
    )

  it('is found', () => expect(scripts.length).toBeGreaterThan(15))

  test.each(scripts)('$script looks at the way first, or works as the service user', ({ text }) => {
    expect(text).toMatch(
      /\bguard "|\bguard_all "|\btake_lock\b|\b(?:approach|enter) "|\bpin "|\bown_state "|^\. lib\/restore\.sh$|^\$as sh -/m,
    )
  })
})
