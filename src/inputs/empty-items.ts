/** An empty item in a list is usually a variable or an output that was not set, so it is always reported. */
import type { Desired } from '../cluster/desired.js'
import type { Form } from './form.js'
import { BETWEEN_ITEMS, itemsWithEmpty } from './list.js'
import { type InputName, inputsOfType, specOf } from './table.js'

/** The items of free text, such as flags and key prefixes, may contain commas. */
const LINE_END = /\n/

export const LIST_INPUTS: readonly InputName[] = [...inputsOfType('list'), 'archive-sha256']

const MAX_SHOWN = 5

export const EMPTY_ITEM_ADVICE = 'check that every variable or output in the list is set'

/** Returns a clause such as "items 2 and 3 of 3 are empty", or undefined if no item is empty. */
export const describeEmptyItems = (input: InputName, text: string): string | undefined => {
  const items = itemsWithEmpty(text, specOf(input).mayLookLikeKey ? LINE_END : BETWEEN_ITEMS)
  const empty = items.flatMap((item, index) => (item === '' ? index + 1 : []))
  if (empty.length === 0) return undefined
  if (empty.length === 1) return `item ${empty[0]} of ${items.length} is empty`
  if (empty.length > MAX_SHOWN) return `${empty.length} of ${items.length} items are empty`
  return `items ${empty.slice(0, -1).join(', ')} and ${empty.at(-1)} of ${items.length} are empty`
}

/**
 * Warns about the empty items of every list. Returns those of `hosts`, because only the plan shows whether
 * the missing hosts would change the size of a new cluster or remove a member.
 */
export const reportEmptyItems = (form: Form): Pick<Desired, 'emptyHosts'> => {
  for (const input of LIST_INPUTS) {
    const empty = describeEmptyItems(input, form.text(input))
    if (empty !== undefined) form.warn(`${input}: ${empty}; ${EMPTY_ITEM_ADVICE}`)
  }
  const emptyHosts = describeEmptyItems('hosts', form.text('hosts'))
  if (emptyHosts === undefined) return {}
  // This explains other errors, such as an even number of hosts.
  form.rejectTentatively('hosts', {
    value: '',
    rule: `is incomplete: ${emptyHosts}; ${EMPTY_ITEM_ADVICE}`,
    example: '',
  })
  return { emptyHosts }
}
