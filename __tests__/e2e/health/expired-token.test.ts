/** The data comparison of two real members on loopback, one of which rejects its own tokens. */
import { execFileSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { queryEndpoint, hashAt, STATUS } from '../../../src/observe/query.js'
import { compareData, type DataQueries } from '../../../src/observe/data.js'
import { tokenClient } from '../../../src/observe/token-client.js'
import { VERSION } from '../support/lab.js'
import { loopbackEtcd, workingDirectory } from '../support/loopback-etcd.js'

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
    const client = tokenClient(endpoint, {}, { user: 'root', password: () => 'secret' })
    return { run: () => Promise.reject(new Error('etcdctl was started')), access: { endpoint }, client }
  }
  const queries: DataQueries = {
    statuses: (some) => Promise.all(some.map(({ name }) => queryEndpoint(routeTo(name), STATUS))),
    hashes: (some, at) => Promise.all(some.map(({ name }) => queryEndpoint(routeTo(name), hashAt(at)))),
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
  return { members, queries, restartFirst }
}

test('the data comparison reports a token that stays rejected, and retries until one is accepted', async () => {
  const { members, queries, restartFirst } = await startCluster()
  await restartFirst('-1h')
  expect(await compareData(members, queries)).toEqual({
    unknown: expect.stringMatching(/^a: .*invalid auth token/),
    isUnexpected: true,
  })

  let rejections = 0
  const hashes: DataQueries['hashes'] = async (some, revision) => {
    const answers = await queries.hashes(some, revision)
    if (!answers[0]!.ok && ++rejections === 1) await restartFirst('1h')
    return answers
  }
  expect(await compareData(members, { ...queries, hashes })).toEqual({ matching: NAMES })
  expect(rejections).toBe(1)
})
