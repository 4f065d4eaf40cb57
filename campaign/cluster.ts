/** The cluster of a chain: its workflow inputs, its clients, and its expected data. */
import { execFile } from 'node:child_process'
import { mkdtemp } from 'node:fs/promises'
import { join } from 'node:path'
import { createSecureContext, type SecureContext } from 'node:tls'
import { promisify } from 'node:util'
import { type Lab, mirrorDigests } from '../lab/lab.js'
import { labAuthority, type Pair } from '../lab/layouts/authority.js'
import type { StartOptions } from '../lab/runner.js'
import { type Clients, startClients } from './clients.js'
import { type Connection, connectionTo, type Endpoint } from './etcd.js'
import type { Inventory } from './foreign-files.js'
import { HOSTS, type Texts, type DesiredState } from './desired-state.js'

/** What all chains of a campaign share. */
export interface CampaignContext {
  readonly lab: Lab
  /** How the action is started. */
  readonly options: StartOptions
  /** True for an action up to 1.3.0, which rejects `none` in `etcd-args` and `systemd-settings`. */
  readonly rejectsNone: boolean
  /** The path of the binary that is built from linearizable/. */
  readonly linearizabilityChecker: string
  /** The checks of `IGNORABLE` whose failures are known and do not end a chain. */
  readonly ignored: readonly string[]
  readonly log: (line: string) => void
}

/** A snapshot on the runner. */
export interface Backup {
  readonly file: string
  readonly version: string
  /** The keys that were acknowledged before the backup started. */
  readonly keys: ReadonlySet<string>
}

const CLIENT_PORTS = ['2379', '2479']

export class Cluster {
  readonly context: CampaignContext
  /** The directory for its run logs and snapshots. */
  readonly dir: string
  readonly clients: Clients
  desired: DesiredState
  /** True once a refusal of this step has advised a `certificate-sans` that the workflow lacks. */
  hasAdvisedSans = false
  /** True until the first step on an adopted cluster has ended. */
  isNewlyAdopted = false
  /** The cluster ID in hexadecimal, as of the last check. */
  id = ''
  /** The newest successful backup. */
  backup: Backup | undefined
  /** The backup that this step may restore. */
  restoring: Backup | undefined
  /** The keys that every member must have, as of the last check. */
  required: ReadonlySet<string> = new Set()
  /** The number of acknowledged writes at the last check. */
  checkedWrites = 0
  /** The ID of each host's member, as of the last check. */
  memberIds: ReadonlyMap<number, bigint> = new Map()
  /** By host, the files that no run may lose. */
  readonly foreignFiles = new Map<number, Inventory>()
  /** The number of runs of the action. */
  runs = 0
  /** The names of the members that have had a second address. */
  private readonly names = new Map<number, string>()
  private readonly authorities: { readonly ca: Pair; readonly client: Pair }[] = []
  private contexts: readonly SecureContext[] = []

  constructor(context: CampaignContext, dir: string, desired: DesiredState) {
    ;[this.context, this.dir, this.desired] = [context, dir, desired]
    this.clients = startClients(
      () => [...this.desired.members, ...this.desired.leaving],
      (host) => this.candidateEndpoints(host),
    )
  }

  get lab(): Lab {
    return this.context.lab
  }

  get service(): string {
    return this.desired.inputs['service-name'] ?? 'etcd'
  }

  /** Returns the address of a host, and its second address if it has one. */
  private addressesOf(host: number): readonly string[] {
    const { address } = this.lab.hosts[host - 1]!
    return this.names.has(host) ? [address, `${address}0`] : [address]
  }

  /** Returns the address at which the workflow lists a host. */
  address(host: number, { moved } = this.desired): string {
    return this.addressesOf(host).at(moved?.includes(host) ? -1 : 0)!
  }

  /** Returns the line of a host in `hosts`, without `leave`. */
  hostLine(host: number, desired = this.desired): string {
    const name = this.names.get(host)
    const [address, { address6 }] = [this.address(host, desired), this.lab.hosts[host - 1]!]
    const { listen, peer } = desired.atIpv6 ?? {}
    return [
      address,
      ...(name ? [`name=${name} ssh=${this.addressesOf(host)[0]}`] : []),
      ...(listen === undefined ? [] : [`listen=${address}${listen ? `+${address6}` : ''}`]),
      ...(peer === undefined ? [] : [`peer=${peer ? address6 : address}`]),
    ].join(' ')
  }

  /** Returns the host of the peer URL that the workflow gives a host's member. */
  peerHost(host: number): string {
    return this.desired.atIpv6?.peer ? `[${this.lab.hosts[host - 1]!.address6}]` : this.address(host)
  }

  /**
   * Adds the second addresses that the workflow lists, and records the member names, which must not change.
   */
  async addAddresses(): Promise<void> {
    for (const host of this.desired.moved ?? []) {
      const [first] = this.addressesOf(host)
      if (!this.names.has(host))
        this.names.set(host, await this.memberNameOn(host).catch(() => `etcd-${first}`))
      await this.lab.on(host, `ip address replace ${this.address(host)}/24 dev eth0`)
    }
  }

