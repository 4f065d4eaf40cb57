import type { Dialog } from '../../src/init/dialog.js'

/**
 * Returns a dialog that gives these answers in order and records its output. Without answers, there is no
 * terminal.
 */
export const answering = (answers?: string[]): Dialog & { readonly shown: readonly string[] } => {
  const shown: string[] = []
  const prompt = (question: string): Promise<string> => {
    shown.push(question)
    const answer = answers?.shift()
    return answer === undefined
      ? Promise.reject(new Error(`unexpected question: ${shown.join('\n')}`))
      : Promise.resolve(answer)
  }
  return { shown, print: (text) => void shown.push(text), prompt: answers && prompt }
}
