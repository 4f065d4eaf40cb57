/** Writes and reads the text of this action's drop-in. drop-in.ts decides what is in it. */
import type { EtcdFlag } from '../../cluster/desired.js'
import { flagsToOverride } from '../flags/repeated.js'
import { variableForFlag } from '../settings/environment.js'
import { mergeRepeated } from '../settings/settings.js'
import { TLS_STEPS, type TlsRequest } from '../settings/tls.js'
import {
  execStartFlags,
  type ForeignSettings,
  type StartConfig,
  unquoteUnitWord,
} from '../unit/foreign-start.js'
import { quoteArgument, quoteBinaryPath, quoteWord } from '../unit/parse-unit.js'

/** The requests that a drop-in records. One that is left out stays as the drop-in has it. */
export interface DropInOverrides {
  readonly program?: string | undefined
  /** `etcd-args`. A list that is not empty replaces the recorded one. */
  readonly args?: readonly EtcdFlag[] | undefined
  /** The value of `--listen-metrics-urls`. */
  readonly metricsUrls?: string | undefined
  readonly localHttpListener?: boolean | undefined
  /** The flags that make a single member that listens on loopback reachable for new peers. */
  readonly peerFlags?: readonly EtcdFlag[] | undefined
  /** The step of the migration to TLS. It is merged with the recorded one. */
  readonly tls?: TlsRequest | undefined
}

export interface RecordedOverrides extends DropInOverrides {
  /** Dropped settings that were in effect before an upgrade. Other dropped settings stay ignored. */
  readonly translatedFlags: readonly string[]
}

export const DROP_IN_HEAD =
  '# Written by etcd-deploy, which replaces changes made here: change its inputs instead.'

/**
 * Reads what earlier runs have recorded in the comments of this action's drop-in: the requested binary and
 * inputs, and the removed flags that were translated for a newer release.
 */
export const readDropIn = (text: string): RecordedOverrides => {
  const values = (key: string): readonly string[] =>
    text
      .split('\n')
      .filter((line) => line.startsWith(`# ${key}: `))
      .map((line) => unquoteUnitWord(line.slice(`# ${key}: `.length)).replaceAll('%%', '%'))
  const flags = (key: string): readonly EtcdFlag[] =>
    values(key).flatMap((arg) => {
      const [, name, value = ''] = /^--([a-z\d-]+)=([^]*)$/.exec(arg) ?? []
      return name === undefined ? [] : [{ name, value }]
    })
  const [listener] = values('local-http-listener')
  const step = TLS_STEPS.find((one) => values('tls').includes(one))
  return {
    program: values('program')[0],
    args: flags('etcd-args'),
    peerFlags: flags('peers'),
    tls: step && { step, flags: flags('tls') },
    metricsUrls: values('metrics-urls')[0],
    localHttpListener: listener === undefined ? undefined : listener === 'true',
    translatedFlags: values('translated'),
  }
}

export const flagAsArgument = ({ name, value }: EtcdFlag): string => `--${name}=${value}`

/** `readDropIn` reads these comment lines back. */
const requestComments = ({
  program,
  args = [],
  peerFlags = [],
  tls,
  metricsUrls,
  localHttpListener,
  translatedFlags,
}: RecordedOverrides) =>
  Object.entries({
    program: [program],
    'etcd-args': args.map(flagAsArgument),
    peers: peerFlags.map(flagAsArgument),
    tls: tls ? [tls.step, ...tls.flags.map(flagAsArgument)] : [],
    'metrics-urls': [metricsUrls],
    'local-http-listener': [localHttpListener?.toString()],
    translated: translatedFlags,
  }).flatMap(([key, values]) =>
    values.flatMap((value) => (value === undefined ? [] : [`# ${key}: ${quoteWord(value)}`])),
  )

/**
 * Returns the drop-in's text: the requests as comments, UnsetEnvironment= for each edited flag, and the other
 * tool's ExecStart= with any requested binary, plus `set`, without `removed`. An argument with a variable or
 * specifier is not replaced, only overridden.
 */
export const renderDropIn = (
  start: StartConfig,
  { line }: ForeignSettings,
  requests: RecordedOverrides,
  { set, removed }: { readonly set: readonly EtcdFlag[]; readonly removed: readonly string[] },
): string => {
  const names = set.map(({ name }) => name)
  const kept = line.args.filter(
    ({ name, value }) => !removed.includes(name) && (value === undefined || !names.includes(name)),
  )
  const before = mergeRepeated(execStartFlags(start, { ...line, args: kept }))
  const appended = set.flatMap((flag) =>
    flagsToOverride(before.find(({ name }) => name === flag.name)?.value, flag),
  )
  const args = [
    line.beforeProgram + (requests.program === undefined ? line.program : quoteBinaryPath(requests.program)),
    ...kept.map(({ rawText }) => rawText),
    ...appended.map((flag) => quoteArgument(flagAsArgument(flag))),
  ]
  return [
    DROP_IN_HEAD,
    ...requestComments(requests),
    '[Service]',
    ...[...new Set([...names, ...removed])].map((name) => `UnsetEnvironment=${variableForFlag(name)}`),
    'ExecStart=',
    `ExecStart=${args.join(' \\\n  ')}`,
    '',
  ].join('\n')
}
