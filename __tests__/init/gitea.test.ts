import { dirname, relative } from 'node:path'
import { describe, expect, it } from 'vitest'
import { assumedState } from '../../src/cluster/request.js'
import type { InitRequest } from '../../src/init/types.js'
import type { NewFile } from '../../src/init/files.js'
import { parseForSurvey } from '../../src/init/request.js'
import { setupFile } from '../../src/init/setup-steps.js'
import { FOR_BLANK_HOSTS, newRepository } from './setting.js'

const ON_GITEA = '--uses=https://git.example.org/ops/etcd-deploy@v1'
const FINDINGS = {
  inputs: FOR_BLANK_HOSTS,
  isNewCluster: true,
  desired: assumedState(parseForSurvey(FOR_BLANK_HOSTS, {}).request),
}

const stepsFor = (request: InitRequest): string =>
  setupFile(request, FINDINGS, { keys: [], toCommit: [] }).text

const secretsIn = (files: readonly NewFile[]): readonly string[] => [
  ...new Set(files.flatMap(({ text }) => text.match(/(?<=secrets\.)\w+/g) ?? [])),
]

describe('init for Gitea and Forgejo', () => {
  it('lists the secrets that the workflows read, says who can read them, and promises no environments', async () => {
    const { request, init } = newRepository()
    const steps = stepsFor(await request('eu', ON_GITEA))
    const files = await init(['eu', ON_GITEA])
    expect(steps).toContain('Anyone who can push a branch')
    expect(steps).not.toMatch(/\bgh |Settings > Environments|required reviewers/)
    for (const name of secretsIn(files).filter((one) => !one.includes('HEARTBEAT')))
      expect(steps).toContain(`- ${name}: `)
    for (const { text } of files) expect(text).not.toMatch(/environment|required reviewers/)
  })

  it('requires an approved pull request by default', async () => {
    const { request, init } = newRepository()
    expect(stepsFor(await request(ON_GITEA))).toContain('Dismiss stale approvals')
    expect((await init([ON_GITEA]))[0]?.text).toMatch(/expect-plan: .*pull-request/)
  })

  it('says that a merge deploys without approval with --ci github', async () => {
    const { request, init } = newRepository()
    expect(stepsFor(await request(ON_GITEA, '--ci=github'))).toContain('without approval')
    expect((await init([ON_GITEA, '--ci=github']))[0]?.text).toContain('without approval')
  })

  it('gives each cluster its own secrets, with names that the server accepts', async () => {
    const { init } = newRepository()
    expect(secretsIn(await init(['staging', ON_GITEA]))).toContain('ETCD_STAGING_CA_KEY')
    expect(secretsIn(await init(['1.eu-west', ON_GITEA]))).toEqual(
      ['SSH_PRIVATE_KEY', 'CA_KEY', 'HEALTH_HEARTBEAT_URL', 'BACKUP_HEARTBEAT_URL'].map(
        (name) => `ETCD_1_EU_WEST_${name}`,
      ),
    )
  })

  it.each([
    ['--cluster=eu_west', 'would share its secrets with the cluster eu-west'],
    ['--environment=gitea', 'must not start with'],
    ['--environment=1st', 'must not start with'],
  ])('refuses %s because of the names of the secrets', async (word, message) => {
    const { init, request } = newRepository()
    await init(['eu-west', ON_GITEA])
    await expect(request(word, ON_GITEA)).rejects.toThrow(message)
  })

  it.each([
    [[], '.github/workflows'],
    [['.github/workflows/a.yml', '.gitea/workflows/a.yml'], '.gitea/workflows'],
    [['.gitea/workflows/a.yml', '.forgejo/workflows/a.yml'], '.forgejo/workflows'],
    [['.gitea/issue_template.md'], '.github/workflows'],
  ])('with the files %j writes the workflows to %s', async (paths, directory) => {
    const { root, init } = newRepository(Object.fromEntries(paths.map((path) => [path, ''])))
    const files = await init([ON_GITEA])
    expect([...new Set(files.map(({ path }) => relative(root, dirname(path))))]).toEqual([directory])
  })

  it('warns if --workflow is in a directory that the server ignores', async () => {
    const { request, shown } = newRepository({ '.gitea/workflows/a.yml': '' })
    await request(ON_GITEA, '--workflow=.github/workflows/etcd.yml')
    expect(shown).toContainEqual(expect.stringMatching(/^Warning: .* only in \.gitea\/workflows/))
  })

  it.each([
    ['git@git.example.org:a/b', 'gitea'],
    ['git@github.com:a/b', 'github.com'],
  ])('with .gitea/workflows and the remote %s, assumes that the server is %s', async (url, server) => {
    const { request } = newRepository({
      '.gitea/workflows/a.yml': '',
      '.git/config': `[remote "origin"]\n\turl = ${url}\n`,
    })
    expect(await request('--uses=ops/etcd-deploy@v1')).toMatchObject({ server })
  })

  it('is mentioned as an alternative when init guesses that the server is GitHub Enterprise Server', async () => {
    const { request, shown } = newRepository({
      '.git/config': '[remote "origin"]\n\turl = git@example.org:a\n',
    })
    await request()
    expect(shown).toEqual([expect.stringMatching(/GitHub Enterprise Server.*Gitea or Forgejo/)])
  })
})
