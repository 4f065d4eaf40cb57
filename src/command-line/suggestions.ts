/** Advice for mistyped arguments, and for arguments that users know from other tools. */
import { choicesOf, closestWord, isInputName } from '../inputs/table.js'

const byAlias = (rows: readonly (readonly [readonly string[], string])[]): ReadonlyMap<string, string> =>
  new Map(rows.flatMap(([aliases, text]) => aliases.map((alias) => [alias, text] as const)))

/** Other tools' names for etcd-deploy's subcommands. */
export const COMMAND_ALIASES = byAlias([
  [['apply', 'create', 'install', 'update', 'upgrade'], 'deploy'],
  [['diff'], 'plan'],
  [['check'], 'health'],
  [['list', 'ls'], 'clusters'],
])

/** Lines of advice for the subcommands of other tools that have no direct equivalent. */
export const COMMAND_ADVICE = byAlias([
  [['validate', 'lint'], 'To validate etcd-clusters.yml, run: etcd-deploy clusters'],
  [
    ['rollback', 'revert', 'undo', 'downgrade'],
    'To roll back, set version and other inputs to their previous values, then run deploy. ' +
      'A lower minor version also needs --allow-downgrade. To recover data, use restore.',
  ],
])

const OPTION_ALIASES = byAlias([
  [['-y', '--auto-approve', '--assume-yes', '--non-interactive'], 'yes'],
  [['-o', '--output', '--format'], 'json'],
  [['-c', '-f', '--file', '--config-file'], 'config'],
  [['-a', '-A'], 'all'],
  [['-u'], 'ssh-user'],
  [['--inventory'], 'hosts @FILE'],
  [['--private-key'], 'ssh-private-key @FILE'],
  [['--detailed-exitcode'], 'exit-code'],
])

const OPTION_ADVICE = byAlias([
  [['-v', '-vv', '-vvv', '--verbose', '--debug'], 'for debug output, set ETCD_DEPLOY_DEBUG=true'],
  [['--no-color'], 'to disable colors, set NO_COLOR=1'],
  [['--dry-run', '--check'], 'for a dry run, use plan, plan-backup and so on'],
  [['-i'], 'use --hosts @FILE for an inventory, or --ssh-private-key @FILE for a key'],
])

/** Returns the error for an option of another tool, as a clause that follows the option. */
export const foreignOptionError = (option: string): string | undefined => {
  // Terraform writes long options with one dash.
  const find = (table: ReadonlyMap<string, string>): string | undefined =>
    table.get(option) ?? table.get(`-${option}`)
  const [alias, advice] = [find(OPTION_ALIASES), find(OPTION_ADVICE)]
  if (alias !== undefined) return `is not an option: did you mean --${alias}?`
  return advice && `is not an option; ${advice}`
}

/**
 * Returns the error for a `--name` that looks like a mistyped CLI flag or `--no-` form. Mistyped inputs and
 * other unknown options are reported with the input errors instead.
 */
export const mistypedOptionError = (name: string, known: readonly string[]): string | undefined => {
  const isNegated = name.startsWith('no-')
  // The closest name to `--no-snapshot` is `--snapshot`, which would suggest the opposite.
  const meant = closestWord(isNegated ? name.slice('no-'.length) : name, known)
  if (meant === undefined) return undefined
  if (!isNegated) return isInputName(meant) ? undefined : `is not an option: did you mean --${meant}?`
  if (known.includes(`no-${meant}`)) return `is not an option: did you mean --no-${meant}?`
  const choices = isInputName(meant) ? choicesOf(meant) : undefined
  return `is not an option; --${meant} ${choices ? `takes one of ${choices.join(', ')}` : 'has no --no- form'}`
}
