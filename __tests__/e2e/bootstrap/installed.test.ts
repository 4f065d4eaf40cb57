import { execFile } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { bySourcing, startElsewhere } from '../support/elsewhere.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'

const PROJECT = join(import.meta.dirname, '../../..')
const HOST = 5

const sh = (script: string, cwd: string) => promisify(execFile)('sh', ['-ec', script, 'sh', PROJECT], { cwd })

/**
 * Each command prints an argument for `npm install`. The Git repository has this checkout's current files.
 */
const SOURCES = {
  'npm pack': 'echo "./$(npm pack --silent --offline "$1")"',
  'a git address':
    'git init -q --bare origin; export GIT_DIR=$PWD/origin GIT_WORK_TREE=$1; git add -A; ' +
    'git -c user.name=test -c user.email=test@example.com commit -qm all; echo "git+file://$GIT_DIR"',
}

test.for(Object.entries(SOURCES))(
  'the npm package from %s deploys a cluster after it is installed in another directory',
  async ([, source]) => {
    const lab = await e2eLab()
    await resetHosts(lab, [HOST])
    const dir = await mkdtemp(join(tmpdir(), 'installed-'))
    onTestFinished(() => rm(dir, { recursive: true }))
    await writeFile(join(dir, 'package.json'), '{}')
    await sh(`npm install --offline --no-audit --no-fund --cache cache "$(${source})"`, dir)
    // Each operation loads its own files of the bundle.
    await sh('diff -r "$1/dist" node_modules/etcd-deploy/dist', dir)

    const inputs = Object.entries(await lab.inputs([HOST], VERSION))
    const result = await startElsewhere({
      bundle: join(dir, 'node_modules/.bin/etcd-deploy'),
      words: ['deploy'],
      env: Object.fromEntries(
        inputs.map(([name, value]) => [`ETCD_DEPLOY_${name.toUpperCase().replaceAll('-', '_')}`, value]),
      ),
    })
    expect(result.exitCode, result.log).toBe(0)
    expect((await bySourcing(result))['healthy']).toBe('true')
    expect((await lab.on(HOST, 'systemctl is-active etcd')).trim()).toBe('active')
  },
)
