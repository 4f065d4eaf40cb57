import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { assumedState } from '../../src/cluster/request.js'
import { type NewFile, writeNewFiles } from '../../src/init/files.js'
import type { InitRequest, InputTexts } from '../../src/init/types.js'
import { parseForSurvey } from '../../src/init/request.js'
import { type SurveyResult, keyFiles, terminalSteps } from '../../src/init/results.js'
import { setupFile } from '../../src/init/setup-steps.js'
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
  givenInputs: given,
  inputFilePaths: {},
  keysDir,
  cluster: 'eu',
  inherited: {},
  cwd: '/repo/sub',
  home: '/me',
  root: '/repo',
  branches: ['main'],
  configPath: '/repo/etcd-clusters.yml',
  workflowPath: '',
  environment: 'etcd',
  runsOn: 'self-hosted',
  actionRef: 'your-org/etcd-deploy@v1',
}
const findings = (more: InputTexts = {}) => {
  const inputs = {
    ...NEW_CLUSTER,
    ...given,
    'ca-cert': ca.certificatePem,
    'ca-key': ca.privateKeyPem(),
    ...more,
  }
  return { inputs, isNewCluster: true, desired: assumedState(parseForSurvey(inputs, {}).request) }
}

const nextSteps = (asked: InitRequest, found: SurveyResult, keys: readonly NewFile[]): string =>
  setupFile(asked, found, { keys, toCommit: [] }).text

it('the next steps after init abbreviate the home directory, and name it once for all hosts', () => {
  const inHome = { ...request, keysDir: '/me/my keys' }
  const steps = nextSteps(inHome, findings(), keyFiles(inHome, findings(), 'ed25519'))
  expect(steps).toContain("cd ~/'my keys'\n     ssh-copy-id -f -i etcd-deploy.pub ")
  expect(steps).toContain("CA_KEY --env etcd <~/'my keys/ca-key.pem'")
  expect(steps).not.toContain('/me/')
})

it('the next steps after init run a proxy command in the repository', () => {
  const steps = nextSteps(request, findings({ 'ssh-proxy-command': './tunnel %h' }), [])
  expect(steps).toContain(`-i ${keysDir}/etcd-deploy.pub`)
  expect(steps).not.toContain(' cd ')
})

it.each([
  ['a/b/node24@v1', 'github.com', 'https://github.com/a/b/blob/v1/docs/workflows.md'],
  ['https://git.example.org/a/b@v1', 'gitea', 'https://git.example.org/a/b/src/v1/docs/other-ci.md'],
  ['./tools/etcd', 'github.com', ' tools/etcd/docs/workflows.md'],
] as const)(
  'the next steps after init link to the manual in the repository of the action %s',
  (uses, server, address) => {
    expect(nextSteps({ ...request, actionRef: uses, server }, findings(), [])).toContain(address)
  },
)

it.each(['github.com', 'gitea'] as const)(
  'the next steps on %s tell a sole maintainer how to deploy',
  (server) => {
    expect(nextSteps({ ...request, server, ci: 'github-review' }, findings(), [])).toMatch(
      /If you work alone[^]*from your terminal/,
    )
  },
)

it.each([
  ['github.com', /up-to-date branch, and the check: etcd eu plan\n[^]*\/rulesets/],
  ['gitea', /pull request is outdated[^]*the pattern: etcd eu plan \/ \*\n/],
] as const)(
  "the next steps on %s require an updated branch and the plan's check, after the first push",
  (server, rules) => {
    const steps = nextSteps({ ...request, server, ci: 'github-review' }, findings(), [])
    const [before, after] = steps.split('Commit these files')
    expect(before).not.toMatch(/protect |rulesets/i)
    expect(after).toMatch(rules)
  },
)

it.each([
  ['github.com', 'gh workflow run etcd-eu.yml -f cluster-state=new\n'],
  ['gitea', 'run etcd-eu.yml manually, and set cluster-state to new'],
] as const)('the next steps on %s say how to create a new cluster without the CLI', (server, advice) => {
  const asked = { ...request, server, workflowPath: '/repo/etcd-eu.yml' }
  expect(nextSteps(asked, findings(), [])).toContain(advice)
  expect(nextSteps(asked, { ...findings(), isNewCluster: false }, [])).not.toContain('cluster-state')
})

