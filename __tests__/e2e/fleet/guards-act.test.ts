/** Only a real runner shows whether it applies a default to an input that evaluates to nothing. Needs no hosts. */
import { expect, it, onTestFinished } from 'vitest'
import { stringify } from 'yaml'
import { anyHost, ca, sshKey } from '../../inputs/setting.js'
import { OUR_ACTION } from '../../workflows/workflow.js'
import { describeOnAct, repositoryOnAct } from './runner.js'

const UNSET = '${{ vars.UNSET }}'

const jobWith = (inputs: object) => ({
  'runs-on': 'self-hosted',
  steps: [
    { uses: 'actions/checkout@v7' },
    {
      uses: OUR_ACTION,
      with: {
        cluster: 'a',
        'ssh-private-key': '${{ secrets.KEY }}',
        'ca-key': '${{ secrets.CA }}',
        ...inputs,
      },
    },
  ],
})

describeOnAct('guards on nektos/act', () => {
  it('are refused if empty, and come from the cluster file if omitted', { timeout: 300_000 }, async () => {
    const repository = await repositoryOnAct()
    onTestFinished(() => repository.remove())
    const cluster = { hosts: '127.0.0.1', 'ssh-port': 1, 'ssh-known-hosts': anyHost, 'ca-cert': ca.certPem }
    const jobs = {
      omitted: jobWith({}),
      none: jobWith({ 'expect-plan': 'none', 'cluster-state': "${{ vars.UNSET || '(omitted)' }}" }),
      empty: jobWith({ 'expect-plan': UNSET, 'cluster-state': UNSET, 'stop-after': '' }),
      file: jobWith({ cluster: 'b' }),
    }
    await repository.commit('main', {
      'etcd-clusters.yml': stringify({ defaults: cluster, clusters: { a: {}, b: { 'stop-after': 'some' } } }),
      'guards.yml': stringify({ on: 'push', jobs }, { aliasDuplicateObjects: false }),
    })
    const { log } = await repository.run('guards.yml', 'push', {}, { KEY: sshKey, CA: ca.keyPem })
    const logOf = (job: string): string =>
      log
        .split(/^(?=\[)/m)
        .filter((line) => line.startsWith(`[${job}]`))
        .join('')

    for (const job of ['omitted', 'none']) expect(logOf(job)).toMatch(/connection refused|ECONNREFUSED/i)
    expect(logOf('empty')).toContain('3 invalid inputs; no host was contacted')
    for (const guard of ['expect-plan', 'cluster-state', 'stop-after'])
      expect(logOf('empty')).toContain(`${guard} is given, but empty`)
    expect(logOf('file')).toMatch(/etcd-clusters.yml:\d+: stop-after "some"/)
  })
})
