import { expect, it } from 'vitest'
import { withLoginDialTimeout } from '../../src/cluster/auth/access.js'
import { endpointHealth } from '../../src/etcd/api/etcdctl.js'

it.each([
  [500, 2000],
  [3000, 3000],
  [5000, 5000],
  [600_000, 5000],
])(
  "a request timeout of %i ms allows %i ms for the login, within the call's overall timeout",
  (commandTimeoutMs, loginMs) => {
    const { argv, timeoutMs } = endpointHealth({ endpoint: 'https://a:2379', commandTimeoutMs })
    expect(withLoginDialTimeout(argv)).toEqual(
      argv.map((word) => (word.startsWith('--dial-timeout=') ? `--dial-timeout=${loginMs}ms` : word)),
    )
    expect(timeoutMs).toBeGreaterThan(commandTimeoutMs + loginMs)
  },
)
