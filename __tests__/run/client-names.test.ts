import { expect, it } from 'vitest'
import { commonNameOf } from '../../src/etcd/common-name.js'
import type { RequestedClient, Desired } from '../../src/cluster/desired.js'
import { checkClientNames } from '../../src/run/certificates/client-names.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import { siteOf } from '../host/site.js'
import { mentioning } from '../plan/findings.js'
import * as w from '../plan/fixtures.js'

const pem = w.runningHost(w.members[0]!).files.serverCertificate!.text
const name = commonNameOf(pem)
const coded = (text: string): string => Buffer.from(text).toString('base64')

/** Checks one client certificate against a member that runs with `flag`. */
const checkClient = (
  client: Omit<RequestedClient, 'folder'>,
  flag = '--name=a',
  more: Partial<Desired> = {},
) => {
  const stdout = `certificate\t${coded(pem)}\nprocess\t${coded(`etcd\0${flag}\0`)}\n`
  const run = (() => Promise.resolve({ code: 0, stdout, stderr: '' })) as unknown as HostSession['run']
  const certificates = { ...w.desired.certificates, clients: [{ ...client, folder: '/run/a' }] }
  return checkClientNames({ ...w.desired, certificates, ...more }, [siteOf({ run })])
}

it("a client certificate with the members' CN causes a warning, or an error if the peer port allows only that CN", async () => {
  const limit = `--peer-cert-allowed-cn=${name}`
  expect(await checkClient({ name })).toEqual([mentioning('cannot tell that client from a member')])
  await expect(checkClient({ name }, limit)).rejects.toThrow('would impersonate a member')
  expect(await checkClient({ name: 'app' }, limit)).toEqual([])
})

it('a client certificate without a CN causes a warning, unless the action logs in with a password', async () => {
  const client = { name: 'app', usesPassword: true } as const
  expect(await checkClient(client)).toEqual([mentioning("can act under the members' name")])
  expect(await checkClient(client, undefined, { etcdUser: 'root' })).toEqual([])
})
