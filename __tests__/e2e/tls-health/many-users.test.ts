import { expect, onTestFinished, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { MAX_USERS } from '../../../src/inputs/users.js'
import { VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { runningCluster } from '../support/running-cluster.js'
import { succeeded } from '../support/shape.js'

const usersWith = (last: string): string =>
  Array.from(
    { length: MAX_USERS },
    (_, n) => `app-${n}: { read: /${n}/a/, write: /${n}/b/, readwrite: /${n}/${last}/ }`,
  ).join('\n')

test('the largest number of users is deployed, changed and planned without a process for each', async () => {
  const cluster = await runningCluster(3, VERSION)
  onTestFinished(() => cluster.leave())
  const go = async (more: Readonly<Record<string, string>>) => {
    const env = { ...cluster.options.env, RUNNER_DEBUG: '1' }
    const result = await run(await cluster.inputs(VERSION, { authentication: 'true', ...more }), { env })
    succeeded(result)
    const commands = result.log.match(/: (?:read the users|change the users|test the logins) with /g) ?? []
    return { kind: result.outputs['plan-kind'], commands: commands.length }
  }

  // Each host's etcdctl tests its own login.
  expect(await go({ users: usersWith('old') })).toEqual({ kind: 'change', commands: 3 })
  const users = usersWith('new')
  expect(await go({ users })).toEqual({ kind: 'change', commands: 3 })
  expect(await cluster.lab.on(2, `${etcdctl(cluster.lab, 2)} role get etcd-deploy:app-99`)).toMatch(
    /KV Read:\s+\[\/99\/a\/.*\s+\[\/99\/new\/.*\s+KV Write:\s+\[\/99\/b\/.*\s+\[\/99\/new\/.*\s*$/,
  )
  expect(await go({ users, operation: 'plan' })).toEqual({ kind: 'none', commands: 0 })

  const withoutKey = await go({ users, operation: 'plan', 'ca-key': '' })
  expect(withoutKey.kind).toBe('none')
  expect(withoutKey.commands).toBeGreaterThan(1)
})
