import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  parseExecStart,
  parseUnit,
  quoteArgument,
  quoteBinaryPath,
  quoteWord,
} from '../../src/etcd/unit/parse-unit.js'

describe('parsing ExecStart in hand-written units', () => {
  const service = (...lines: string[]) =>
    ['[Unit]', 'ExecStart=/not/this', '[Service]', ...lines, ''].join('\n')

  it.each([
    {
      title: 'a single line',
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
    { title: 'Windows line endings', unit: service('ExecStart=/e \\\r', ' --a\r'), argv: ['/e', '--a'] },
    {
      title: 'prefixes before the binary',
      unit: service('ExecStart=-+/usr/bin/etcd'),
      argv: ['/usr/bin/etcd'],
    },
    {
      title: 'both kinds of quotes, escapes and quotes inside an argument',
      unit: service(String.raw`ExecStart=/e 'a "b' "c\x20d" --name="x y" \101\u00e9 e\sf`),
      argv: ['/e', 'a "b', 'c d', '--name=x y', 'Aé', 'e f'],
    },
    {
      title: 'specifiers and variables that it cannot expand',
      unit: service('ExecStart=/e --name=%H $OPTS 5%% $$5'),
      argv: ['/e', '--name=%H', '$OPTS', '5%', '$5'],
    },
    {
      title: 'an empty assignment that resets the command',
      unit: service('ExecStart=/a', 'ExecStart=', 'ExecStart=/b'),
      argv: ['/b'],
    },
    { title: 'an empty argument', unit: service('ExecStart=/e "" --a'), argv: ['/e', '', '--a'] },
    { title: 'none', unit: service('Type=notify'), argv: undefined },
    { title: 'an empty file', unit: '', argv: undefined },
  ])('handles $title', ({ unit, argv }) => expect(parseExecStart(unit)).toEqual(argv))
})

describe('parsing a systemd unit', () => {
  it('returns sections, keys and values in order, including repeated keys', () =>
    expect(parseUnit('; c\n[Unit]\nAfter=a\n After = b \n\n[Service]\nType=notify\nbroken\n')).toEqual([
      { section: 'Unit', key: 'After', value: 'a' },
      { section: 'Unit', key: 'After', value: 'b' },
      { section: 'Service', key: 'Type', value: 'notify' },
    ]))
})

/** Any text that a command line can hold, which excludes NUL. */
const text = fc.oneof(
  fc.string({ unit: 'binary' }),
  fc.string({
    unit: fc.constantFrom('"', "'", '\\', '$', '%', ';', '#', ' ', '\n', '\t', '=', '{', '}', 'a', 'x', '0'),
  }),
)
const argument = text.filter((value) => !value.includes('\0'))

const unitOf = (argv: readonly string[]) => {
  const [program = '', ...rest] = argv
  const words = [quoteBinaryPath(program), ...rest.map(quoteArgument)]
  return `[Unit]\nDescription=x\n\n[Service]\nExecStart=${words.join(' \\\n  ')}\nRestart=always\n`
}

describe('quoting an argument for a systemd unit', () => {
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
  ])('writes %j as %s', (value, quoted) => expect(quoteArgument(value)).toBe(quoted))

  it('does not escape $ in settings where systemd expands no variables', () =>
    expect(quoteWord('/srv/$x')).toBe('"/srv/$x"'))

  it('round-trips any argument through parseExecStart', () =>
    fc.assert(
      fc.property(argument, fc.array(argument, { maxLength: 6 }), (program, rest) => {
        const argv = [`/${program}`, ...rest]
        expect(parseExecStart(unitOf(argv))).toEqual(argv)
      }),
      { numRuns: 2000 },
    ))

  it('never produces a newline, a comment or a specifier', () =>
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
