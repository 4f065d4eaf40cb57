import { expect, it } from 'vitest'
import { CrashWatch } from '../../src/engine/crash-watch.js'
import type { ClusterDriver, MemberView } from '../../src/engine/driver.js'
import { memberOf, taskOf, viewOf } from './views.fixture.js'

it.each<[string, Partial<MemberView>, boolean, boolean]>([
  ['systemd is about to start it again', { subState: 'auto-restart', mainPid: 0 }, false, true],
  ['systemd has started it again', { restarts: 1, mainPid: 11 }, false, true],
  ['it has a new process, and its journal shows a crash', { mainPid: 11 }, true, true],
  ['its new process has the old ID, and its journal shows a crash', { startedAt: 2 }, true, true],
  ['it has a new process, and its journal shows no crash', { mainPid: 11 }, false, false],
  ['it has the same process, whatever its journal shows', {}, true, false],
])('the crash watch tells whether a member crashed if %s', async (_, change, isInJournal, hasCrashed) => {
  const watch = new CrashWatch(taskOf('3.5.30'))
  const observe = (member: Partial<MemberView>) => {
    const view = viewOf([memberOf('b', { startedAt: 1, ...member })])
    const driver: Partial<ClusterDriver> = { observe: async () => view, hasCrashed: async () => isInJournal }
    return watch.observe(driver as ClusterDriver, undefined)
  }
  await observe({})
  watch.watch('b')
  await observe(change)
  expect([...watch.crashed]).toEqual(hasCrashed ? ['b'] : [])
})
