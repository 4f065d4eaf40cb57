/** The columns of the input table in spec.ts. */
import type { RetainedInput } from '../cluster/desired.js'
import type { Operation } from '../cluster/operations.js'
import type action from './action.json'

export type InputName = keyof typeof action.names

/** Masked in logs, and refused as a literal argument and in etcd-clusters.yml. */
type SecretType = 'private-key' | 'password'

export type InputType =
  | SecretType
  /** Public, but never quoted in a message, because users paste the key along with it. */
  | 'certificate'
  | 'known-hosts'
  /** Runs next to the secrets, so a pull request cannot set it in etcd-clusters.yml. */
  | 'command'
  /** A path on the runner. `~` is expanded, and in etcd-clusters.yml the path is relative to that file. */
  | 'local-path'
  | 'host-path'
  /** Public, although it looks like a key in hexadecimal. */
  | 'digest'
  | 'boolean'
  | 'number'
  | 'duration'
  | 'list'
  | 'mapping'
  | 'text'

export type Choices = readonly [string, ...string[]]

export interface InputSpec {
  /** The kind of value, or the values to choose from. */
  readonly type: InputType | Choices
  /** The operations that use the input. Their plans use it too. */
  readonly usedBy: readonly Operation[]
  /**
   * Whether etcd-clusters.yml may set it. Use `false` for an input that describes one run or consents to a
   * loss. Existing files may set some of those, which only get a warning that states the effect.
   */
  readonly inClusterFile: boolean | { readonly warning: string }
  /** The operations whose help lists it under "Common options"; `true` for all of `usedBy`. */
  readonly commonOptionOf?: true | readonly Operation[]
  /** If the input is omitted, an existing cluster keeps its setting and a new one gets this default. */
  readonly retained?: { readonly newClusterDefault?: string }
  /**
   * The input is a safeguard, so an empty value is refused. `risk` is what would happen without a value, and
   * `optOut` is the value that accepts this. The default in action.yml must be `OMITTED`.
   */
  readonly guard?: { readonly risk: string; readonly optOut: 'none' | 'auto' | '(omitted)' }
  /** A value can be right for only one cluster, so `--all` refuses it. */
  readonly isClusterSpecific?: true
  /** An operation outside `usedBy` warns that it ignores the input. */
  readonly warnIfUnused?: true
  /** The value may contain long random words, which must not be mistaken for a misplaced key. */
  readonly mayLookLikeKey?: true
  /** A `$` is part of the value, so CI templates must not expand it. Implied for commands. */
  readonly hasLiteralDollar?: true
}

type NoSecretInFile =
  | { readonly inClusterFile: false }
  | { readonly type: Exclude<InputSpec['type'], SecretType> }

/** The planner cannot import this layer and has its own `RetainedInput`. This type keeps both equal. */
type RetainedAsInPlanner<Name> = Name extends RetainedInput
  ? { readonly retained: object }
  : { readonly retained?: never }

export type InputTable = {
  readonly [Name in InputName]: InputSpec & NoSecretInFile & RetainedAsInPlanner<Name>
}
