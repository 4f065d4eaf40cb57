import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { shellScript } from '../../script/generators/shell-json.js'

const SCRIPT = shellScript('. lib/database-pages.sh\ndatabase_pages "$1"\n')

/** Returns the database pages as the host script prints them. */
export const pagesIn = (database: Buffer, shell = 'sh'): readonly string[] => {
  const dir = mkdtempSync(join(tmpdir(), 'database-'))
  try {
    const file = join(dir, 'db')
    writeFileSync(file, database)
    const text = execFileSync(shell, ['-c', SCRIPT, 'etcd-deploy', file], { encoding: 'utf8' })
    return text.split('\n').filter((line) => line !== '')
  } finally {
    rmSync(dir, { recursive: true })
  }
}
