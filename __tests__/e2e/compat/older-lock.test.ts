import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, start } from '../../../lab/runner.js'
import { OLDER_LOCK_SCRIPT } from '../../host/older-lock-script.js'
import { reportOf } from '../support/findings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { olderAction, RELEASED } from '../support/older-action.js'
import { refused } from '../support/refusal.js'
import { passed } from '../support/shape.js'

/** The world-readable lock file of versions up to 0.1.0. */
const FILE = '/run/etcd-deploy-etcd.lock'
const OLDER = { run: 'https://ci/older/run/7', actor: 'octocat', since: '2026-11-23T08:00:00Z' }

describe('a deploy to a host that an older release of the action has locked', () => {
  let lab: Lab
  let inputs: Record<string, string>

  beforeAll(async () => {
    lab = await e2eLab()
    inputs = await lab.inputs([1], VERSION)
  })
  beforeEach(() => resetHosts(lab, [1]))
  afterAll(() => resetHosts(lab, [1]))

  /** A deploy is refused, and names the run that has the lock. */
  const expectLockedBy = async (...holder: readonly string[]): Promise<void> => {
    const result = await refused(lab, inputs, [1])
    expect(result.failure).toContain('another run is working')
    for (const fact of holder) expect(reportOf(result).failed?.why).toContain(fact)
  }

  test('is refused until that run ends, and then succeeds even if a local user locks the old lock file', async () => {
    await writeFile(join(lab.dir, 'hosts/1/root/root/older-lock.sh'), OLDER_LOCK_SCRIPT)
    const coded = Buffer.from(JSON.stringify(OLDER)).toString('base64')
    await lab.on(
      1,
      `systemd-run --quiet --unit=older-run sh -c 'sleep 600 | sh /root/older-lock.sh /run etcd ${coded} 600' && ` +
        `timeout 20 sh -c 'until [ -s ${FILE} ]; do sleep 0.1; done'`,
    )
    onTestFinished(async () => void (await lab.on(1, 'systemctl stop older-run reader 2>/dev/null; true')))
    await expectLockedBy(OLDER.run, OLDER.actor, OLDER.since)

    await lab.on(
      1,
      `systemctl stop older-run; [ "$(stat -c %a ${FILE})" = 644 ] && ` +
        `systemd-run --quiet --unit=reader --uid=daemon flock ${FILE} sleep 600 && ` +
        `timeout 20 sh -c 'while flock -n ${FILE} true; do sleep 0.1; done'`,
    )
    passed(await run(inputs))
    expect(await lab.on(1, 'systemctl is-active reader')).toBe('active\n')
  })

  test.each(RELEASED)('is refused while release %s deploys', async (revision) => {
    const action = await olderAction(revision)
    onTestFinished(action.remove)
    // The older run takes the lock before the download, which never finishes here.
    const then = { 'cluster-token': 'older', 'download-base-url': `${lab.mirror.url}/slow` }
    const older = await start({ ...inputs, ...then }, { ...action.options, env: { RUNNER_TOOL_CACHE: '' } })
    try {
      await older.sees('Downloading')
      const lock = await lab.on(1, `cat ${FILE}`)
      await expectLockedBy('https://github.com/org/repo/actions/runs/42', 'octocat')
      expect(await lab.on(1, `cat ${FILE}`)).toBe(lock)
    } finally {
      older.signal('SIGKILL')
      await older.done
    }
  })
})
