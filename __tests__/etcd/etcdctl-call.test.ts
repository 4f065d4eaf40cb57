import { expect, it } from 'vitest'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { readEtcdctlCall } from '../../src/etcd/api/etcdctl-call.js'

it.each([
  [['get', '--prefix', ''], undefined, ['get', '--prefix', '']],
  [['--endpoints=https://a:2379', 'defrag'], 'https://a:2379', ['defrag']],
  [['defrag', '--endpoints', 'a,b', '--endpoints=c'], 'a,b,c', ['defrag']],
  [['put', '--', '--user', '--endpoints=a'], undefined, ['put', '--', '--user', '--endpoints=a']],
  [['user', 'add', 'app', '--no-password'], undefined, ['user', 'add', 'app', '--no-password']],
])('the etcdctl subcommand separates endpoints from other arguments in %j', (typed, endpoints, args) =>
  expect(readEtcdctlCall(typed)).toEqual({ endpoints, args }),
)

it.each([
  [[], 'etcd-deploy etcdctl [CLUSTER] -- member list'],
  [['get', 'a', '--user=root:hunter2'], '--etcd-user NAME --etcd-password @FILE'],
  [['--password', 'hunter2'], '--etcd-user NAME --etcd-password @FILE'],
  [['defrag', '--endpoints='], '--endpoints has no value'],
  [['defrag', '--endpoints'], '--endpoints has no value'],
])('the etcdctl subcommand rejects the arguments %j', (typed, said) => {
  expect(() => readEtcdctlCall(typed)).toThrow(said)
  expect(() => readEtcdctlCall(typed)).not.toThrow('hunter2')
})

it.each([
  ['get /shop/price', 'etcd-deploy etcdctl -- get /shop/price'],
  ['production get /shop/ --prefix', 'etcd-deploy etcdctl production -- get /shop/ --prefix'],
  ['endpoint status -w table', 'etcd-deploy etcdctl -- endpoint status -w table'],
  ['put /password hunter2', 'etcd-deploy etcdctl [CLUSTER] -- member list'],
  ['get a --user root:hunter2', 'etcd-deploy etcdctl [CLUSTER] -- member list'],
  ['get a --hosts 10.0.0.1', 'etcd-deploy etcdctl [CLUSTER] -- member list'],
])('"etcd-deploy etcdctl %s" without -- fails and suggests: %s', (typed, advice) => {
  const { etcdctlArgs = [], beforeDashes } = parseProgramArguments(['etcdctl', ...typed.split(' ')])
  expect(() => readEtcdctlCall(etcdctlArgs, beforeDashes)).toThrow(advice)
})