  /** Returns the name of the member on a host. It needs no quorum. */
  memberNameOn(host: number): Promise<string> {
    return this.withMember(host, async (member) => {
      const list = await member.call('Cluster/MemberList')
      return list
        .messages(2)
        .find((row) => row.number(1) === list.message(1).number(2))!
        .text(2)
    })
  }

  /** Returns the keys that a cluster has acknowledged since the last check. */
  acknowledgedKeys(id = this.id): readonly string[] {
    const since = this.clients.written.slice(this.checkedWrites).filter(({ clusterId }) => clusterId === id)
    return since.map(({ key }) => key)
  }

  /** Returns the inputs of a deploy of the workflow. */
  async inputs(): Promise<Texts> {
    const { members, leaving, inputs } = this.desired
    const lines = [
      ...members.map((host) => this.hostLine(host)),
      ...leaving.map((host) => `${this.hostLine(host)} leave`),
    ]
    // A host may connect to the others from each of its addresses.
    const sourceAddresses = [...this.names.keys()].flatMap((host) => this.addressesOf(host))
    const sans = [inputs['certificate-sans'] ?? 'none', ...sourceAddresses].filter((name) => name !== 'none')
    return {
      ...(await this.lab.inputs(HOSTS, '')),
      hosts: lines.join('\n'),
      'archive-sha256': mirrorDigests(this.lab),
      ...inputs,
      ...(sourceAddresses.length > 0 && { 'certificate-sans': sans.join() }),
    }
  }

  /** Makes the clients trust a CA, and issues them a certificate from it. Returns the inputs for that CA. */
  async addAuthority(files: Pick<Lab['ca'], 'certFile' | 'keyFile'>): Promise<Texts> {
    const lab = { ...this.lab, ca: { ...this.lab.ca, ...files, pkcs1KeyFile: files.keyFile } }
    const ca = await labAuthority(lab, await mkdtemp(join(this.dir, 'ca-')))
    this.authorities.unshift({ ca, client: await ca.issue('client', '/CN=root', 'clientAuth') })
    const recent = this.authorities.slice(0, 3)
    const trusted = recent.map((one) => one.ca.certificate)
    this.contexts = recent.map(({ client }) =>
      createSecureContext({ ca: trusted, cert: client.certificate, key: client.key }),
    )
    return { 'ca-cert': ca.certificate, 'ca-key': ca.key }
  }

  /** Makes another CA with openssl, and adds it. */
  async newAuthority(): Promise<Texts> {
    const stem = join(this.dir, `ca-${this.authorities.length}`)
    const [certFile, keyFile] = [`${stem}.crt`, `${stem}.key`]
    const request =
      `req -x509 -config /dev/null -newkey rsa:2048 -nodes -days 3650 -subj /CN=ca-${this.authorities.length} ` +
      '-addext basicConstraints=critical,CA:TRUE -addext keyUsage=critical,keyCertSign,cRLSign'
    await promisify(execFile)('openssl', [...request.split(' '), '-out', certFile, '-keyout', keyFile])
    return this.addAuthority({ certFile, keyFile })
  }

  get clientPort(): string {
    return this.desired.inputs['client-port'] ?? CLIENT_PORTS[0]!
  }

  /** Returns the TLS endpoint that the workflow gives a host's member. */
  endpointOf(host: number): Endpoint {
    return { url: `https://${this.address(host)}:${this.clientPort}`, secureContext: this.contexts[0]! }
  }

  /** Returns the clients' certificate from the newest CA, as inputs. */
  clientCertificateInputs(): Texts {
    const { client } = this.authorities[0]!
    return { 'client-cert': client.certificate, 'client-key': client.key }
  }

  /** Returns every endpoint that a host's member may have during a change. */
  candidateEndpoints(host: number): readonly Endpoint[] {
    const urls = this.addressesOf(host).flatMap((address) =>
      CLIENT_PORTS.map((port) => `https://${address}:${port}`),
    )
    const withTls = urls.flatMap((url) => this.contexts.map((secureContext) => ({ url, secureContext })))
    return [...withTls, ...this.plainEndpoints(host)]
  }

  /** Returns the plain HTTP endpoint of a host's member, if the cluster was created without TLS. */
  plainEndpoints(host: number): readonly Endpoint[] {
    // Until there is a CA, the hosts may still run the previous chain's cluster.
    const hasPlainEndpoint = this.desired.beganPlain && this.contexts.length > 0
    return hasPlainEndpoint ? [{ url: `http://${this.address(host)}:${CLIENT_PORTS[0]}` }] : []
  }

  /** Runs `work` with a new connection to the member on a host. */
  async withMember<T>(host: number, work: (member: Connection) => Promise<T>): Promise<T> {
    const member = connectionTo(() => this.candidateEndpoints(host))
    return work(member).finally(() => member.close())
  }

  /** Checks whether the members on all of these hosts serve, with a quorum. */
  serves(hosts = this.desired.members): Promise<boolean> {
    const reads = hosts.map((host) =>
      this.withMember(host, (member) => member.call('KV/Range', { 1: 'any' })),
    )
    return Promise.all(reads).then(Boolean, () => false)
  }
}
