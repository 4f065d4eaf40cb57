/** Warnings about settings that Ansible would apply to the members, but etcd-deploy does not. */
import { readdirSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { LineError } from '../yaml-tree.js'
import {
  BIND_VARIABLES,
  describeComputedValue,
  findHostVariable,
  type ReadExplicitInput,
  type Setting,
  SETTINGS,
} from './member-line.js'
import type { EtcdHost } from './resolve.js'
import { EXPORT_ADVICE } from './yaml.js'

interface IgnoredSetting {
  readonly variables: readonly string[]
  /** The values that matter. Without it, all do. */
  readonly when?: RegExp
  /** Setting one of these inputs replaces the variable, and silences the warning. */
  readonly inputs: readonly string[]
  readonly advice: string
}

const IGNORED: readonly IgnoredSetting[] = [
  {
    variables: ['ansible_ssh_common_args', 'ansible_ssh_extra_args', 'ansible_ssh_args'],
    when: /proxy(?:jump|command)|(?:^|[\s'"])-[JF]|\{[{%]|vault/i,
    inputs: ['ssh-jump', 'ssh-proxy-command'],
    advice: 'to use a jump host, set ssh-jump or ssh-proxy-command',
  },
  {
    variables: ['ansible_password', 'ansible_ssh_pass', 'ansible_ssh_password'],
    inputs: ['ssh-private-key'],
    advice: 'SSH passwords are not supported, so set ssh-private-key or use an SSH agent',
  },
  {
    variables: [
      'ansible_ssh_private_key_file',
      'ansible_private_key_file',
      'ansible_ssh_private_key',
      'ansible_private_key',
    ],
    inputs: ['ssh-private-key'],
    advice: 'set ssh-private-key or use an SSH agent',
  },
  {
    variables: ['ansible_become_password', 'ansible_become_pass', 'ansible_sudo_pass'],
    inputs: ['sudo-password'],
    advice: 'if sudo asks for a password, set sudo-password',
  },
  {
    variables: ['ansible_connection'],
    when: /^(?!.*(?:ssh|smart|paramiko))/,
    inputs: ['ssh-proxy-command'],
    advice: 'etcd-deploy always connects over SSH',
  },
]

const withoutReplacement = (given: ReadExplicitInput): readonly IgnoredSetting[] =>
  IGNORED.filter(({ inputs }) => inputs.every((input) => given(input) === ''))

/** Returns one warning for each kind of setting, however many hosts have it. */
export const ignoredVariableWarnings = (
  hosts: readonly EtcdHost[],
  given: ReadExplicitInput,
): readonly LineError[] =>
  withoutReplacement(given).flatMap(({ variables, when, advice }) => {
    const found = hosts
      .flatMap((host) => variables.map(host.variable))
      .find((variable) => variable?.text && (when?.test(variable.text) ?? true))
    return found ? { line: found.line, rule: `sets ${found.name}, which is ignored; ${advice}` } : []
  })

export const overriddenInputWarnings = (
  hosts: readonly EtcdHost[],
  given: ReadExplicitInput,
): readonly LineError[] =>
  [SETTINGS.user, SETTINGS.port].flatMap(({ variables, input }) => {
    const found = hosts.map((host) => findHostVariable(host, variables))
    const isUnused = found.every(
      (one) => one?.text && one.text !== given(input) && !describeComputedValue(one.text),
    )
    const [first] = found
    return first && isUnused && given(input) !== ''
      ? { line: first.line, rule: `sets ${first.name}, which takes precedence over ${input}` }
      : []
  })

export interface InventoryFile {
  readonly path: string
  readonly readFile: (path: string) => string
}

const MAX_VARIABLE_FILES = 200

/**
 * Warns about each file in group_vars and host_vars that sets an address, name or login of a member. Nearly
 * every kubespray inventory has such directories, so their mere presence is not worth a warning.
 */
export const variableFileWarnings = (
  hosts: readonly EtcdHost[],
  given: ReadExplicitInput,
  { path, readFile }: InventoryFile,
): readonly LineError[] => {
  const settings: readonly Pick<IgnoredSetting, 'variables' | 'when'>[] = [
    ...Object.values<Setting>(SETTINGS).filter(({ input }) => input === undefined || given(input) === ''),
    ...withoutReplacement(given),
    { variables: BIND_VARIABLES },
  ]
  const files = [
    ...variableFilesOf(
      join(dirname(path), 'group_vars'),
      hosts.flatMap(({ groups }) => groups),
    ),
    ...variableFilesOf(join(dirname(path), 'host_vars'), hosts),
  ]
  return files.slice(0, MAX_VARIABLE_FILES).flatMap((file) => {
    const text = unlessUnreadable(() => (statSync(file).isFile() ? readFile(file) : '')) ?? ''
    const names = new Set<string>()
    for (const [, name = '', value = ''] of text.matchAll(file.endsWith('.json') ? JSON_KEY : YAML_KEY))
      if (settings.some(({ variables, when }) => variables.includes(name) && (when?.test(value) ?? true)))
        names.add(name)
    const rule = `is used without ${file}, which sets ${[...names].join(', ')}; move these settings to the inventory or to inputs, or ${EXPORT_ADVICE}`
    return names.size === 0 ? [] : { line: 0, rule }
  })
}

/** A top-level key, and its value with the first continuation lines. */
const YAML_KEY = /^\ufeff?(\w+):(.*(?:\r?\n .*){0,9})/gm
const JSON_KEY = /"(\w+)":([^,\n]*)/g

const variableFilesOf = (
  directory: string,
  owners: readonly { readonly name: string }[],
): readonly string[] => {
  const names = new Set(owners.map(({ name }) => name))
  return (unlessUnreadable(() => readdirSync(directory)) ?? [])
    .filter((entry) => names.has(entry.replace(/\.(?:ya?ml|json)$/, '')))
    .map((entry) => join(directory, entry))
    .flatMap((path) => unlessUnreadable(() => readdirSync(path))?.map((file) => join(path, file)) ?? path)
}

/** These files are optional, and only lead to warnings. */
const unlessUnreadable = <T>(read: () => T): T | undefined => {
  try {
    return read()
  } catch {
    return undefined
  }
}