it('init does not overwrite the setup instructions that an earlier run saved', () => {
  const save = () => setupFile(request, findings(), { keys: [], toCommit: [] })
  writeNewFiles([save()])
  expect(basename(save().path)).toBe('setup-eu-2.txt')
})

it('the next steps after init store only secrets, and the CA key in only one environment', () => {
  const steps = nextSteps(request, findings(), [])
  expect(steps.match(/(?<=gh \w+ set )\w+ --env \S+/g)).toEqual([
    'SSH_PRIVATE_KEY --env etcd',
    'CA_KEY --env etcd',
    'SSH_PRIVATE_KEY --env etcd-read',
  ])
})

it('the terminal steps after init end with the commands to run', () => {
  const withKeyFile = { ...request, inputFilePaths: { 'ssh-private-key': '/me/id' } }
  expect(terminalSteps(withKeyFile, findings(), 1)).toMatch(
    /^.*\n {2}etcd-deploy deploy\n {2}etcd-deploy status$/,
  )
  const elsewhere = {
    ...request,
    configPath: '/repo/all.yml',
    givenInputs: { 'ssh-proxy-command': 'nc %h %p' },
  }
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
    givenInputs: running.inputs,
    inputFilePaths: { 'ssh-private-key': '/me/id', 'ca-key': '/me/ca key' },
  }
  const files = keyFiles(own, running, 'ed25519')
  expect(files.map(({ path }) => basename(path))).toEqual(['ca.pem'])
  expect(nextSteps(own, running, files)).toContain("CA_KEY --env etcd <~/'ca key'")
  expect(nextSteps(own, running, files)).not.toMatch(/\/id\b/)
})

it('the next steps after init also install the new key on the jump host', () => {
  const steps = nextSteps(request, findings({ 'ssh-jump': 'ops@192.0.2.1:2222' }), [])
  expect(steps).toContain('-o Port=2222 ops@192.0.2.1\n')
  expect(steps).toContain('-o ProxyJump=ops@192.0.2.1:2222 root@192.168.1.3\n')
})

it.each([
  ['ssh-private-key', 'SSH_PRIVATE_KEY'],
  ['ssh-certificate', 'SSH_CERTIFICATE'],
  ['sudo-password', 'SUDO_PASSWORD'],
  ['ca-key', 'CA_KEY'],
  ['client-key', 'CLIENT_KEY'],
  ['etcd-password', 'ETCD_PASSWORD'],
  ['user-passwords', 'USER_PASSWORDS'],
])('the terminal steps after init say how to pass %s, unless its file was recorded', (name, variable) => {
  const notes = (inputFiles: InputTexts) =>
    terminalSteps(
      { ...request, givenInputs: { [name]: 'secret' }, inputFilePaths: inputFiles },
      findings(),
      1,
    )
      .split('\n')
      .slice(3)
  expect(notes({})).toEqual([`${name} was not stored. Set ETCD_DEPLOY_${variable}, or add --${name} @FILE.`])
  expect(notes({ [name]: '/me/file' })).toEqual([])
})

it('the terminal steps after init say that a passphrase was not stored, even if it came from a file', () => {
  const asked = {
    ...request,
    givenInputs: { 'ssh-passphrase': 'secret' },
    inputFilePaths: { 'ssh-passphrase': '/me/a' },
  }
  expect(terminalSteps(asked, findings(), 1)).toContain('ssh-passphrase was not stored.')
})

it('the next steps after init store user-passwords in both environments', () => {
  const asked = { ...request, inputFilePaths: { 'user-passwords': '/me/words' } }
  const steps = nextSteps(asked, { ...findings(), inputs: { 'user-passwords': 'app=secret' } }, [])
  expect(steps.match(/USER_PASSWORDS .*/g)).toEqual([
    'USER_PASSWORDS --env etcd <~/words &&',
    'USER_PASSWORDS --env etcd-read <~/words',
  ])
})

it('the next steps on Gitea warn that a reviewer must not update the branch', () => {
  expect(nextSteps({ ...request, server: 'gitea', ci: 'github-review' }, findings(), [])).toContain(
    'Let the author update an outdated branch',
  )
})

it("the terminal steps after init say how to pass a mirror's login, which was not stored", () => {
  const withLogin = {
    ...request,
    givenInputs: { 'download-base-url': 'https://me:hunter22@mirror.example.com' },
  }
  expect(terminalSteps(withLogin, findings(), 1)).toContain('Set ETCD_DEPLOY_DOWNLOAD_BASE_URL')
})
