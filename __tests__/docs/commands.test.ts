import { describe, expect, it } from 'vitest'
import { isOperationName } from '../../src/cluster/operations.js'
import { INIT_FLAGS, parseProgramArguments } from '../../src/command-line/arguments.js'
import { inputsUsedBy } from '../../src/command-line/inputs-used.js'
import { INPUT_NAMES } from '../../src/inputs/table.js'
import { readPage } from './markdown.js'
import { projectFiles, projectPages, textOf } from './pages.js'

/** Returns the CLI commands in a page's code blocks and inline code, without comments and pipelines. */
const commandsIn = (text: string): readonly string[] =>
  [
    ...readPage(text).blocks.flatMap((block) => [...block.text.matchAll(/^ *(etcd-deploy (?:\\\n|.)+)/gm)]),
    ...text.matchAll(/`(etcd-deploy [^`\n]+)/g),
  ].map(([, command = '']) => command.replaceAll('\\\n', '').replace(/\s+[#|].*/, ''))

/** Splits a command into its arguments, keeping quoted text together. */
const splitArguments = (command: string): readonly string[] =>
  [...command.matchAll(/(?:"[^"]*"|'[^']*'|\S)+/g)].slice(1).map(([word]) => word.replaceAll(/["']/g, ''))

/** Returns the problems that the CLI would report and the flags that it would ignore, whatever their values. */
const problemsOf = (command: string): readonly string[] => {
  const { command: subcommand, errors, flags } = parseProgramArguments(splitArguments(command))
  const known = [...INPUT_NAMES, ...(subcommand === 'init' ? Object.keys(INIT_FLAGS) : [])]
  return [
    ...(subcommand === 'unknown' ? ['unknown operation'] : []),
    ...errors.map(({ argument, rule }) => `${argument} ${rule}`),
    ...[...flags.keys()].filter((name) => !known.includes(name)),
    ...(subcommand === 'run' ? unusedFlags(flags).map((name) => `${name} is not used by the operation`) : []),
  ]
}

const unusedFlags = (flags: ReadonlyMap<string, readonly string[]>): readonly string[] => {
  const operation = flags.get('operation')?.[0] ?? 'deploy'
  if (!isOperationName(operation)) return []
  const { featured, others } = inputsUsedBy(operation)
  return [...flags.keys()].filter((name) => !['operation', ...featured, ...others].includes(name))
}

describe('commands in the documentation', () => {
  const commands = [...projectPages().keys()]
    .filter((path) => !path.startsWith('docs/develop/'))
    .flatMap((path) => commandsIn(textOf(path)).map((command) => [path, command] as const))

  it('are extracted from the emergency and CLI pages for checking', () => {
    const pages = commands.map(([path]) => path)
    expect(pages).toEqual(
      expect.arrayContaining(['docs/emergency.md', 'docs/emergency.zh-CN.md', 'docs/cli.md']),
    )
  })

  it.each(commands)("are accepted by the CLI's parser, in %s: %s", (_path, command) => {
    expect(problemsOf(command)).toEqual([])
  })
})

it('every script/ and npm command that the documentation mentions exists', () => {
  const { scripts } = JSON.parse(textOf('package.json')) as { scripts: object }
  const known = new Set([
    ...projectFiles().map((path) => path.split('/', 2).join('/')),
    ...Object.keys(scripts).map((name) => `npm run ${name}`),
  ])
  const named = [...projectPages().keys()]
    .filter((path) => path !== 'CHANGELOG.md')
    .flatMap((path) =>
      [...textOf(path).matchAll(/(?<![\w/-])(?:script\/|npm run )[\w-]+(?:[.:]\w+)?/g)].map(([command]) => ({
        path,
        command,
      })),
    )
  expect(named).toContainEqual({ path: 'README.md', command: 'script/test' })
  expect(named.filter(({ command }) => !known.has(command))).toEqual([])
})

describe('the checker of documented commands', () => {
  it('reads code, including indented blocks, but no prose', () => {
    const page = 'etcd-deploy has `etcd-deploy plan`.\n\n  ```sh\n  etcd-deploy health --json | jq .\n  ```\n'
    expect(commandsIn(page)).toEqual(['etcd-deploy health --json', 'etcd-deploy plan'])
  })

  it.each([
    ['an unknown operation', 'etcd-deploy upgrade --hosts a', 'unknown operation'],
    ['an unknown flag', 'etcd-deploy health --host a', 'host'],
    ['a flag of another operation', 'etcd-deploy health --prune', 'prune is not used'],
    ['a stray argument', 'etcd-deploy health a b', 'has an unexpected argument'],
  ])('detects %s', (_what, command, problem) => {
    expect(problemsOf(command).join()).toContain(problem)
  })
})
