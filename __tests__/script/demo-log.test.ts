import { describe, expect, it } from 'vitest'
import { logFormatter } from '../../lab/demo/log.js'

const LOG = `::add-mask::secret
::warning::slow disk
::group::Plan
restart 3 members
::notice::snapshot saved
::error title=etcd-2::100%25 full%0Afree some space
::endgroup::
::group::Roll 3 members
::notice::leadership moved
::1 is healthy
::endgroup::
Newest snapshot  ?
done
`

describe("the demo's log", () => {
  it('shows errors, the selected groups and the result', () => {
    expect(logFormatter(/^Roll/)(LOG)).toEqual([
      'Error: 100% full',
      'free some space',
      'leadership moved',
      '::1 is healthy',
      'done',
    ])
  })

  it('shows everything but secrets when verbose, even if chunks end within a line', () => {
    expect(LOG.split('').flatMap(logFormatter('all'))).toEqual([
      'Warning: slow disk',
      '[Plan]',
      'restart 3 members',
      'snapshot saved',
      'Error: 100% full',
      'free some space',
      '[Roll 3 members]',
      'leadership moved',
      '::1 is healthy',
      'Newest snapshot  ?',
      'done',
    ])
  })
})
