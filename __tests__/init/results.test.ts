import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { writeNewFiles } from '../../src/init/files.js'
import type { InitRequest, InputTexts } from '../../src/init/decisions.js'
import { parseForSurvey } from '../../src/init/request.js'
import { keyFiles, nextSteps, terminalSteps } from '../../src/init/results.js'
import { NEW_CLUSTER } from '../../src/init/survey.js'
import { createCa } from '../../src/pki/new-ca.js'
import { userKey } from '../ssh/server.js'

const keysDir = mkdtempSync(join(tmpdir(), 'etcd-deploy-init-'))
afterAll(() => rmSync(keysDir, { recursive: true }))

const ca = await createCa(new Date())
const given = { hosts: '192.168.1.1, 192.168.1.2, 192.168.1.3', 'ssh-private-key': userKey }
const request: InitRequest = {
  ci: 'github',
  server: 'github.com',
  wave: undefined,
  given,
  inputFiles: {},
  keysDir,
  cluster: 'eu',
  inherited: {},
  cwd: '/repo/sub',
  root: '/repo',
  branches: ['main'],
  configPath: '/repo/etcd-clusters.yml',
  workflowPath: '',
  environment: 'etcd',
  runsOn: 'self-hosted',
  uses: 'your-org/etcd-deploy@v1',
}
const findings = (more: InputTexts = {}) => {
  const inputs = {
    ...NEW_CLUSTER,
    ...given,
    'ca-cert': ca.certificatePem,
    'ca-key': ca.privateKeyPem(),
    ...more,
  }
  return { inputs, isNewCluster: true, desired: parseForSurvey(inputs, {}).desired }
}

it('the next steps after init store only secrets, and the CA key in only one environment', () => {
  const steps = nextSteps(request, findings(), [])
  expect(steps.match(/(?<=gh \w+ set )\w+ --env \S+/g)).toEqual([
    'SSH_PRIVATE_KEY --env etcd',
    'CA_KEY --env etcd',
    'SSH_PRIVATE_KEY --env etcd-read',
  ])
})

it('the terminal steps after init start with the commands to run, and explain where the CLI reads its keys', () => {
  expect(terminalSteps(request, findings(), 1)).toMatch(
    /^.*\n {2}etcd-deploy deploy\n {2}etcd-deploy status\n[^]*pass them with flags\.$/,
  )
  const elsewhere = { ...request, configPath: '/repo/all.yml', given: { 'ssh-proxy-command': 'nc %h %p' } }
  expect(terminalSteps(elsewhere, { ...findings(), isNewCluster: false }, 2)).toBe(
    "To check the cluster:\n  etcd-deploy status eu --config=../all.yml '--ssh-proxy-command=nc %h %p'",
  )
})

it.each(['ed25519', 'ecdsa'] as const)('init creates keys that OpenSSH and OpenSSL accept: %s', (type) => {
  const cwd = join(keysDir, type)
  writeNewFiles(keyFiles({ ...request, keysDir: cwd }, findings(), type))
  const output = (line: string): string => execFileSync('sh', ['-c', line], { cwd }).toString().trim()
  expect(output('cut -d" " -f1 etcd-deploy.pub')).toContain(type)
  expect(output('cat etcd-deploy.pub')).toBe(`${output('ssh-keygen -yf etcd-deploy')} etcd-deploy`)
  expect(output('openssl verify -x509_strict -check_ss_sig -CAfile ca.pem ca.pem')).toBe('ca.pem: OK')
})

it("init does not copy given keys, or suggest uploading the user's own SSH key", () => {
  const running = { ...findings(), isNewCluster: false }
  const own = {
    ...request,
    given: running.inputs,
    inputFiles: { 'ssh-private-key': '/me/id', 'ca-key': '/me/ca key' },
  }
  const files = keyFiles(own, running, 'ed25519')
  expect(files.map(({ path }) => basename(path))).toEqual(['ca.pem'])
  expect(nextSteps(own, running, files)).toContain("CA_KEY --env etcd <'/me/ca key'")
  expect(nextSteps(own, running, files)).not.toContain('/me/id')
})

it('the next steps after init also install the new key on the jump host', () => {
  const steps = nextSteps(request, findings({ 'ssh-jump': 'ops@192.0.2.1:2222' }), [])
  expect(steps).toContain('-o Port=2222 ops@192.0.2.1\n')
  expect(steps).toContain('-o ProxyJump=ops@192.0.2.1:2222 root@192.168.1.3\n')
})
