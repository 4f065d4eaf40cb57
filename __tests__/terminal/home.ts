import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import { collectInputTexts, readTextFile } from '../../src/inputs/source.js'
import { findKeys } from '../../src/terminal/find-keys.js'

export interface Asking {
  readonly flags?: Readonly<Record<string, string>>
  readonly env?: NodeJS.ProcessEnv
  /** The user's answers, in order. If undefined, there is no terminal. */
  readonly answers?: readonly string[]
}

/**
 * Creates a home directory with these files, and returns a function that finds keys in it as the CLI does.
 */
export const homeWith = (files: Readonly<Record<string, string>>) => {
  const home = mkdtempSync(join(tmpdir(), 'etcd-deploy home-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  const put = (path: string, text: string): string => {
    mkdirSync(dirname(join(home, path)), { recursive: true })
    writeFileSync(join(home, path), text.replaceAll('$HOME', home), { mode: 0o600 })
    return join(home, path)
  }
  for (const [path, text] of Object.entries(files)) put(path, text)
  const questions: string[] = []
  const secrets: string[] = []
  const find = (cluster: Readonly<Record<string, unknown>>, { flags, answers, ...more }: Asking = {}) => {
    const config = put('work/etcd-clusters.yml', JSON.stringify({ clusters: { staging: cluster } }))
    const env = { PATH: process.env['PATH'], HOME: home, ...more.env }
    const words = Object.entries({ operation: 'health', config, ...flags })
    const source = collectInputTexts({
      env,
      commandLine: { flags: new Map(words.map(([name, value]) => [name, [value]])), errors: [] },
      plugin: false,
      readFile: readTextFile,
      where: 'terminal',
    })
    const prompt = answers && ((question: string) => Promise.resolve(answers[questions.push(question) - 1]!))
    return findKeys(source, { env, prompt, maskSecret: (secret) => void secrets.push(secret) })
  }
  return { home, put, find, questions, secrets }
}
