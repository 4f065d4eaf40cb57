import { describe, expect, it } from 'vitest'
import { ofMember } from '../../src/message.js'
import { mergeFileChanges, mergeSentences } from '../../src/report/plan-steps.js'

describe('merging the log messages of several members', () => {
  it('merges members with the same sentence, and keeps the order and all other sentences', () => {
    expect(
      mergeSentences([
        ofMember('etcd-fd00::1', 'is slow'),
        'all is well: so far',
        ofMember('b', 'is full'),
        ofMember('c', 'is slow'),
        'all is well: so far',
      ]),
    ).toEqual(['etcd-fd00::1, c: is slow', 'all is well: so far', 'b: is full'])
  })

  it('does not merge sentences that only look as if they began with a member', () => {
    const sentences = ['overwritten: /a, /b', 'deleted: /a, /b']
    expect(mergeSentences(sentences)).toEqual(sentences)
  })

  it('merges identical messages that advise setting a flag', () => {
    const messages = ['a', 'b'].map((name) =>
      ofMember(name, { text: 'is slow; set --x', advisedFlags: ['x'] }),
    )
    expect(mergeSentences(messages)).toEqual(['a, b: is slow; set --x'])
  })
})

describe('merging the file diffs of several hosts', () => {
  const of = (member: string, ...diff: readonly string[]) => ({
    member,
    path: '/etc/x',
    before: '',
    after: '',
    diff,
  })

  it('shows a shared diff once, without the context lines that differ between hosts', () => {
    const files = ['a', 'b'].map((name) => of(name, '...', ` --name=${name}`, ' same', '-old', '+new'))
    expect(mergeFileChanges(files, ['a', 'b', 'c'])).toEqual([
      { title: '/etc/x of a, b', diff: ['...', ' same', '-old', '+new'] },
    ])
  })

  it('explains why a changed file has no diff, and omits an unchanged file', () => {
    const files = [
      { ...of('a'), after: 'new' },
      { ...of('a'), path: '/etc/same' },
    ]
    expect(mergeFileChanges(files, ['a', 'b'])).toEqual([
      { title: '/etc/x of a', diff: [expect.stringContaining('not shown')] },
    ])
  })

  it('shows a separate diff for each host if the changes differ', () => {
    const files = ['a', 'b'].map((name) => of(name, `+--name=${name}`))
    expect(mergeFileChanges(files, ['a', 'b']).map(({ title }) => title)).toEqual([
      '/etc/x of a',
      '/etc/x of b',
    ])
  })
})
