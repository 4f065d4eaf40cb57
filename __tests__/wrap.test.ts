import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { shell } from '../src/advised-command.js'
import { openCi } from '../src/ci/open.js'
import { makeRedactor } from '../src/report/redact.js'
import { wrapperFor } from '../src/wrap.js'

const TERMINAL = { isTTY: true, columns: 30 }
const LONG = 'one two three four five six seven eight'
const wrapped = async (text: string): Promise<string> => (await wrapperFor(TERMINAL, {}))(text)

it.each([
  [`  Next:  ${LONG}`, '  Next:  one two three four\n         five six seven eight'],
  [`  ~ ${LONG}`, '  ~ one two three four five\n    six seven eight'],
  [`  ${LONG}`, '  one two three four five\n    six seven eight'],
  [`to fix this, run ${shell`systemctl start etcd`} on n1`, 'to fix this, run\nsystemctl start etcd on n1'],
  ['committed proposal: took = 2.2ms', 'committed proposal:\ntook = 2.2ms'],
  ['the host printed: systemctl start other', 'the host printed: systemctl\nstart other'],
  [`see /${'e\u0301'.repeat(40)} now`, `see\n/${'e\u0301'.repeat(40)}\nnow`],
  ['集群集群集群集群 集群集群集群集群', '集群集群集群集群\n集群集群集群集群'],
  [`${'a'.repeat(29)} ::error::x`, `${'a'.repeat(29)}\n{U+003A}:error::x`],
])('terminal output wraps the long line %j at the expected places', async (text, expected) =>
  expect(await wrapped(text)).toBe(expected),
)

it.each([
  `  ${shell`etcd-deploy ${LONG.split(' ')}`}`,
  `     ${shell`(cd ${'/a$b'} && ssh-copy-id ${LONG})`}`,
  `  Next:  ${shell`rm ${['\u001b', LONG]}`}`.replace('\u001b', '{U+001B}'),
  `[10.0.0.1]:2222 ssh-ed25519 AAAA${'C'.repeat(64)}`,
  `  10.0.0.1  ssh-ed25519  SHA256:${'c'.repeat(43)}`,
  `  | ${LONG}`,
  `    +${LONG}`,
  '\nDo this? [y/N] ',
  'a   b  c',
  '',
])('terminal output leaves the line %j unwrapped', async (text) => expect(await wrapped(text)).toBe(text))

it('wrapping keeps every word, and fits the terminal', async () => {
  const wrap = await wrapperFor(TERMINAL, {})
  const words = fc.array(fc.stringMatching(/^[a-d/]{1,40}$/), { maxLength: 40, size: 'max' })
  await fc.assert(
    fc.property(words, (some) => {
      const lines = wrap(some.join(' ')).split('\n')
      expect(lines.join(' ')).toBe(some.join(' '))
      expect(lines.filter((line) => line.length > 30 && line.includes(' '))).toEqual([])
    }),
    { seed: 1 },
  )
})

it.each([
  ['a pipe', { columns: 30 }, {}],
  ['a terminal in CI', TERMINAL, { CI: 'true' }],
  ['a terminal without a width', { isTTY: true, columns: 0 }, {}],
])('output is not wrapped for %s', async (_, stream, env) =>
  expect((await wrapperFor(stream, env))(LONG)).toBe(LONG),
)

it('output is masked before it is wrapped, and only the stream that is a terminal is wrapped', async () => {
  let written = ''
  const stream = (more: object) =>
    ({ ...more, write: (text: string) => (written += text) }) as unknown as NodeJS.WriteStream
  const redact = makeRedactor(['four five six'])
  const ci = await openCi('command-line', {
    redact,
    env: {},
    stdout: stream({}),
    stderr: stream(TERMINAL),
    directory: undefined,
  })
  ci.info(`${LONG} nine`)
  ci.warning(LONG)
  expect(written).toBe(
    'one two three *** seven eight nine\nWarning: one two three ***\n         seven eight\n',
  )
})
