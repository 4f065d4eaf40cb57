/** Finds the settings that were edited since an adopted member (one that another tool installed) started. */
import type { HostObserved } from '../../cluster/observed-host.js'
import {
  flagForVariable,
  nextStartVariables,
  processVariables,
  type Variable,
} from '../../etcd/settings/environment.js'
import { parseFlags, isPositional } from '../../etcd/settings/settings.js'
import { parseStartLine } from '../../etcd/unit/foreign-start.js'
import { type HostFinding, when } from '../findings.js'
import { type AdoptedMember, startConfigOf } from '../state/adopted.js'
import { ONLY_AT_BOOTSTRAP } from './unit.js'

/** A setting whose value in the files differs from that in the process. */
export interface Edit {
  readonly kind: 'flag' | 'variable' | 'config file'
  /** The flag without dashes; empty for a config file, of which only the time of the change is known. */
  readonly name: string
  /** Empty if it is not set. Either may be secret. */
  readonly from: string
  readonly to: string
  /** The description of the edit in messages. */
  readonly description: string
}

/** Returns the edits of etcd's variables. Those that matter only at the bootstrap are left out. */
export const editedVariables = ({ environment }: HostObserved): readonly Edit[] => {
  const current = environment && processVariables(environment)
  if (environment === undefined || current === undefined) return []
  const next = nextStartVariables(environment)
  const findVariable = (all: readonly Variable[], name: string) =>
    all.find((variable) => variable.name === name)
  return [...new Set([...current, ...next].map(({ name }) => name))].flatMap((name) => {
    const flag = flagForVariable(name)
    const { value = '', source = 'removed' } = findVariable(next, name) ?? {}
    // systemd expands specifiers such as %H.
    const from = findVariable(current, name)?.value ?? ''
    const isSame = value.includes('%') || value === from
    return isSame || flag === undefined || ONLY_AT_BOOTSTRAP.includes(`--${flag}`)
      ? []
      : { kind: 'variable' as const, name: flag, from, to: value, description: `${name} (${source})` }
  })
}

/** Returns the edits of flags in ExecStart=. Those that matter only at the bootstrap are left out. */
const editedFlags = (host: AdoptedMember): readonly Edit[] => {
  const { path, program, args } = parseStartLine(startConfigOf(host).units)
  if (host.process === undefined || program === '') return []
  const current = parseFlags(host.process.argv)
  const next = new Map<string, string | undefined>(
    args.flatMap(({ name, value }) => (name === '' ? [] : [[`--${name}`, value] as const])),
  )
  // An argument such as $DAEMON_ARGS may expand to any flag.
  const isComplete = args.every(({ name }) => name !== '')
  return [
    ...[...next].flatMap(([flag, value]) =>
      current.get(flag)?.some((one) => one === (value ?? one)) ? [] : flag,
    ),
    ...[...current.keys()].filter((flag) => isComplete && !isPositional(flag) && !next.has(flag)),
  ]
    .filter((flag) => !ONLY_AT_BOOTSTRAP.includes(flag))
    .map((flag) => ({
      kind: 'flag',
      name: flag.slice(2),
      from: current.get(flag)?.at(-1) ?? '',
      to: next.get(flag) ?? '',
      description: `${flag} (${next.has(flag) ? path : 'removed, or lost with a drop-in'})`,
    }))
}

export const pendingEditsOfAdopted = (host: AdoptedMember): readonly Edit[] => {
  const { configChangedSince, config, override } = host.adopted
  const description = (override.config ?? config)?.path ?? 'its config file'
  return [
    ...editedFlags(host),
    ...editedVariables(host),
    ...when(configChangedSince, { kind: 'config file', name: '', from: '', to: '', description }),
  ]
}

/** Checks whether the only pending edits are flags that went with our drop-in, all of them `planned`. */
export const restoresLostDropIn = (host: AdoptedMember, planned: readonly string[]): boolean => {
  if (host.adopted.override.unitText !== undefined) return false
  const edits = pendingEditsOfAdopted(host)
  return (
    edits.some(({ kind, to }) => kind === 'flag' && to === '') &&
    edits.every(({ name }) => planned.includes(name))
  )
}

/**
 * Reports settings of an adopted member that were edited since it started, and missing environment files. Any
 * restart would be affected by them, and rolling back our own change would not help. Reports nothing while a
 * change of ours is unconfirmed.
 *
 * If the restart operation cannot apply the edits, as after the loss of our drop-in, only a deploy can bring
 * the member back to its settings. `overridden` then has the flags that the deploy decides.
 */
export const pendingEditFindings = (
  host: AdoptedMember,
  overridden?: readonly string[],
): readonly HostFinding[] => {
  // The files of an unconfirmed change are ours, and are rolled back or confirmed first.
  if (host.unconfirmed) return []
  const edited = pendingEditsOfAdopted(host).flatMap(({ name, description }) =>
    overridden?.includes(name) ? [] : description,
  )
  const missing = (host.environment?.given ?? []).filter(({ kind }) => kind === 'missing')

  return [
    ...when(edited.length > 0, {
      kind: 'edited-since-start',
      problem: `its settings were edited after it started, and a restart would apply them: ${edited.join(', ')}`,
      next: overridden
        ? 'undo those edits, or give these settings their values in etcd-args, or in the inputs that once set them'
        : 'undo those edits, or check them and first run the restart operation, which applies them one member at a time',
    }),
    ...missing.map(({ file, by: unit }) => ({
      kind: 'environment-file-missing' as const,
      problem: `there is no ${file}, which ${unit} needs to start it`,
      next: 'restore that file',
    })),
  ]
}
