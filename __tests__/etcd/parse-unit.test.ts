import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  parseExecStart,
  parseUnit,
  quoteArgument,
  quoteProgram,
  quoteWord,
} from '../../src/etcd/unit/parse-unit.js'

describe('parseExecStart reads what others wrote', () => {
  const service = (...lines: string[]) =>
    ['[Unit]', 'ExecStart=/not/this', '[Service]', ...lines, ''].join('\n')

  it.each([
    {
      title: 'one line',
      unit: service('ExecStart=/usr/bin/etcd --name=a'),
      argv: ['/usr/bin/etcd', '--name=a'],
    },
    {
      title: 'continued lines with a comment between them',
      unit: service(
        'ExecStart=/usr/bin/etcd \\',
        '# --name=b \\',
        '  --name=a \\',
        '\t--x=y',
        'Restart=always',
      ),
      argv: ['/usr/bin/etcd', '--name=a', '--x=y'],
    },
    { title: 'Windows line ends', unit: service('ExecStart=/e \\\r', ' --a\r'), argv: ['/e', '--a'] },
    { title: 'prefixes of the program', unit: service('ExecStart=-+/usr/bin/etcd'), argv: ['/usr/bin/etcd'] },
    {
      title: 'both quotes, escapes and quotes inside a word',
      unit: service(String.raw`ExecStart=/e 'a "b' "c\x20d" --name="x y" \101\u00e9 e\sf`),
      argv: ['/e', 'a "b', 'c d', '--name=x y', 'Aé', 'e f'],
    },
    {
      title: 'specifiers and variables it cannot know',
      unit: service('ExecStart=/e --name=%H $OPTS 5%% $$5'),
      argv: ['/e', '--name=%H', '$OPTS', '5%', '$5'],
    },
    {
      title: 'an empty assignment that forgets',
      unit: service('ExecStart=/a', 'ExecStart=', 'ExecStart=/b'),
      argv: ['/b'],
    },
    { title: 'an empty argument', unit: service('ExecStart=/e "" --a'), argv: ['/e', '', '--a'] },
    { title: 'none', unit: service('Type=notify'), argv: undefined },
    { title: 'no text', unit: '', argv: undefined },
  ])('$title', ({ unit, argv }) => expect(parseExecStart(unit)).toEqual(argv))
})

describe('parseUnit', () => {
  it('gives sections, keys and values in order, repeated keys too', () =>
    expect(parseUnit('; c\n[Unit]\nAfter=a\n After = b \n\n[Service]\nType=notify\nbroken\n')).toEqual([
      { section: 'Unit', key: 'After', value: 'a' },
      { section: 'Unit', key: 'After', value: 'b' },
      { section: 'Service', key: 'Type', value: 'notify' },
    ]))
})

/** Any text a command line can hold: no NUL. */
const text = fc.oneof(
  fc.string({ unit: 'binary' }),
  fc.string({
    unit: fc.constantFrom('"', "'", '\\', '$', '%', ';', '#', ' ', '\n', '\t', '=', '{', '}', 'a', 'x', '0'),
  }),
)
const argument = text.filter((value) => !value.includes('\0'))

const unitOf = (argv: readonly string[]) => {
  const [program = '', ...rest] = argv
  const words = [quoteProgram(program), ...rest.map(quoteArgument)]
  return `[Unit]\nDescription=x\n\n[Service]\nExecStart=${words.join(' \\\n  ')}\nRestart=always\n`
}

describe('quoteArgument', () => {
  it.each([
    ['--name=etcd-10.0.0.1', '--name=etcd-10.0.0.1'],
    ['--listen=https://[::1]:2379', '--listen=https://[::1]:2379'],
    ['', '""'],
    ['a b', '"a b"'],
    ['100%', '"100%%"'],
    ['$HOME', '"$$HOME"'],
    ['say "no"', '"say \\"no\\""'],
    ['back\\slash', '"back\\\\slash"'],
    ["it's", '"it\'s"'],
    ['two\nlines', '"two\\x0alines"'],
    [';', '";"'],
    ['#', '"#"'],
  ])('%j is written %s', (value, quoted) => expect(quoteArgument(value)).toBe(quoted))

  it('leaves $ alone where systemd replaces no variables', () =>
    expect(quoteWord('/srv/$x')).toBe('"/srv/$x"'))

  it('is read back as it was, whatever it is', () =>
    fc.assert(
      fc.property(argument, fc.array(argument, { maxLength: 6 }), (program, rest) => {
        const argv = [`/${program}`, ...rest]
        expect(parseExecStart(unitOf(argv))).toEqual(argv)
      }),
      { numRuns: 2000 },
    ))

  it('never opens a line of its own, a comment or a specifier', () =>
    fc.assert(
      fc.property(argument, (value) => {
        const quoted = quoteArgument(value)
        expect(quoted).not.toMatch(/[\n\r\0]/)
        expect(quoted).not.toMatch(/^[#;]/)
        expect(quoted.replaceAll('%%', '')).not.toContain('%')
        expect(quoted.replaceAll('$$', '')).not.toContain('$')
      }),
    ))
})
