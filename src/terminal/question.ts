/** Questions to the person at the terminal. */
import { isInCi } from '../ci/port.js'
import { type Dialog, terminalPrompt } from '../init/dialog.js'
import { wrapperFor } from '../wrap.js'

/** Asks one question and returns the answer. Rejects with a Failure at Ctrl-C or Ctrl-D. */
export type Prompt = NonNullable<Dialog['prompt']>

/**
 * Returns a prompt on this process's terminal. Undefined in CI, and if nobody could see a question or answer
 * it. Questions go to standard error, unless only standard output is the terminal.
 */
export const promptOfProcess = (): Prompt | undefined => {
  const { stdin, stdout, stderr, env } = process
  if (isInCi(env)) return undefined
  const screen = [stderr, stdout].find(({ isTTY }) => isTTY)
  if (!screen || !stdin.isTTY) return undefined
  return async (question, kind) => {
    const wrap = await wrapperFor(screen, env)
    return terminalPrompt(stdin, screen)(wrap(question), kind)
  }
}

/** Asks a question until the answer is yes or no. Enter alone means no. */
export const askYesOrNo = async (prompt: Prompt, question: string): Promise<boolean> => {
  for (let text = `${question} [y/N] `; ; text = 'Type yes or no: ') {
    const answer = (await prompt(text)).toLowerCase()
    if (['y', 'yes'].includes(answer)) return true
    if (['', 'n', 'no'].includes(answer)) return false
  }
}
