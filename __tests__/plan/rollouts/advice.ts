/** Reads the runs that a run's messages advise, as a user would. It imports nothing from src/. */
import type { Goal } from './checker.js'
import { describeInputs, numberOf, type RunInputs } from './inputs.js'
import type { Message, RunRecord } from './record.js'
import type { Change } from './rollouts.js'

export interface Advice {
  /** The message that gives it. */
  readonly text: string
  readonly inputs: RunInputs
  /** True if the refused run is repeated after it. */
  readonly isFirst: boolean
  /** The result that it promises, if any. */
  readonly goal: Goal | undefined
  /** A host that must be made blank before the run. */
  readonly reinstall?: number
}

interface Phrase {
  readonly pattern: RegExp
  readonly goal?: Goal
  readonly isFirst?: true
  /** Returns the inputs that the phrase names. */
  readonly set: (change: Change, match: RegExpExecArray, inputs: RunInputs) => RunInputs
}

const goBack = (change: Change, [clause]: RegExpExecArray): RunInputs =>
  change.setting
    ? { 'etcd-args': change.previous ?? '' }
    : { version: /3\.\d+\.\d+/.exec(clause)?.[0] ?? change.old }

/** Advice that a message gives only in words. The rest of the clause may name further inputs. */
const PHRASES: readonly Phrase[] = [
  { pattern: /roll back by [^,;]*(?:, and [^,;]*)?/, goal: 'back', set: goBack },
  { pattern: /(?:to undo it,|To go back:) [^;]*/, goal: 'back', set: goBack },
  { pattern: /to return all members to [^;]*/, goal: 'back', set: () => ({}) },
  { pattern: /to complete the upgrade, [^;]*/, goal: 'forward', set: (change) => ({ version: change.new }) },
  {
    pattern: /set version to the release that every member should run[^;]*/,
    set: (change) => ({ version: change.new }),
  },
  {
    pattern: /deploy with force-new-cluster: (\S+) and confirm: (\w+)/,
    set: (_, [, member = '', confirm = '']) => ({ 'force-new-cluster': member, confirm }),
  },
  {
    pattern: /first deploy (3\.\d+\.\d+) with (--\S+) in etcd-args/,
    isFirst: true,
    set: (_, [, version = '', flag = '']) => ({ version, 'etcd-args': flag }),
  },
  { pattern: /first run the restart operation/, isFirst: true, set: () => ({ operation: 'restart' }) },
  {
    pattern: /run deploy with the version that you want/,
    isFirst: true,
    set: (change) => ({ operation: 'deploy', version: change.new, 'stop-after': '' }),
  },
  { pattern: /\(set version to (3\.\d+\.\d+)/, set: (_, [, version = '']) => ({ version }) },
  {
    pattern: /^(\S+): .*restore without this host/,
    set: (_, [, member = ''], { hosts = '' }) => ({
      hosts: hosts
        .split(',')
        .filter((host) => Number(host) !== numberOf(member))
        .join(),
    }),
  },
]

const inputsNamedIn = (clause: string): RunInputs => ({
  ...(/(?:without|remov(?:e|ing)) stop-after/.test(clause) && { 'stop-after': '' }),
  ...(clause.includes('allow-downtime') && { 'allow-downtime': 'true' }),
})

const adviceInText = (change: Change, { inputs, before }: RunRecord, { text }: Message): readonly Advice[] =>
  PHRASES.flatMap(({ pattern, goal, isFirst = false, set }) => {
    const match = pattern.exec(text)
    if (!match) return []
    const members = match[0].includes('present members') && { hosts: before.members.join(), prune: '' }
    const advised = { ...inputs, ...set(change, match, inputs), ...inputsNamedIn(match[0]), ...members }
    return { text, goal, isFirst, inputs: advised }
  })

const adviceAsData = (change: Change, { inputs, before }: RunRecord, message: Message): readonly Advice[] => {
  const { text, advice } = message
  if (advice === undefined) return []
  const { set, asBefore = [], onlyHosts, isFirst = false } = advice
  const earlier: RunInputs = {
    hosts: before.members.join(),
    version: change.old,
    'etcd-args': change.previous ?? '',
    'client-port': '2379',
    'peer-port': '2380',
    hardening: '',
    'systemd-settings': '',
    'local-http-listener': '',
    'metrics-urls': '',
  }
  if (asBefore.some((input) => !(input in earlier))) throw new Error(`the model cannot follow: ${text}`)
  const advised = {
    ...inputs,
    ...set,
    ...Object.fromEntries(asBefore.map((input) => [input, earlier[input]!])),
    ...(onlyHosts && { hosts: onlyHosts.map(numberOf).join() }),
  }
  return [{ text, goal: undefined, isFirst, inputs: advised }]
}

const adviceToUninstall = ({ inputs }: RunRecord, { text }: Message): readonly Advice[] => {
  const [, member] = /^(\S+): .* uninstall etcd there/.exec(text) ?? []
  return member ? [{ text, goal: undefined, isFirst: false, inputs, reinstall: numberOf(member) }] : []
}

/** If the words and the data of a message advise the same run, the words add what it promises. */
export const adviceOf = (change: Change, run: RunRecord): readonly Advice[] => {
  const all = run.messages.flatMap((message) => [
    ...adviceAsData(change, run, message),
    ...adviceInText(change, run, message),
    ...adviceToUninstall(run, message),
  ])
  const keyOf = ({ inputs, isFirst, reinstall }: Advice): string =>
    [describeInputs(inputs), isFirst, reinstall].join()
  return [...new Map(all.map((advice) => [keyOf(advice), advice])).values()]
}
