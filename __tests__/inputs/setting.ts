import { readFileSync } from 'node:fs'
import { readAction, readActionAsRunner } from '../../script/generators/action-tables.js'
import type { Desired } from '../../src/cluster/desired.js'
import { assumedState } from '../../src/cluster/request.js'
import { Failure } from '../../src/failure.js'
import { type Inputs, readInputs, type RunnerEnvironment } from '../../src/inputs/read.js'
import { collectInputTexts, inputReaderFor } from '../../src/inputs/source.js'
import { now } from '../pki/now.js'
import { makeCa } from '../pki/openssl.js'
import { openSshKey, parsed } from '../ssh/keys.js'

export type Texts = Readonly<Record<string, string>>

export const ACTION_YML = readFileSync(new URL('../../action.yml', import.meta.url), 'utf8')

export { now }

/** The inputs of a workflow that sets nothing. */
export const defaults: Texts = Object.fromEntries(
  Object.entries(readAction(ACTION_YML).inputs).map(([name, input]) => [name, input.default ?? '']),
)

/** Returns the inputs that differ from `defaults`, which are those that a user would write. */
export const setIn = (texts: Texts): Texts =>
  Object.fromEntries(Object.entries(texts).filter(([name, text]) => text !== defaults[name]))

const { inputs: declared } = readActionAsRunner(ACTION_YML)

/** Returns the variables that a runner sets for a step's `with:`. Only an absent key gets its default. */
export const asActionInputs = (given: Texts): Texts =>
  Object.fromEntries(
    Object.entries(declared).map(([name, input]) => [
      `INPUT_${name.toUpperCase()}`,
      given[name] ?? input.default ?? '',
    ]),
  )

export const ca = makeCa()
export const otherCa = makeCa({ subject: '/CN=other' })
export const client = makeCa({
  subject: '/CN=client',
  issuer: ca,
  extensions: ['basicConstraints=CA:FALSE', 'extendedKeyUsage=clientAuth'],
})
export const sshKey = openSshKey('ed25519')

const hostKey = parsed(sshKey).getPublicSSH().toString('base64')
export const knownHost = (name: string): string => `${name} ssh-ed25519 ${hostKey}`

/** A known_hosts line that matches every host. */
export const anyHost = knownHost('*')

/** The minimal inputs of a deploy, including the defaults. */
export const deploy: Texts = {
  ...defaults,
  hosts: '192.168.1.1\n192.168.1.2\n192.168.1.3',
  'ssh-private-key': sshKey,
  'ssh-known-hosts': anyHost,
  'ca-cert': ca.certPem,
  'ca-key': ca.keyPem,
}

/** The minimal inputs of a health check without SSH. */
export const healthByEndpoints: Texts = {
  ...defaults,
  operation: 'health',
  endpoints: 'https://192.168.1.1:2379',
  'ca-cert': ca.certPem,
  'client-cert': client.certPem,
  'client-key': client.keyPem,
}

/** Returns the inputs, and as `desired` the state that a run with them starts from. */
export const readWith = (
  texts: Texts,
  env: RunnerEnvironment = {},
  at: Date = now,
): Inputs & { readonly desired: Desired } => {
  const inputs = readInputs(inputReaderFor(texts), env, at)
  return { ...inputs, desired: assumedState(inputs.request) }
}

/** Returns the reported problems without their leading dash, or an empty list if the inputs are valid. */
export const problemsIn = (texts: Texts, env: RunnerEnvironment = {}, at: Date = now): readonly string[] => {
  try {
    readWith(texts, env, at)
    return []
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    const [, ...lines] = error.message.replace(/\.$/, '').split('\n')
    return lines.map((line) => line.replace(/^- /, ''))
  }
}

/** Returns the problems of a workflow's step with these inputs, as the runner passes them. */
export const problemsOfStep = (texts: Texts): readonly string[] => {
  const env = asActionInputs(texts)
  const commandLine = { flags: new Map(), errors: [] }
  const source = collectInputTexts({ env, commandLine, plugin: false, readFile: () => '' })
  try {
    readInputs(source.read, {}, now, source)
    return []
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    return error.facts.whatInParts?.items ?? []
  }
}
