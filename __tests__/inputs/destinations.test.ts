import { expect, it } from 'vitest'
import { deploy, problemsIn, readWith } from './setting.js'

const backup = { ...deploy, operation: 'backup' }

it.each(['$HOME/backups', '${HOME}/backups', 'etcd/$RUNNER_TEMP', 'backups-$(date +%F)'])(
  'refuses the unexpanded variable in %s',
  (path) => {
    const refusal = [expect.stringContaining('contains a shell variable')]
    for (const operation of ['backup', 'plan'])
      expect(problemsIn({ ...deploy, operation, 'snapshot-download': path })).toEqual(refusal)
    expect(problemsIn({ ...deploy, 'client-certificates': `app=${path}` })).toEqual(refusal)
    expect(problemsIn({ ...deploy, operation: 'health', 'snapshot-download': path })).toEqual([])
  },
)

it.each(['~/backups', '/mnt/share$/etcd'])('accepts %s', (path) => {
  expect(problemsIn({ ...backup, 'snapshot-download': path })).toEqual([])
})

it.each([
  ['/job/out', '', true],
  ['/job/out', 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p', false],
  ['/mnt/out', '', false],
])('warns only about an unencrypted snapshot in the CI workspace: %s %s', (path, recipient, warns) => {
  const inputs = { ...backup, 'snapshot-download': path, 'snapshot-encrypt-to': recipient }
  const { warnings } = readWith(inputs, { GITHUB_WORKSPACE: '/job' })
  expect(warnings.join().includes('unencrypted')).toBe(warns)
})

it('only warns about an unexpanded variable in CI, so that existing backups continue', () => {
  const { warnings } = readWith(
    { ...backup, 'snapshot-download': '$RUNNER_TEMP/etcd' },
    { GITHUB_WORKSPACE: '/job' },
  )
  expect(warnings).toContainEqual(expect.stringContaining('contains a shell variable'))
})
