import { expect, it } from 'vitest'
import { askYesOrNo } from '../../src/terminal/question.js'

it.each([
  [['y'], true],
  [['YES'], true],
  [[''], false],
  [['No'], false],
  [['yess', 'yes\nyes', 'n'], false],
  [['ok', 'yes'], true],
])('the yes/no prompt reads the answers %j as %s', async (answers, expected) => {
  const asked: string[] = []
  const prompt = (question: string) => Promise.resolve(answers[asked.push(question) - 1]!)
  expect(await askYesOrNo(prompt, 'Go on?')).toBe(expected)
  expect(asked).toEqual(['Go on? [y/N] ', ...answers.slice(1).map(() => 'Type yes or no: ')])
})
