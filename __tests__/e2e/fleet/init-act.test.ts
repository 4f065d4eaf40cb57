/** @module-tag long */
import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { parseDocument } from 'yaml'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE } from '../../../lab/runner.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { describeOnAct, pullRequestEvent, repositoryOnAct } from './runner.js'

/** Each cluster has one member and its own CA. */
const HOST_OF = { canary: 1, staging: 2, production: 3 } as const
type Name = keyof typeof HOST_OF
const NAMES = Object.keys(HOST_OF) as Name[]

describeOnAct('the workflows that init writes, on nektos/act', () => {
  it(
    'create three clusters, plan and merge a change, check them and back one up',
    { timeout: 1_800_000 },
    async () => {
      const lab = await e2eLab()
      await resetHosts(lab, Object.values(HOST_OF))
      const repository = await repositoryOnAct()
      onTestFinished(() => repository.remove())
      const { home, path } = repository
      const inputs = await lab.inputs([1], VERSION)

      const init = (name: Name) => {
        const flags = {
          cluster: name,
          ci: 'github',
          hosts: lab.hosts[HOST_OF[name] - 1]!.address,
          'keys-dir': join(home, name),
          workflow: `.github/workflows/${name}.yml`,
          'ssh-private-key': `@${lab.ssh.keyFile}`,
          'ssh-known-hosts': `@${lab.ssh.knownHostsFile}`,
          version: VERSION,
          'download-base-url': inputs['download-base-url'],
          'archive-sha256': inputs['archive-sha256'],
        }
        const words = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)
        const env = { PATH: process.env['PATH'], HOME: home }
        return promisify(execFile)(NODE, [BUNDLE, 'init', ...words], { cwd: path, env })
      }
      /** Only the deploy workflow gets the CA key that init created. */
      const start = async (
        name: Name,
        purpose: '' | '-plan' | '-health' | '-backup',
        event: string,
        payload = {},
      ) =>
        repository.run(`.github/workflows/${name}${purpose}.yml`, event, payload, {
          SSH_PRIVATE_KEY: inputs['ssh-private-key']!,
          ...(purpose === '' && { CA_KEY: await readFile(join(home, name, 'ca-key.pem'), 'utf8') }),
        })
      const isTuned = async (): Promise<boolean> =>
        (await lab.on(HOST_OF.staging, 'systemctl cat etcd')).includes('20000')

      for (const name of NAMES) await init(name)
      await repository.commit('main', {})
      for (const name of NAMES) {
        const run = await start(name, '', 'workflow_dispatch', { inputs: { 'cluster-state': 'new' } })
        expect(run.jobs, run.log).toEqual({ plan: 'success', deploy: 'success' })
      }
      // Without a difference, no job waits for a reviewer.
      expect((await start('staging', '', 'push')).jobs).toEqual({ plan: 'success' })

      // A pull request is planned with its own cluster file, and changes nothing.
      const file = parseDocument(await readFile(join(path, 'etcd-clusters.yml'), 'utf8'))
      file.setIn(['clusters', 'staging', 'etcd-args'], ['--snapshot-count=20000'])
      file.setIn(['clusters', 'staging', 'allow-downtime'], true)
      file.setIn(['clusters', 'canary', 'health-timeout'], '1s')
      repository.git('branch', 'topic')
      const head = await repository.commit('topic', { 'etcd-clusters.yml': String(file) })
      const propose = (from: string) =>
        start('staging', '-plan', 'pull_request_target', pullRequestEvent(head, from))
      expect((await propose('somebody/clusters')).jobs).toEqual({})
      const proposed = await propose('org/repo')
      expect(proposed.jobs, proposed.log).toEqual({ plan: 'success' })
      expect(proposed.summaryOf('plan')).toContain('20000')
      expect(await isTuned()).toBe(false)

      repository.git('merge', 'topic')
      const merged = await start('staging', '', 'push')
      expect(merged.jobs, merged.log).toEqual({ plan: 'success', deploy: 'success' })
      expect(await isTuned()).toBe(true)

      const backup = await start('production', '-backup', 'schedule')
      expect(backup.jobs, backup.log).toEqual({ backup: 'success' })
      expect(await lab.on(HOST_OF.production, 'ls /var/backups/etcd')).toMatch(/\.db$/m)

      // staging has no backup, and the success of production closes neither issue.
      await lab.on(HOST_OF.staging, 'rm -rf /var/backups/etcd')
      await lab.on(HOST_OF.canary, 'systemctl stop etcd')
      const checks = []
      for (const name of NAMES) checks.push((await start(name, '-health', 'schedule')).jobs['health'])
      expect(checks).toEqual(['failure', 'failure', 'success'])
      expect(repository.github.issues.map(({ title, state }) => `${state}: ${title}`)).toEqual([
        'open: etcd canary health check failed',
        'open: etcd staging health check failed',
      ])
    },
  )
})
