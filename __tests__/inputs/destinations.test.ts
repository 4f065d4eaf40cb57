import { expect, it } from 'vitest'
import { deploy, problemsIn, readWith } from './setting.js'

const backup = { ...deploy, operation: 'backup' }

it.each(['$HOME/backups', '${HOME}/backups', 'etcd/$RUNNER_TEMP', 'backups-$(date +%F)'])(
  'a download or certificate directory with an unexpanded shell variable is rejected: %s',
  (path) => {
    const refusal = [expect.stringContaining('contains a shell variable')]
    for (const operation of ['backup', 'plan'])
      expect(problemsIn({ ...deploy, operation, 'snapshot-download': path })).toEqual(refusal)
    expect(problemsIn({ ...deploy, 'client-certificates': `app=${path}` })).toEqual(refusal)
    expect(problemsIn({ ...deploy, operation: 'health', 'snapshot-download': path })).toEqual([])
  },
)

it.each(['~/backups', '/mnt/share$/etcd'])(
  'snapshot-download accepts the path %s, which has no shell variable',
  (path) => {
    expect(problemsIn({ ...backup, 'snapshot-download': path })).toEqual([])
  },
)

it.each([
  ['/job/out', '', true],
  ['/job/out', 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p', false],
  ['/mnt/out', '', false],
])(
  'snapshot-download warns only about an unencrypted snapshot in the CI workspace: %s %s',
  (path, recipient, warns) => {
    const inputs = { ...backup, 'snapshot-download': path, 'snapshot-encrypt-to': recipient }
    const { warnings } = readWith(inputs, { GITHUB_WORKSPACE: '/job' })
    expect(warnings.join().includes('unencrypted')).toBe(warns)
  },
)

it('an unexpanded variable in a destination path is only a warning in CI, so that existing backups continue', () => {
  const { warnings } = readWith(
    { ...backup, 'snapshot-download': '$RUNNER_TEMP/etcd' },
    { GITHUB_WORKSPACE: '/job' },
  )
  expect(warnings).toContainEqual(expect.stringContaining('contains a shell variable'))
})
