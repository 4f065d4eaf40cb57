import { expect, it } from 'vitest'
import { COLUMNS, screenAfter, textOfLine } from '../../lab/screen.js'
import { wrapLine } from '../../script/generators/terminal-picture.js'

const rowsOf = (written: string) => wrapLine(screenAfter(written)[0]!)

it('the picture breaks a long line between words, and keeps their styles', () => {
  const prompt = 'Addresses of the hosts, with commas, or @INVENTORY: '
  expect(rowsOf(`${prompt}\x1b[1m10.231.1.11, 10.231.1.12, 10.231.1.13`)).toEqual([
    [
      { text: prompt, weight: 0, colour: 0 },
      { text: '10.231.1.11, 10.231.1.12,', weight: 1, colour: 0 },
    ],
    [{ text: '10.231.1.13', weight: 1, colour: 0 }],
  ])
})

it('the picture breaks a word only if it is wider than the terminal', () => {
  expect(rowsOf(`  ${'a'.repeat(COLUMNS)}`).map(textOfLine)).toEqual([`  ${'a'.repeat(COLUMNS - 2)}`, 'aa'])
})
