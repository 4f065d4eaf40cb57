/** The backup workflow that `init` writes, followed by the loss of one host after another, and of all hosts. */
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { blocksOf } from '../../docs/quick-start.js'
import { missingIn } from '../support/lab.js'
import { etcdctl } from '../support/shape.js'
import { DEFAULT_RELEASE, HOSTS, newUser } from './user.js'

const [INIT = '', CREATE = ''] = blocksOf('README.md', 'sh').filter((text) => text.startsWith('etcd-deploy '))
const WEEK = 7
const KEPT_ON_A_HOST = 5

test(
  'a week of nightly backups survives the loss of each host, and the uploaded file that of all hosts',
  { timeout: 900_000 },
  async ({ skip }) => {
    const user = await newUser()
    onTestFinished(() => user.leave())
    const { lab, checker, home } = user
    skip(missingIn(lab, [DEFAULT_RELEASE]).length > 0, `the lab's mirror lacks ${DEFAULT_RELEASE}`)
    await user.installHosts()
    await checker.check({ healthy: true }, () => user.init(INIT))
    user.useOwnSshKey()
    await checker.check({ healthy: true }, () => user.paste(CREATE))
    await user.connectApplication()
    const forgetCheckerWrites = checker.markBackup()
    await user.setUpGitHub()

    const client = async (host: number, command: string): Promise<string> => {
      const url = `https://${lab.hosts[host - 1]!.address}:2379`
      const tool = etcdctl({ binDir: '/usr/local/bin', caDir: '/etc/etcd/pki', url })
      return (await lab.on(host, `${tool} ${command}`)).trim()
    }
    const expectDay = async (day: number): Promise<void> => {
      for (const host of HOSTS) expect(await client(host, 'get /day --print-value-only')).toBe(`day-${day}`)
    }
    const snapshotsOnHosts = (): Promise<readonly (readonly string[])[]> =>
      Promise.all(
        HOSTS.map(async (host) => (await lab.on(host, 'ls /var/backups/etcd || :')).match(/\S+\.db/g) ?? []),
      )
    let today = 0
    /** Writes the day's number, and runs the backup. Returns the host of the new snapshot. */
    const passNight = async (): Promise<number> => {
      await client(1, `put /day day-${++today}`)
      const start = () => user.start(user.workflowFor('backup'), { name: 'schedule' })
      // The checker knows only the files of the hosts' first installation.
      const run = await (today <= WEEK ? checker.check({ healthy: true, looks: true }, start) : start())
      expect(run.failed, run.log).toBe(false)
      const path = run.outputs['snapshot']!
      return 1 + (await snapshotsOnHosts()).findIndex((names) => names.some((name) => path.endsWith(name)))
    }
    const restore = async (from: string): Promise<void> => {
      const plan = await user.paste(`etcd-deploy plan-restore --restore-from ${from}`)
      const [, id] = /needs confirm: (\w+)/.exec(plan.log) ?? []
      const confirm = id ? `--confirm ${id}` : ''
      const { failed, log } = await user.paste(`etcd-deploy restore --restore-from ${from} ${confirm}`)
      expect(failed, plan.log + log).toBe(false)
    }

    let newestOn = 0
    while (today < WEEK) newestOn = await passNight()
    const counts = (await snapshotsOnHosts()).map((names) => names.length)
    expect(counts.reduce((sum, count) => sum + count)).toBe(WEEK)
    expect(Math.max(...counts)).toBeLessThanOrEqual(KEPT_ON_A_HOST)
    expect(user.github.issues).toEqual([])

    // Without the newest snapshot, the previous one is restored: last night's, or the one after the last restore.
    let previousDay = WEEK - 1
    for (const host of new Set([newestOn, ...HOSTS])) {
      await user.reinstall([host])
      await restore('latest')
      if (host !== newestOn) previousDay = today
      await expectDay(previousDay)
      newestOn = await passNight()
    }

    const uploaded = join(user.artifacts, String(today))
    const [name = '', ...others] = readdirSync(uploaded)
    expect([name, others]).toEqual([expect.stringMatching(/\.db\.age$/), []])
    expect(readFileSync(join(uploaded, name), 'latin1')).not.toContain(`day-${today}`)
    const onGitHub = await user.paste(`! grep -r AGE-SECRET-KEY ${user.secrets} . ~/runner`)
    expect(onGitHub.failed, onGitHub.log).toBe(false)

    await user.installHosts()
    for (const path of ['.ssh', '.cache']) rmSync(join(home, path), { recursive: true, force: true })
    forgetCheckerWrites()
    await checker.check({}, async () => {
      await restore(uploaded)
      return { failed: false, log: '' }
    })
    await expectDay(today)
  },
)
