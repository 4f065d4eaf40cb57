import { spawnSync } from 'node:child_process'
import { readdirSync, rmSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { asMemberPrefix } from '../../src/host/as-member.js'
import { privateDirectory } from './private-directory.js'

test.skipIf(process.getuid?.() !== 0)(
  'a command that outlives its run does not recreate its temporary directory',
  () => {
    const parent = privateDirectory('late-')
    onTestFinished(() => rmSync(parent, { recursive: true }))
    const toolkit = {
      process: { pid: 0, uid: 0, gid: 0, groups: '', container: '' },
      programs: { etcd: '', etcdctl: '', etcdutl: '' },
    }
    const { stderr } = spawnSync('env', [...asMemberPrefix(toolkit, `${parent}/gone`), 'true'], {
      encoding: 'utf8',
    })
    expect(readdirSync(parent)).toEqual([])
    expect(stderr).toContain(`cannot create ${parent}/gone/scratch`)
  },
)
