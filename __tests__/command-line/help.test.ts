import { describe, expect, it } from 'vitest'
import { readAction, readGroups } from '../../script/generators/action-tables.js'
import { OPERATION_VALUES } from '../../src/cluster/operations.js'
import { answerWithoutRun } from '../../src/command-line/help.js'
import { inputsUsedBy } from '../../src/command-line/inputs-used.js'
import { COMMANDS, INIT_FLAGS, parseProgramArguments } from '../../src/command-line/arguments.js'
import { MASKED_INPUTS, INPUT_NAMES } from '../../src/inputs/table.js'
import { ACTION_YML } from '../inputs/setting.js'

const tell = (words: readonly string[], env: NodeJS.ProcessEnv = {}, bare = words.length === 0) =>
  answerWithoutRun(parseProgramArguments(words), { bare, atTerminal: false, env, version: '1.2.3' })

describe('the help text', () => {
  const help = tell(['help', 'inputs']).text
  const flow = help.replace(/\s+/g, ' ')

  it('lists every input with the description, group and order from action.yml', () => {
    const { inputs } = readAction(ACTION_YML)
    const titles = Object.entries(readGroups(ACTION_YML, 'inputs')).flatMap(([title, names]) => [
      `${title}:`,
      ...names,
    ])
    const shown = help
      .slice(help.indexOf('Operation and target:'), help.indexOf('CLI options:'))
      .split('\n')
      .flatMap((line) => /^\S.*:$|^ {2}--\S+/.exec(line) ?? [])
    expect(shown.map((text) => text.replace(/^ {2}--(?:\[no-\])?/, ''))).toEqual(titles)
    for (const { description } of Object.values(inputs)) {
      const words = description.replaceAll('`', '').replace(/\s+/g, ' ').trim()
      for (const part of words.split(/the runner|^Secret\. /)) expect(flow).toContain(part)
    }
    expect(flow).toContain('--ssh-port NUMBER (default: 22)')
    expect(flow).toContain('--[no-]canary (default: true)')
  })

  it('lists every output', () => {
    const { outputs } = readAction(ACTION_YML)
    for (const name of Object.keys(outputs)) expect(tell(['help', 'outputs']).text).toContain(`\n  ${name}\n`)
  })

  it('shows secrets only in the @FILE form', () => {
    for (const name of MASKED_INPUTS) expect(help).toContain(`  --${name} @FILE\n`)
  })

  it('fits on a 24-line screen with the prompt, and lists every operation', () => {
    const { text } = tell(['--help'])
    expect(text.split('\n').length).toBeLessThanOrEqual(24)
    for (const word of ['init', ...OPERATION_VALUES.filter((name) => !name.startsWith('plan-'))])
      expect(text).toContain(`\n  ${word} `)
  })

  it.each([...COMMANDS, 'inputs', 'outputs'])(
    'of %s fits into 80 columns, except for unbreakable words',
    (word) => {
      const { text, code } = tell(['help', word])
      expect(code).toBe(0)
      expect(text.split('\n').filter((line) => line.length > 80 && line.trim().includes(' '))).toEqual([])
    },
  )

  it('of an operation describes the common inputs, lists the rest, and omits unused ones', () => {
    const { text } = tell(['defrag', '--help'])
    expect(text).toMatch(/--defrag-threshold VALUE\s+defrag skips[^]*40%[^]*Other options:/)
    expect(text).toContain(' --ssh-jump')
    expect(text).not.toMatch(/--(?:restore-from|snapshot-keep|etcd-args|exit-code)/)
    expect(tell(['plan-defrag', '--help']).text).toContain('--exit-code')
  })

  it.each(OPERATION_VALUES)('of %s lists every input that it uses, within three screens', (word) => {
    const { text } = tell([word, '--help'])
    const listed = text.replaceAll('[no-]', '').split(/\s+/)
    for (const name of Object.values(inputsUsedBy(word)).flat()) expect(listed).toContain(`--${name}`)
    expect(text.split('\n').length).toBeLessThanOrEqual(3 * 24)
  })

  it('of deploy starts with the common options', () => {
    const [common = ''] = tell(['deploy', '--help']).text.split('Other options:')
    for (const name of ['hosts', 'version', 'yes']) expect(common).toContain(`\n  --${name} `)
    expect(common).not.toContain('allow-even-members')
  })

  it('of an input has its variable, and the operations that use it', () => {
    expect(tell(['help', 'remove-data']).text).toMatchInlineSnapshot(`
      "  --[no-]remove-data   (default: false)
            Makes destroy delete the members' data instead of keeping it under a new
            name.

      As a variable: ETCD_DEPLOY_REMOVE_DATA. Used by destroy, plan-destroy.
      "
    `)
    for (const name of INPUT_NAMES) expect(tell(['help', name]).text).toContain(name)
  })
})

