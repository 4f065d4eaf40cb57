/** Finds every use of the `shell` tag in src/, and checks what happens when a user pastes the command. */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { expect, it } from 'vitest'
import { shell } from '../src/advised-command.js'
import { plainLog } from '../src/ci/log.js'
import { Failure } from '../src/failure.js'
import { layOutError } from '../src/report/error-layout.js'
import { combineHostFailures } from '../src/ssh/session.js'
import { wrapperFor } from '../src/wrap.js'

const SRC = join(import.meta.dirname, '../src')

interface Site {
  readonly file: string
  /** The literal parts of the command. */
  readonly syntax: readonly string[]
  /** The text that follows the command in the same template. */
  readonly textAfter: string
}

const sitesIn = (file: string, node: ts.Node): readonly Site[] => {
  const nested = node.getChildren().flatMap((child) => sitesIn(file, child))
  if (!ts.isTaggedTemplateExpression(node) || node.tag.getText() !== 'shell') return nested
  const { template, parent } = node
  const syntax = ts.isTemplateExpression(template)
    ? [template.head.text, ...template.templateSpans.map(({ literal }) => literal.text)]
    : [template.text]
  return [{ file, syntax, textAfter: ts.isTemplateSpan(parent) ? parent.literal.text : '' }, ...nested]
}

const SITES = readdirSync(SRC, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts'))
  .flatMap((file) => {
    const text = readFileSync(join(SRC, file), 'utf8')
    if (!text.includes('shell`')) return []
    return sitesIn(file, ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true))
  })

/** The names contain the member's name, which merging replaces in prose. */
const awkwardName = (member: string, index: number): string => `/CORP\\x2d ${member}/it's  $HOME and ${index}`
const plainName = (_: string, index: number): string => `VALUE${index}`

const build = ({ syntax }: Site, member: string, nameOf: typeof plainName): string =>
  shell(Object.assign([...syntax], { raw: syntax }), ...syntax.slice(1).map((_, at) => nameOf(member, at)))

/**
 * Returns the words that sh makes of a line, without running the line. Operators, substitutions and patterns
 * in the literal parts are escaped, so that they come back as text.
 */
const splitArguments = (line: string, { syntax }: Site): readonly string[] => {
  const escaped = syntax.reduce(
    (text, part) => text.replace(part, () => part.replace(/[&|<>()$*~]/g, '\\$&')),
    line,
  )
  const script = `printf '%s\\0' ${escaped}`
  return execFileSync('/bin/sh', ['-c', script], { encoding: 'utf8', env: { PATH: '/nonexistent' } })
    .split('\0')
    .slice(0, -1)
}

const printedAt80Columns = async (error: unknown): Promise<string> => {
  const printed: string[] = []
  const wrapError = await wrapperFor({ isTTY: true, columns: 80 }, {})
  const log = plainLog({ print: (text) => printed.push(text), wrapError, redact: String, debugging: false })
  log.error(layOutError(error, String))
  return printed.join('\n')
}

it('the scan of the source finds over 100 shell commands that messages advise', () =>
  expect(SITES.length).toBeGreaterThan(100))

it('no advised command is followed by a character that a shell would add to its last argument', () => {
  expect(SITES.filter(({ textAfter }) => /^[^ ;)"]/.test(textAfter))).toEqual([])
})

const KINDS = [...new Map(SITES.map((site) => [site.syntax.join('VALUE'), site]))]

it.each(KINDS)(
  'an advised command keeps its arguments for sh after errors are merged and wrapped: %s',
  async (_, site) => {
    const members = ['n1', 'n2']
    const failures = members.map((member) => {
      const next = `${'long advice '.repeat(5)}to paste: ${build(site, member, awkwardName)}`
      return new Failure({ where: member, what: `${member} is down`, next })
    })
    const printed = await printedAt80Columns(combineHostFailures(failures, 3))
    const pasted = [...printed.matchAll(/paste:\s+(.*)/g)].map(([, line]) => splitArguments(line!, site))

    const expected = members.map((member) =>
      build(site, member, plainName)
        .split(' ')
        .map((word) =>
          word.replace(/VALUE(\d+)/g, (__, index: string) => awkwardName(member, Number(index))),
        ),
    )
    // Commands without values are equal, so their errors merge into one.
    expect(pasted).toEqual(site.syntax.length > 1 ? expected : expected.slice(0, 1))
  },
)
