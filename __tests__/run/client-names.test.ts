import { expect, it } from 'vitest'
import { commonNameOf } from '../../src/cluster/auth/access.js'
import type { ClientAsked, Desired } from '../../src/cluster/desired.js'
import { judgeClientNames } from '../../src/run/certificates/client-names.js'
import type { HostSession } from '../../src/ssh/port.js'
import { siteOf } from '../host/site.js'
import { mentioning } from '../plan/findings.js'
import * as w from '../plan/world.js'

const pem = w.runningHost(w.members[0]!).files.serverCertificate!.text
const name = commonNameOf(pem)
const coded = (text: string): string => Buffer.from(text).toString('base64')

/** Judges one client of a member that runs with `flag`. */
const judge = (client: Omit<ClientAsked, 'folder'>, flag = '--name=a', more: Partial<Desired> = {}) => {
  const stdout = `certificate\t${coded(pem)}\nprocess\t${coded(`etcd\0${flag}\0`)}\n`
  const run = (() => Promise.resolve({ code: 0, stdout, stderr: '' })) as unknown as HostSession['run']
  const certificates = { ...w.desired.certificates, clients: [{ ...client, folder: '/run/a' }] }
  return judgeClientNames({ ...w.desired, certificates, ...more }, [siteOf({ run })])
}

it("a client gets the members' name with a warning, unless the peer port is limited to it", async () => {
  const limit = `--peer-cert-allowed-cn=${name}`
  expect(await judge({ name })).toEqual([mentioning('cannot tell that client from a member')])
  await expect(judge({ name }, limit)).rejects.toThrow('would impersonate a member')
  expect(await judge({ name: 'app' }, limit)).toEqual([])
})

it('a certificate without a name comes with a warning, unless the action has a password', async () => {
  const client = { name: 'app', usesPassword: true } as const
  expect(await judge(client)).toEqual([mentioning("can act under the members' name")])
  expect(await judge(client, undefined, { etcdUser: 'root' })).toEqual([])
})