describe('the CLI, before it starts an operation,', () => {
  it('prints the usage and exits with 2 if there are no arguments', () => {
    const { text, code } = tell([])
    expect(code).toBe(2)
    expect(text).toBe(tell(['--help']).text)
  })

  it.each([[{ ETCD_DEPLOY_HOSTS: 'a' }], [{ INPUT_HOSTS: 'a' }]])(
    'prints no usage if inputs are set by the variables %j',
    (env) => {
      expect(tell([], env)).toEqual({ text: '', code: 0 })
    },
  )

  it.each([
    [[], { ETCD_DEPLOY_HOSTS: 'a' }, 2],
    [['--json'], { ETCD_DEPLOY_HOSTS: 'a' }, 2],
    [['--version', '3.6.15', '--hosts', 'a'], {}, 2],
    [['deploy'], { ETCD_DEPLOY_HOSTS: 'a' }, 0],
    [['--operation=deploy'], { ETCD_DEPLOY_HOSTS: 'a' }, 0],
    [[], { ETCD_DEPLOY_HOSTS: 'a', ETCD_DEPLOY_OPERATION: 'health' }, 0],
    [['init'], {}, 0],
  ])('prints the usage at a terminal unless an operation is given: %j %j', (words, env, code) => {
    const told = answerWithoutRun(parseProgramArguments(words), {
      bare: words.length === 0,
      atTerminal: true,
      env,
      version: '',
    })
    expect(told).toEqual({ code, text: code === 0 ? '' : expect.stringMatching(/^Usage: /) })
    expect(tell(words, env)).toEqual({ code: 0, text: '' })
  })

  it('prints no usage in CI', () => {
    expect(tell([], {}, false)).toEqual({ text: '', code: 0 })
  })

  it.each(OPERATION_VALUES)('prints the help of %s, with examples that the parser accepts', (operation) => {
    const { text, code } = tell([operation, '--help'])
    expect(code).toBe(0)
    const calls = [...text.matchAll(/^ {2}etcd-deploy (.*)$/gm)]
    expect(calls).not.toEqual([])
    for (const [, call] of calls) {
      const { errors, flags } = parseProgramArguments(call!.split(' '))
      expect(errors).toEqual([])
      expect(flags.get('operation')).toEqual([operation])
      expect(['operation', ...Object.values(inputsUsedBy(operation)).flat()]).toEqual(
        expect.arrayContaining([...flags.keys()]),
      )
    }
    expect(tell(['help', operation]).text).toBe(text)
  })

  it.each([
    [['help', 'helth'], 'Unknown help topic', 'Did you mean health?'],
    [['help', 'frobnicate'], 'Unknown help topic', 'For a list, run: etcd-deploy --help'],
    [['helth'], 'Unknown subcommand', 'Did you mean health?'],
    [['hunter22', '--hosts', 'a'], 'Unknown subcommand', 'For a list, run: etcd-deploy --help'],
    [['completion'], 'Missing or unsupported shell', 'Run: etcd-deploy completion bash|zsh|fish'],
    [['completion', 'csh'], 'Missing or unsupported shell', 'Run: etcd-deploy completion bash|zsh|fish'],
  ])('exits with 2 and a hint for the unknown or incomplete subcommand %j', (words, what, next) => {
    expect(tell(words)).toEqual({ text: `Error: ${what}.\n  Next:  ${next}\n`, code: 2 })
  })

  it('prints the help of init, with all its flags', () => {
    const { text, code } = tell(['init', '--help'])
    expect(code).toBe(0)
    for (const name of Object.keys(INIT_FLAGS)) expect(text).toContain(`  --${name} `)
    expect(tell(['help', 'init']).text).toBe(text)
  })

  it('prints the version of etcd-deploy', () => {
    expect(tell(['--version'])).toEqual({ text: '1.2.3\n', code: 0 })
  })
})

describe.each(['zsh', 'fish'])('the completion script for %s', (shell) => {
  it('contains the flags, and has balanced quotes on every line', () => {
    const { text, code } = tell(['completion', shell])
    expect(code).toBe(0)
    for (const line of text.split('\n')) expect(line.split("'").length % 2, line).toBe(1)
    for (const name of ['ssh-known-hosts', 'no-canary', 'results-dir']) expect(text).toContain(name)
  })
})
