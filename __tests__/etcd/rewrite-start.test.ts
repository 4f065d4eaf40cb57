import { expect, it } from 'vitest'
import { renderFirstStart, replaceFlagValues } from '../../src/etcd/unit/rewrite-start.js'

const CLUSTER = { name: 'initial-cluster', value: 'b=https://[::2]:2380' }
const STATE = { name: 'initial-cluster-state', value: 'existing' }

it.each([
  'etcd --initial-cluster=VALUE --initial-cluster-token=t',
  'etcd -initial-cluster VALUE \\\n --name a',
  'etcd --initial-cluster \\\n  "VALUE"',
  'etcd "--initial-cluster=VALUE" "--name=a"',
  'sh -c "etcd --initial-cluster=\\"VALUE\\" --name=\\"a\\""',
  'Environment="ETCD_INITIAL_CLUSTER=VALUE" "A=b"',
  'Environment=ETCD_INITIAL_CLUSTER=VALUE',
  "ETCD_INITIAL_CLUSTER='VALUE'\r\nOLD_ETCD_INITIAL_CLUSTER=x\r\n",
  'DAEMON_ARGS="--initial-cluster VALUE"',
])('rewriting initial-cluster replaces only the value in %j', (form) => {
  const olds = ['a=https://a:2380,c=https://c:2380', '${PEERS}', ...(/ VALUE/.test(form) ? [] : [''])]
  for (const old of olds)
    expect(replaceFlagValues(form.replace('VALUE', old), [CLUSTER])).toBe(
      form.replace('VALUE', CLUSTER.value),
    )
})

it.each(['a=x,\\\nc=y', '"a=x,\\\nc=y"', '"a=x,\nc=y"'])(
  'rewriting initial-cluster replaces all lines of the value %j',
  (value) =>
    expect(replaceFlagValues(`ETCD_INITIAL_CLUSTER=${value}\nA="b"`, [CLUSTER]).replaceAll('"', '')).toBe(
      `ETCD_INITIAL_CLUSTER=${CLUSTER.value}\nA=b`,
    ),
)

it('a rewritten start overrides each setting as a flag or a variable, in the line that is in effect', () => {
  const unitText =
    '[Service]\nExecStart=/old/etcd\nExecStart=\nExecStart=/new/etcd --initial-cluster a=x $MORE'
  const { dropIn, settings } = renderFirstStart({ unitText }, [CLUSTER, STATE], '/join')!
  expect(dropIn).toContain(
    `ExecStart=\nExecStart=/new/etcd --initial-cluster ${CLUSTER.value} $MORE\nEnvironmentFile=/join\n`,
  )
  expect(settings).toBe('ETCD_INITIAL_CLUSTER_STATE=existing\n')
})

it('a first start with a config file requires that the changed copy is mounted over it', () => {
  const render = (lines: string) =>
    renderFirstStart({ unitText: '', config: { path: '/etcd.yml', lines } }, [STATE], '/join')
  const { dropIn, settings } = render('name: a\ninitial-cluster-state: new\n')!
  const [mark, ...keys] = settings.trimEnd().split('\n')
  expect(keys).toEqual(['name: a', 'initial-cluster-state: "existing"'])
  expect(dropIn).toContain(`ExecStartPre=/bin/grep -qxF "${mark}" /etcd.yml`)
  expect(render('- a list')).toBeUndefined()
})

it.each([
  ['ETCD_NAME = a\n', 'ETCD_NAME = b\n'],
  ['A=1\nETCD_NAME= "a"\n', 'A=1\nETCD_NAME= "b"\n'],
  ['Environment=ETCD_NAME= A=1', 'Environment=ETCD_NAME=b A=1'],
])('rewriting a setting replaces the value in %j, with spaces around =', (text, changed) =>
  expect(replaceFlagValues(text, [{ name: 'name', value: 'b' }])).toBe(changed),
)
