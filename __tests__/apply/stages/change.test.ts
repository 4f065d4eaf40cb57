import { once } from 'node:events'
import { createServer, type Server } from 'node:https'
import type { AddressInfo } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { TLSSocket } from 'node:tls'
import { afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { CertificatePair } from '../../../src/apply/context.js'
import {
  peerCaLookup,
  correctHosts,
  newCertificateCheck,
  pruneOldReleases,
  stageFilesForRestarts,
} from '../../../src/apply/stages/change.js'
import { desiredOf } from '../../etcd/desired.fixture.js'
import { localSession } from '../../host/local-session.js'
import { siteOf } from '../../host/site.js'
import { changed } from '../../plan/change/fixtures.js'
import * as w from '../../plan/fixtures.js'
import { members, names } from '../../plan/fixtures.js'
import { testCertificates, type TestCertificates } from '../../ssh/certificates.js'
import { hostsThat } from '../context.fixture.js'

type Identity = TestCertificates['server']

let certificates: TestCertificates
const servers: Server[] = []
beforeAll(() => {
  certificates = testCertificates()
})
afterEach(() => servers.splice(0).forEach((server) => server.close()))

/** A peer port that accepts only clients with this common name (`--peer-cert-allowed-cn`). */
const peerPort = async (
  address: string,
  port: number,
  served: Identity,
  allowed: string,
): Promise<number> => {
  const options = { ...served, ca: certificates.ca, requestCert: true, rejectUnauthorized: true }
  const server = createServer(options, (request, response) => {
    const { subject } = (request.socket as TLSSocket).getPeerCertificate()
    if (subject?.CN === allowed) response.end('{}')
    else request.socket.destroy()
  })
  servers.push(server)
  server.listen(port, address)
  await once(server, 'listening')
  return (server.address() as AddressInfo).port
}
const pairOf = ({ cert, key }: Identity): CertificatePair => ({
  certificatePem: cert,
  privateKeyPem: () => key,
})

/** Verifies the certificate that `first` serves against its peer `second`, which may have a new one too. */
const verify = async ({
  allowed = 'server',
  caOfSecond = certificates.ca,
  first = certificates.server,
  second,
  allowedBySecond = allowed,
}: {
  allowed?: string
  caOfSecond?: string
  first?: Identity
  second?: Identity
  allowedBySecond?: string
} = {}): Promise<void> => {
  const port = await peerPort('127.0.0.1', 0, certificates.server, allowed)
  await peerPort('127.0.0.2', port, certificates.server, allowedBySecond)
  const { members } = desiredOf()
  const names = ['first', 'second'] as const
  const pairs = { first, second }
  const proof = newCertificateCheck({
    desired: {
      members: names.map((name, index) => ({
        ...members[0]!,
        name,
        address: `127.0.0.${index + 1}`,
        peerUrl: `https://127.0.0.${index + 1}:${port}`,
      })),
    },
    sites: names.map((member) => siteOf({ ...localSession(), member })),
    pairsOf: (name) => {
      const pair = pairs[name as keyof typeof pairs]
      return pair && Promise.resolve({ server: pairOf(pair), peer: pairOf(pair) })
    },
    caOf: (name) => (name === 'second' ? caOfSecond : certificates.ca),
    say: () => undefined,
  })
  await proof('first', { peers: ['second'], serves: false })
}

describe('the verification of a new certificate', () => {
  it('passes with peer certificates alone if the peers allow only one common name', async () => {
    await expect(verify()).resolves.toBeUndefined()
  })

  it('fails if a peer that keeps its certificate does not trust the new one', async () => {
    await expect(verify({ caOfSecond: certificates.otherCa })).rejects.toThrow(
      /a new connection for second, which must trust it, failed: .*certificate/,
    )
  })

  it('fails if the peers do not allow its common name', async () => {
    await expect(verify({ allowed: 'etcd' })).rejects.toThrow(/a new connection for first itself failed/)
  })

  it('fails if the member still serves another certificate', async () => {
    await expect(verify({ first: certificates.client })).rejects.toThrow(/serves the certificate with serial/)
  })

  it('fails if only a peer rejects it as a client', async () => {
    await expect(verify({ allowedBySecond: 'etcd' })).rejects.toThrow(/it as a peer of second failed/)
  })

  it('fails if the new certificate of a peer is rejected', async () => {
    await expect(verify({ second: certificates.client })).rejects.toThrow(
      /a new connection for second as its peer failed/,
    )
  })
})

const found = (name: string) => `CA found on ${name}`

it('the CA in effect is the requested one for updated members, and the observed one for the others', () => {
  const [first, second, third] = w.names as [string, string, string]
  const hosts = changed({}).hosts.map((host) => ({
    ...host,
    ...w.files({ ca: w.publicFile(found(host.member)) })(host),
  }))
  const caOf = peerCaLookup({ desired: w.desired, observed: { hosts } }, [third, first])
  const asked = w.desired.certificates.caPem
  expect([first, second, third].map(caOf)).toEqual([asked, found(second), asked])
})

const member = names[1]!
const reason = 'the unit is not enabled'

it('a host fix that needs no restart writes an audit entry to the journal afterwards', async () => {
  const { ran, context } = hostsThat()
  await correctHosts([{ member, reason }], context)
  expect(ran.at(-1)).toBe(`${member}: audit: correct host: ${reason}`)
  expect(ran.length).toBeGreaterThan(1)
})

it.each([
  ['a host correction writes the unit if the plan asks for that', true],
  ['a host correction does not write a unit that a later restart will install', false],
])('%s', async (_, unit) => {
  const { ran, context } = hostsThat()
  await correctHosts([{ member, reason, unit }], context)
  expect(ran.some((line) => line.includes('have systemd read it'))).toBe(unit)
})

const [FIRST, SECOND, THIRD] = members.map(({ name }) => name) as [string, string, string]
const items = members.map(({ name }) => ({ member: name, reason: '', keep: ['3.5.30'] }))

it('pruning releases runs on all hosts in parallel, and logs the deletions in host order', async () => {
  const { said, context } = hostsThat()
  let asked = 0
  const cleanupSites = context.cleanupSites.map((site) => ({
    ...site,
    run: async () => {
      asked += 1
      // The first host answers last.
      await sleep(site.member === FIRST ? 50 : 10)
      expect(asked).toBe(3)
      return { code: 0, stdout: `v3.5.16-${site.member}\n`, stderr: '' }
    },
  }))
  await pruneOldReleases(items, { ...context, cleanupSites })
  expect(said).toEqual(members.map(({ name }) => `${name}: deleted older releases: v3.5.16-${name}`))
})

it('pruning releases continues after a host fails, and skips hosts that are not in the plan', async () => {
  const { ran, said, context } = hostsThat((member) =>
    member === FIRST ? { code: 1, stderr: 'read-only' } : { stdout: '' },
  )
  await pruneOldReleases(items.slice(0, 2), context)
  expect(ran).toEqual([`${FIRST}: delete older releases`, `${SECOND}: delete older releases`])
  expect(said).toEqual([expect.stringContaining('read-only')])
  expect(ran.join()).not.toContain(THIRD)
})

it('pruning releases does nothing after a cancel', async () => {
  const { ran, context } = hostsThat()
  await pruneOldReleases(items, { ...context, signal: AbortSignal.abort() })
  expect(ran).toEqual([])
})

describe('uploading the files for a change', () => {
  const items = names.map((member) => ({ member, parts: ['unit' as const], reason: 'unit' }))

  it('checks the flags with the etcd binary before it uploads anything to that host', async () => {
    const { ran, context } = hostsThat()
    await stageFilesForRestarts(items, context)
    for (const name of names) {
      const own = ran.filter((line) => line.startsWith(`${name}:`))
      const at = (label: string) => own.indexOf(`${name}: ${label}`)
      expect(at('have etcd 3.6.14 read its flags')).toBeGreaterThanOrEqual(0)
      expect(at('prepare the change of the member')).toBeGreaterThan(at('have etcd 3.6.14 read its flags'))
    }
  })

  it('finishes on the other hosts before it fails for a host that rejects the flags', async () => {
    const { ran, context } = hostsThat((member, { label }) =>
      member === names[1] && label.includes('read its flags')
        ? { code: 2, stderr: 'flag provided but not defined: -x\n' }
        : {},
    )
    await expect(stageFilesForRestarts(items, context)).rejects.toThrow(
      /rejects the flags .*: flag provided but not defined: --x; no member was restarted/,
    )
    expect(ran).not.toContain(`${names[1]}: prepare the change of the member`)
    for (const name of [names[0], names[2]])
      expect(ran).toContain(`${name}: prepare the change of the member`)
  })
})
