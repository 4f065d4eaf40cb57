import { expect, it } from 'vitest'
import { ofMember, partsOf, renderMessage } from '../src/message.js'
import { findingAsMessage } from '../src/plan/blocked.js'
import { aboutMembers } from '../src/plan/plan.js'
import { limitedAnnotations } from '../src/report/annotations.js'
import { mergeMessages, mergeSentences } from '../src/report/plan-steps.js'

const ADVICE = { next: 'raise that limit in etcd-args', advisedFlags: ['max-txn-ops'] }

it('a warning that is built from a finding keeps the flags of its advice', () => {
  const warning = findingAsMessage({
    kind: 'near-quota',
    about: aboutMembers('m1'),
    problem: 'is full',
    ...ADVICE,
  })
  expect(renderMessage(warning)).toBe('m1: is full (raise that limit in etcd-args)')
  expect(partsOf(warning).advisedFlags).toEqual(['max-txn-ops'])
})

it('advice to set etcd-args without a named flag differs from no such advice', () => {
  const messages = [{ text: 'move them to etcd-args', advisedFlags: [] }, 'wait']
  expect(messages.map((message) => partsOf(ofMember('m1', message)).advisedFlags)).toEqual([[], undefined])
})

it('a plain string has no facts, even if a message with the same text has', () => {
  const text = renderMessage(ofMember('m1', { text: ADVICE.next, advisedFlags: ADVICE.advisedFlags }))
  expect(partsOf(text)).toEqual({ text })
})

it('warnings that were logged separately can still be merged for the summary', () => {
  const logged: string[] = []
  const { add, all } = limitedAnnotations((line) => logged.push(line))
  mergeMessages([ofMember('m1', 'is slow'), ofMember('m2', 'is slow')]).forEach(add)
  add(ofMember('m3', 'is slow'))
  add(ofMember('m3', 'is slow'))
  expect(logged).toEqual(['m1, m2: is slow', 'm3: is slow'])
  expect(mergeSentences(all)).toEqual(['m1, m2, m3: is slow'])
})
