import { access, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { certificateText } from '../support/openssl.js'
import { refused } from '../support/refusal.js'
import { deployTwice, makeToolCache, passed, settled } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { hostState } from '../support/host-state.js'

const CERTIFICATE = 'cat /etc/kubernetes/ssl/etcd.pem'
const PROCESS = 'systemctl show -p MainPID -p ExecMainStartTimestampMonotonic etcd'

let lab: Lab
let cache: Awaited<ReturnType<typeof makeToolCache>>
let tempDir: string
/** For one member, without the key of the CA. */
let inputs: Record<string, string>
/** Uses openssl as the external signer. `more` adds arguments that deviate from the request. */
const signer = (more = ''): string =>
  `openssl x509 -req -CA ${lab.ca.certFile} -CAkey ${lab.ca.keyFile} -set_serial 0x$(openssl rand -hex 16) ` +
  `-days "$ETCD_DEPLOY_CERTIFICATE_DAYS" -copy_extensions copyall ${more}`

beforeAll(async () => {
  lab = await e2eLab()
  cache = await makeToolCache()
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-signer-'))
  inputs = { ...(await lab.inputs([1], VERSION)), 'ca-key': '', 'certificate-days': '300' }
})
shareUntilFailure(async () => {
  await resetHosts(lab)
  return () => Promise.resolve()
})
afterAll(async () => {
  await cache?.remove()
  await rm(tempDir, { recursive: true, force: true })
})

const FAULTY = [
  ['denies the request', () => 'echo "permission denied" >&2; exit 2', /exit status 2.*permission denied/],
  ['signs for only a day', () => signer('-days 1'), /expires in \d days?, .*renew-before/],
  ['returns nothing', () => 'cat >/dev/null', /no certificate in PEM/],
] as const

test.each(FAULTY)(
  'a ca-sign-command that %s stops a bootstrap before anything is changed',
  async (_, command, says) => {
    const { failure } = await refused(lab, { ...inputs, 'ca-sign-command': command() }, [1])
    expect(failure).toMatch(says)
    expect(failure).toContain('nothing was changed')
  },
)

test('plan never calls ca-sign-command, and deploy uses it to bootstrap and to renew', async () => {
  const called = join(tempDir, 'called')
  const given = { ...inputs, 'ca-sign-command': `touch ${called}; ${signer()}` }
  expect((await run({ ...given, operation: 'plan' }, cache.options)).outputs['plan-kind']).toBe('bootstrap')
  await expect(access(called)).rejects.toThrow()

  await deployTwice({ lab, hosts: [1], inputs: given, options: cache.options })
  await access(called)
  const process = await lab.on(1, PROCESS)

  const renewed = { ...given, 'certificate-sans': 'etcd.example.com' }
  const [[, denies, says]] = FAULTY
  expect((await refused(lab, { ...renewed, 'ca-sign-command': denies() }, [1])).failure).toMatch(says)
  passed(await run(renewed, cache.options))
  expect(await certificateText(await lab.on(1, CERTIFICATE), lab.ca.certFile)).toContain(
    'DNS:etcd.example.com',
  )
  expect(await lab.on(1, PROCESS)).toBe(process)
  await settled({ lab, hosts: [1], inputs: renewed, options: cache.options }, await hostState(lab, [1]))
})
