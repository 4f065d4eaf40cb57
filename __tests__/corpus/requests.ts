/** The inputs with which each recorded state is planned: no change, each change, and each pair of changes. */
import type { AdvisedRun } from '../../src/failure.js'
import type { Recording } from './recording.js'

export type Texts = Readonly<Record<string, string>>

/** A plan signs nothing, but needs to know the signing CA. A command keeps private keys out of the corpus. */
const caInputs = (caPem: string): Texts => ({ 'ca-cert': caPem, 'ca-sign-command': 'false' })

/** The inputs that describe the cluster as it was set up. */
export const unchangedInputs = ({ addresses, hasTls, caPem }: Recording): Texts => ({
  operation: 'plan',
  hosts: addresses.slice(0, 3).join('\n'),
  'ssh-host-key-checking': 'accept-new',
  'allow-even-members': 'true',
  ...(hasTls && caInputs(caPem)),
})

/** Returns the inputs that a change sets, given those that are set so far. */
type Change = (inputs: Texts, recording: Recording) => Texts

const withCa =
  (more: Texts): Change =>
  (inputs, { caPem }) => ({ ...caInputs(inputs['ca-cert'] ?? caPem), ...more })

const CHANGES: Readonly<Record<string, Change>> = {
  flag: () => ({ 'etcd-args': '--max-txn-ops=256' }),
  release: () => ({ version: '3.5.30' }),
  ca: (_, { otherCaPem }) => caInputs(otherCaPem),
  remove: ({ hosts }) => ({ hosts: `${hosts} leave` }),
  add: ({ hosts }, { addresses }) => ({ hosts: `${hosts}\n${addresses[3]}` }),
  port: () => ({ 'peer-port': '2390' }),
  move: () => ({ 'data-dir': '/srv/etcd-moved', 'move-data': 'true' }),
  layout: withCa({ layout: 'own' }),
  tls: withCa({ tls: 'only' }),
  users: () => ({ users: 'app: { readwrite: [/app/] }', authentication: 'true' }),
}

/** Returns the inputs of each request, by the names of its changes. */
export const requestsFor = (recording: Recording): ReadonlyMap<string, Texts> => {
  const names = Object.keys(CHANGES)
  const pairs = names.flatMap((first, index) => names.slice(index + 1).map((second) => [first, second]))
  const apply = (inputs: Texts, name: string): Texts => ({ ...inputs, ...CHANGES[name]!(inputs, recording) })
  return new Map(
    [[], ...names.map((name) => [name]), ...pairs].map((changes) => [
      changes.join('+') || 'none',
      changes.reduce(apply, unchangedInputs(recording)),
    ]),
  )
}

/** Returns the inputs of the run that a refusal advises. */
export const advisedInputs = (
  refused: Texts,
  { set, asBefore = [], onlyHosts }: AdvisedRun,
  recording: Recording,
): Texts => {
  const before = unchangedInputs(recording)
  const restored = asBefore.flatMap((name) => (name === 'ca-key' ? 'ca-sign-command' : name))
  return {
    ...refused,
    ...Object.fromEntries(restored.map((name) => [name, before[name] ?? ''])),
    ...(onlyHosts && { hosts: onlyHosts.join('\n') }),
    ...set,
  }
}
