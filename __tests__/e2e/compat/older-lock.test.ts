import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, start } from '../../../lab/runner.js'
import { OLDER_LOCK_SCRIPT } from '../../host/older-lock-script.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { hasCommit, olderAction } from '../support/older-action.js'
import { refused } from '../support/refusal.js'
import { passed } from '../support/shape.js'

/** Where versions up to 0.1.0 have their lock. Everybody may read it. */
const FILE = '/run/etcd-deploy-etcd.lock'
const OLDER = { run: 'https://ci/older/run/7', actor: 'octocat', since: '2026-11-23T08:00:00Z' }

/** A commit that has no other lock yet. */
const REVISION = '69df501'

describe('a host on which a run of an older version works', () => {
  let lab: Lab
  let inputs: Record<string, string>

  beforeAll(async () => {
    lab = await e2eLab()
    await resetHosts(lab, [1])
    inputs = await lab.inputs([1], VERSION)
    await writeFile(join(lab.dir, 'hosts/1/root/root/older-lock.sh'), OLDER_LOCK_SCRIPT)
  })
  afterAll(() => resetHosts(lab, [1]))

  test('is left alone, and the other run is named', async () => {
    const coded = Buffer.from(JSON.stringify(OLDER)).toString('base64')
    await lab.on(
      1,
      `systemd-run --quiet --unit=older-run sh -c 'sleep 600 | sh /root/older-lock.sh /run etcd ${coded} 600' && ` +
        `timeout 20 sh -c 'until [ -s ${FILE} ]; do sleep 0.1; done'`,
    )
    const { failure } = await refused(lab, inputs, [1])
    expect(failure).toContain(
      `another run is working on this host: ${OLDER.run}, started by octocat, since ${OLDER.since}; this run changed nothing`,
    )
  })

  test('is worked on once that has ended, also where a local user locks its file to read', async () => {
    await lab.on(
      1,
      `systemctl stop older-run; [ "$(stat -c %a ${FILE})" = 644 ] && ` +
        `systemd-run --quiet --unit=reader --uid=daemon flock ${FILE} sleep 600 && ` +
        `timeout 20 sh -c 'while flock -n ${FILE} true; do sleep 0.1; done'`,
    )
    passed(await run(inputs))
    expect(await lab.on(1, 'systemctl is-active reader')).toBe('active\n')
  })

  // Only the newest commit is there where a workflow has checked out no more.
  test.skipIf(!hasCommit(REVISION))('is left alone while the program of then deploys', async () => {
    await resetHosts(lab, [1])
    const action = await olderAction(REVISION)
    // It has the lock before it fetches the release, which never ends here.
    const then = { 'cluster-token': 'older', 'download-base-url': `${lab.mirror.url}/slow` }
    const older = await start({ ...inputs, ...then }, action.options)
    try {
      await lab.on(1, `timeout 60 sh -c 'until [ -s ${FILE} ]; do sleep 0.1; done'`)
      const { failure } = await refused(lab, inputs, [1])
      expect(failure).toContain(
        'another run is working on this host: https://github.com/org/repo/actions/runs/42, started by octocat, since ',
      )
      expect(await lab.on(1, `cat ${FILE}`)).not.toBe('')
    } finally {
      older.signal('SIGKILL')
      await older.done
      await action.remove()
    }
  })
})
