import { openSync } from 'node:fs'
import { WriteStream } from 'node:tty'
import { isInCi } from '../ci/port.js'
import { type Dialog, terminalPrompt } from '../init/dialog.js'
import { pause } from '../time/abort.js'
import { wrapperFor } from '../wrap.js'

/** Asks one question and returns the answer. Rejects with a Failure at Ctrl-C or Ctrl-D. */
export type Prompt = NonNullable<Dialog['prompt']>

/**
 * Returns a prompt on this process's terminal, or undefined in CI and without a terminal. Questions go to
 * standard error or standard output, whichever is the terminal. If both are redirected, as with
 * `2>&1 | tee log`, they go to /dev/tty, as the prompts of ssh and sudo do.
 */
export const processPrompt = (): Prompt | undefined => {
  const { stdin, stdout, stderr, env } = process
  if (isInCi(env) || !stdin.isTTY) return undefined
  const screen = [stderr, stdout].find(({ isTTY }) => isTTY) ?? openControllingTerminal()
  if (!screen) return undefined
  return async (question, kind) => {
    if (!stdout.isTTY) await pause(PIPE_LAG_MS)
    const wrap = await wrapperFor(screen, env)
    return terminalPrompt(stdin, screen)(wrap(question), kind)
  }
}

/** The time for a program such as tee to print the plan, so that the question appears below it. */
const PIPE_LAG_MS = 200

const openControllingTerminal = (): WriteStream | undefined => {
  try {
    return new WriteStream(openSync('/dev/tty', 'w'))
  } catch {
    // The process has no controlling terminal, as under setsid.
    return undefined
  }
}

/** Enter alone means no. */
export const askYesOrNo = async (prompt: Prompt, question: string): Promise<boolean> => {
  for (let text = `${question} [y/N] `; ; text = 'Type yes or no: ') {
    const answer = (await prompt(text)).toLowerCase()
    if (['y', 'yes'].includes(answer)) return true
    if (['', 'n', 'no'].includes(answer)) return false
  }
}
