import { spawnSync } from 'node:child_process'
import { mkdir, mkdtemp, readFile, rm, utimes, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { describe, expect, it, onTestFinished } from 'vitest'
import { parseHostHistory, readTimeSinceRestore } from '../../src/host/history.js'
import { localSession, SHELLS } from './local-session.js'

describe.each(SHELLS)('restore history and tool errors under $name', ({ argv }) => {
  it('a backup counts as taken since the restore only if it is newer and belongs to the restored cluster', async () => {
    const dir = await mkdtemp(`${tmpdir()}/history-`)
    onTestFinished(() => rm(dir, { recursive: true }))
    const put = async (name: string, hoursAgo: number): Promise<void> => {
      const time = new Date(Date.now() - hoursAgo * 3_600_000)
      await writeFile(`${dir}/${name}`, '')
      await utimes(`${dir}/${name}`, time, time)
    }
    const since = () =>
      readTimeSinceRestore(
        localSession(argv),
        { serviceName: 'etcd', snapshotDir: dir, clusterId: 'c1' },
        dir,
      )
    await mkdir(`${dir}/etcd`)
    await Promise.all([put('etcd-c1-own.db', 3), put('etcd/restored', 2), put('etcd-c12-other.db', 1)])
    expect(await since()).toEqual({ ms: expect.closeTo(7_200_000, -5), hasBackup: false })
    await put('etcd-c1-later.db', 1)
    expect(await since()).toMatchObject({ hasBackup: true })
  })

  const INFO = '2026-01-01T00:00:00Z\tinfo\tsnapshot/v3_snapshot.go:356\tbumping latest revision'
  it.each([
    [`${INFO}\n`, 'etcdutl exited with status 1 and gave no reason'],
    ['', 'etcdutl exited with status 1 and gave no reason'],
    [`Error: no space left on device\n${INFO}\n`, 'Error: no space left on device'],
    [`${INFO}\npanic: bad page\n\ngoroutine 1:\nmain.go:3\n`, 'panic: bad page'],
    ['setpriv: Permission denied\n', 'setpriv: Permission denied'],
  ])('tool_error extracts the reason from the output %j', async (input, reason) => {
    const library = await readFile(new URL('../../src/host/sh/lib/tool-error.sh', import.meta.url), 'utf8')
    const words = [...argv.slice(1), '-ec', `${library}\ntool_error /bin/etcdutl 1`]
    expect(spawnSync(argv[0]!, words, { input, encoding: 'utf8' }).stdout).toBe(`${reason}\n`)
  })
})

it("damaged marker files are ignored when a host's history is parsed", () => {
  const rows = ['{"clusterId":', '{"clusterId":"../x"}', 'null'].map((note) => [btoa(note)])
  // For these two markers, only existence matters.
  const isMark = (key: string) => key === 'newdata' || key === 'users'
  expect(parseHostHistory('etcd', (key) => (isMark(key) ? [] : rows))).toEqual({})
})
