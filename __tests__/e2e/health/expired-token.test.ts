/** The data comparison of two real members on loopback, one of which rejects its own tokens. */
import { execFileSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { RunEtcdctl } from '../../../src/etcd/api/etcdctl.js'
import { queryEndpoint, STATUS } from '../../../src/observe/query.js'
import { checkData } from '../../../src/observe/data.js'
import { tokenClient } from '../../../src/observe/token-client.js'
import { VERSION } from '../support/lab.js'
import { loopbackEtcd, loopbackEtcdctl, workingDirectory } from '../support/loopback-etcd.js'

const NAMES = ['a', 'b']
/** Unix sockets in the working directory, so that the peers need no free ports. */
const peerUrl = (name: string) => `unix://127.0.0.1:${NAMES.indexOf(name) + 1}`

const startCluster = async () => {
  const directory = await workingDirectory()
  await writeFile(join(directory, 'jwt.key'), 'secret')
  const start = (name: string, ttl: string) =>
    loopbackEtcd(
      VERSION,
      [
        `--name=${name}`,
        `--listen-peer-urls=${peerUrl(name)}`,
        `--initial-advertise-peer-urls=${peerUrl(name)}`,
        `--initial-cluster=${NAMES.map((one) => `${one}=${peerUrl(one)}`).join()}`,
        `--auth-token=jwt,sign-method=HS256,priv-key=jwt.key,ttl=${ttl}`,
        '--bcrypt-cost=4',
      ],
      directory,
    )
  const running = await Promise.all(NAMES.map((name) => start(name, '1h')))
  const { binaries, endpoint } = running[0]!
  for (const line of ['user add root:secret', 'user grant-role root root', 'auth enable'])
    execFileSync(join(binaries, 'etcdctl'), [`--endpoints=${endpoint}`, ...line.split(' ')])
  const routeTo = (name: string) => {
    const { endpoint } = running[NAMES.indexOf(name)]!
    const login = { user: 'root', password: () => 'secret' }
    return {
      run: loopbackEtcdctl(binaries, login),
      access: { endpoint },
      client: tokenClient(endpoint, {}, login),
    }
  }
  const members = await Promise.all(
    NAMES.map(async (name) => {
      const answer = await queryEndpoint(routeTo(name), STATUS)
      if (!answer.ok) throw new Error(answer.reason)
      return { name, status: answer.value }
    }),
  )
  const restartFirst = async (ttl: string) => {
    await running[0]!.kill()
    running[0] = await start('a', ttl)
  }
  return { members, routeTo, restartFirst }
}

test('the data comparison reports a token that stays rejected, and retries until one is accepted', async () => {
  const { members, routeTo, restartFirst } = await startCluster()
  const routed = () => members.map((member) => ({ ...member, route: routeTo(member.name) }))
  await restartFirst('-1h')
  expect(await checkData(routed())).toEqual({
    unknown: expect.stringMatching(/^a: .*invalid auth token/),
    isUnexpected: true,
  })

  let rejections = 0
  const run: RunEtcdctl = async (argv, ...others) => {
    const { run, access } = routeTo('a')
    const result = await run(argv.with(1, `--endpoints=${access.endpoint}`), ...others)
    if (result.stderr.includes('invalid auth token') && ++rejections === 1) await restartFirst('1h')
    return result
  }
  const [a, b] = routed()
  expect(await checkData([{ ...a!, route: { ...a!.route, run } }, b!])).toEqual({ matching: NAMES, keys: 0 })
  expect(rejections).toBe(1)
})
