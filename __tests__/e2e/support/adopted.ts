/** Support for tests of clusters that other tools have set up. */
import { randomUUID } from 'node:crypto'
import { connect } from 'node:http2'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { type Lab, mirrorDigests } from '../../../lab/lab.js'
import {
  FORM_NAMES,
  type FormName,
  FORMS,
  GUIDE_FORMS,
  type LaidOut,
  layOut,
} from '../../../lab/layouts/lay-out.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { field, grpcCall, type Login, tokenOf } from './grpc.js'
import { blankHosts, VERSION } from './lab.js'
import { shownLog } from './shape.js'

type Texts = Readonly<Record<string, string>>

/** The layouts that have a CA and identical hosts. The others have their own test files. */
export const UNIFORM = FORM_NAMES.filter((name) => name !== 'motley' && !(name in GUIDE_FORMS))

/** The uniform layouts that systemd runs, which a deploy may change. */
export const CHANGEABLE: readonly FormName[] = UNIFORM.filter((name) => FORMS[name].placesOn(1).service)

export interface Adopted extends LaidOut {
  /** Hosts, login, the CA if the layout has one, the lab's mirror and `soak: 0s`. */
  readonly inputs: Texts
  /** Runs an operation that must succeed. */
  succeed(operation: string, more?: Texts): Promise<RunResult>
  /** Runs an operation that must fail, and returns the result with its message. */
  refusal(operation: string, more?: Texts): Promise<RunResult & { readonly failure: string }>
  /** Does `work` while a client writes. No write may fail, and none may be lost. */
  underWrites<T>(work: () => Promise<T>): Promise<T>
  /** Checks that the other tool's files are unchanged. */
  expectFilesUnchanged(): Promise<void>
}

/** Returns the `hosts` input for a layout: what its members advertise, and where to log in. */
export const hostLines = (lab: Lab, form: FormName, hosts: readonly number[]): string =>
  hosts
    .map((number) => lab.hosts[number - 1]!)
    .map(({ name, address }) => (FORMS[form].advertisesNames ? `${name} ssh=${address}` : address))
    .join('\n')

/** Resets the hosts, and sets up a cluster with another tool's layout on them. */
export const adopt = async (
  lab: Lab,
  name: FormName,
  hosts: readonly number[] = FORMS[name].isSingle ? [1] : [1, 2, 3],
  version?: string,
): Promise<Adopted> => {
  await blankHosts(lab, hosts)
  const cluster = await layOut(lab, name, hosts, version)
  const files = await cluster.fingerprint()
  const login = Object.entries(await lab.inputs(hosts, VERSION)).filter(
    ([input]) => !/^(version|operation|archive-|ca-|certificate-)/.test(input),
  )
  const inputs = {
    ...Object.fromEntries(login),
    'archive-sha256': mirrorDigests(lab),
    ...(cluster.form.advertisesNames && { hosts: hostLines(lab, name, hosts) }),
    ...(cluster.form.tls === undefined && { 'ca-cert': cluster.ca.certificate, 'ca-key': cluster.ca.key }),
    soak: '0s',
  }
  const runTo = async (exitCode: number, operation: string, more: Texts = {}): Promise<RunResult> => {
    const result = await run({ ...inputs, operation, ...more })
    expect(result.exitCode, shownLog(result)).toBe(exitCode)
    return result
  }
  return {
    ...cluster,
    inputs,
    succeed: (operation, more) => runTo(0, operation, more),
    refusal: async (operation, more) => {
      const result = await runTo(1, operation, more)
      return { ...result, failure: result.outputs['failure'] ?? '' }
    },
    underWrites: (work) => underWrites(cluster, work),
    expectFilesUnchanged: async () => expect(await cluster.fingerprint()).toBe(files),
  }
}

/** What a writer needs of a cluster. */
interface Written extends Pick<LaidOut, 'clientUrls' | 'etcdctl'> {
  readonly ca: Pick<LaidOut['ca'], 'certificate'>
  readonly client: Pick<LaidOut['client'], 'certificate' | 'key'>
  readonly form: Pick<LaidOut['form'], 'tls'>
  readonly login?: Login
  /** The start of its keys. */
  readonly prefix?: string
}

/**
 * Returns a client that stays with one member until a write fails there, and then tries each of the others.
 * It speaks gRPC: the JSON gateway fails if the server's certificate is not also a client's.
 */
const failOverClient = ({ clientUrls, ca, client, form, login }: Written) => {
  const tls =
    form.tls === 'auto'
      ? { rejectUnauthorized: false }
      : { ca: ca.certificate, cert: client.certificate, key: client.key }
  let connections = 0
  const next = () => connect(clientUrls[connections++ % clientUrls.length]!, tls).on('error', () => {})
  let session = next()
  let token = ''
  /** Like etcd's own client, it logs in when a member asks for that. */
  const put = async (key: string): Promise<void> => {
    const send = () => grpcCall(session, 'KV/Put', field(1, key), token)
    await send().catch(async (error: Error) => {
      if (!login || !/user name is empty|invalid auth token/.test(error.message)) throw error
      token = await tokenOf(session, login)
      return send()
    })
  }
  const write = async (key: string, tries = clientUrls.length): Promise<boolean> => {
    if (
      await put(key).then(
        () => true,
        () => false,
      )
    )
      return true
    session.destroy()
    session = next()
    return tries > 1 && write(key, tries - 1)
  }
  return { write, close: () => session.destroy() }
}

export const underWrites = async <T>(cluster: Written, work: () => Promise<T>): Promise<T> => {
  const client = failOverClient(cluster)
  const prefix = `${cluster.prefix ?? ''}writes/${randomUUID()}/`
  const [keys, failed]: [string[], string[]] = [[], []]
  const ended = new AbortController()
  const writing = (async () => {
    for (; !ended.signal.aborted; await sleep(50)) {
      const key = `${prefix}${keys.length}`
      keys.push(key)
      if (!(await client.write(key))) failed.push(key)
    }
    client.close()
  })()
  const result = await work().finally(() => {
    ended.abort()
    return writing
  })
  expect(failed).toEqual([])
  const stored = await cluster.etcdctl('get', '--prefix', '--keys-only', prefix)
  expect(stored.split('\n').filter(Boolean)).toEqual(keys.sort())
  return result
}
