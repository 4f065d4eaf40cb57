import { createInterface } from 'node:readline'
import { type Readable, Writable } from 'node:stream'
import { Failure, errorSentence } from '../failure.js'
import { visible } from '../text.js'

/** The conversation with the person who runs `init`. */
export interface Dialog {
  readonly print: (text: string) => void
  /** Reads one answer; a secret one is not echoed. Undefined if there is no terminal. */
  readonly prompt: ((question: string, kind?: 'secret') => Promise<string>) | undefined
}

/** The person pressed Ctrl-C or Ctrl-D at a question. */
export class Cancelled extends Failure {
  constructor() {
    super({ what: 'cancelled' })
  }
}

/** Returns a prompt that reads from a terminal, with line editing. It rejects with Cancelled. */
export const terminalPrompt =
  (input: Readable, output: Writable): NonNullable<Dialog['prompt']> =>
  (question, kind) =>
    new Promise((resolve, reject) => {
      const isSecret = kind === 'secret'
      const echo = isSecret ? new Writable({ write: (_chunk, _encoding, done) => done() }) : output
      const reader = createInterface({ input, output: echo, terminal: true, historySize: 0 })
      const cancel = (): void => {
        output.write('\n')
        reject(new Cancelled())
      }
      reader.once('close', cancel)
      if (isSecret) output.write(visible(question))
      reader.question(visible(question), (answer) => {
        reader.off('close', cancel).close()
        if (isSecret) output.write('\n')
        resolve(answer.trim())
      })
    })

export interface Question {
  readonly text: string
  /** The value of the flag that answers it; undefined if that flag was not given. */
  readonly given?: string | undefined
  /** The answer if the person only presses Enter, or if there is no terminal. */
  readonly suggested: string
  /** Throws Failure if the answer cannot be used. */
  readonly check: (answer: string) => void
  readonly kind?: 'secret'
}

/**
 * Returns the checked answer to a question, from its flag, the person or its suggestion.
 * A person is asked again after a wrong answer. Any other wrong answer throws Failure.
 */
export const ask = async (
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
      check(answer)
      return answer
    } catch (error) {
      if (!(error instanceof Failure)) throw error
      print(`  ${errorSentence(error)}`)
    }
  }
}
