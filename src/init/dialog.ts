import { createInterface } from 'node:readline'
import { type Readable, Writable } from 'node:stream'
import { Failure, errorSentence } from '../failure.js'
import { escapeInvisible } from '../text.js'

export interface Dialog {
  readonly print: (text: string) => void
  /** Reads one answer; a secret one is not echoed. Undefined if there is no terminal. */
  readonly prompt: ((question: string, kind?: Question['kind']) => Promise<string>) | undefined
}

/** The user pressed Ctrl-C or Ctrl-D at a prompt. */
export class Cancelled extends Failure {
  constructor() {
    super({ what: 'cancelled' })
  }
}

/** The lines of a paste arrive within this time of each other, which is faster than anyone types. */
const PASTE_MS = 50

/**
 * Returns a prompt that reads from a terminal, with line editing. Lines that are pasted together are one
 * answer. The prompt rejects with Cancelled if the user closes the input.
 */
export const terminalPrompt =
  (input: Readable, output: Writable): NonNullable<Dialog['prompt']> =>
  (question, kind) =>
    new Promise((resolve, reject) => {
      const isSecret = kind === 'secret'
      const echo = isSecret ? new Writable({ write: (_chunk, _encoding, done) => done() }) : output
      const reader = createInterface({ input, output: echo, terminal: true, historySize: 0 })
      const lines: string[] = []
      let timer: NodeJS.Timeout | undefined
      const cancel = (): void => {
        clearTimeout(timer)
        output.write('\n')
        reject(new Cancelled())
      }
      const finish = (): void => {
        // The last line of a paste often has no line break, so wait for Enter.
        if (reader.line !== '') return
        reader.off('close', cancel).close()
        if (isSecret) output.write('\n')
        resolve(lines.join('\n').trim())
      }
      reader.once('close', cancel).on('line', (line) => {
        lines.push(line)
        reader.setPrompt('')
        clearTimeout(timer)
        timer = setTimeout(finish, PASTE_MS)
      })
      if (isSecret) output.write(escapeInvisible(question))
      reader.setPrompt(escapeInvisible(question))
      reader.prompt()
    })

export interface Question {
  readonly text: string
  /** The value of the flag that answers it; undefined if that flag was not given. */
  readonly given?: string | undefined
  /** The answer if the user only presses Enter, or if there is no terminal. */
  readonly suggested: string
  /** Throws Failure if the answer cannot be used. */
  readonly check: (answer: string) => void
  /** A secret is not echoed, and only a list may have several lines. */
  readonly kind?: 'secret' | 'list'
}

/**
 * Returns the checked answer to a question: the value of its flag, else what the user types, else the
 * suggested answer. Asks again after a wrong answer at the terminal. A wrong flag, or a wrong suggestion
 * without a terminal, throws Failure.
 */
export const askQuestion = async (
  { print, prompt }: Dialog,
  { text, given, suggested, check, kind }: Question,
): Promise<string> => {
  if (given !== undefined || prompt === undefined) {
    check(given ?? suggested)
    return given ?? suggested
  }
  for (;;) {
    const answer = (await prompt(`${text}${suggested && ` [${suggested}]`}: `, kind)) || suggested
    try {
      if (kind !== 'list' && answer.includes('\n'))
        throw new Failure({ what: 'several lines were pasted', next: 'answer with one line' })
      check(answer)
      return answer
    } catch (error) {
      if (!(error instanceof Failure)) throw error
      print(`  ${errorSentence(error)}`)
    }
  }
}
