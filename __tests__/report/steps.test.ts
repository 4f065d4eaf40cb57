import { describe, expect, it } from 'vitest'
import { mergeFileChanges, mergeSentences } from '../../src/report/steps.js'

describe('mergeSentences', () => {
  it('keeps the order, and what is about nobody or alone as it is', () => {
    expect(
      mergeSentences([
        'etcd-fd00::1: is slow',
        'all is well: so far',
        'b: is full',
        'c: is slow',
        'all is well: so far',
      ]),
    ).toEqual(['etcd-fd00::1, c: is slow', 'all is well: so far', 'b: is full'])
  })
})

describe('mergeFileChanges', () => {
  const of = (member: string, ...diff: readonly string[]) => ({
    member,
    path: '/etc/x',
    before: '',
    after: '',
    diff,
  })

  it('shows a difference once, without the lines around it that differ from host to host', () => {
    const files = ['a', 'b'].map((name) => of(name, '...', ` --name=${name}`, ' same', '-old', '+new'))
    expect(mergeFileChanges(files, ['a', 'b', 'c'])).toEqual([
      { title: '/etc/x of a, b', diff: ['...', ' same', '-old', '+new'] },
    ])
  })

  it('says why a file that is written has no lines, and leaves out one that stays', () => {
    const files = [
      { ...of('a'), after: 'new' },
      { ...of('a'), path: '/etc/same' },
    ]
    expect(mergeFileChanges(files, ['a', 'b'])).toEqual([
      { title: '/etc/x of a', diff: [expect.stringContaining('not shown')] },
    ])
  })

  it('shows each where what changes differs', () => {
    const files = ['a', 'b'].map((name) => of(name, `+--name=${name}`))
    expect(mergeFileChanges(files, ['a', 'b']).map(({ title }) => title)).toEqual([
      '/etc/x of a',
      '/etc/x of b',
    ])
  })
})
