import type { Dialog } from '../../src/init/dialog.js'

/** Returns a dialog with a person who gives these answers in turn, and all that they read. None: no terminal. */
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
