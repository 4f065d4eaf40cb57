import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import type { ClusterDriver } from '../../../src/engine/driver.js'
import { exitReasonInJournal } from '../../../src/etcd/exit-reason.js'
import { stageNext } from '../../../src/host/staged-files.js'
import { lastStartJournal } from '../../../src/host/service.js'
import type { HostSession } from '../../../src/ssh/host-session.js'
import { changeState } from '../../host/change-state.js'
import { siteOf } from '../../host/site.js'
import { VERSION } from '../support/lab.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { DEPLOYED as OLD, threeMembers, type ThreeMembers } from './three-members.js'

const HOSTS = [1, 2, 3]

let members: ThreeMembers
let lab: Lab
let sessions: HostSession[]
let driver: ClusterDriver

const use = (now: HostSession[]): void => {
  sessions = now
  driver = members.worldOver(now)
}
const name = (host: number): string => members.desired.members[host - 1]!.name
const session = (host: number): HostSession => sessions[host - 1]!
const stage = (host: number): Promise<void> =>
  stageNext(siteOf(session(host), members.desired.layout), {
    release: { version: VERSION, sha256: members.sha256 },
  })
const versions = async (): Promise<readonly (string | undefined)[]> =>
  (await driver.observe()).members.map(({ ready, status }) => (ready ? status?.version : undefined))
/** Polls until the members serve these versions. On a timeout it fails with the last observation. */
const untilServing = async (wanted: readonly (string | undefined)[], withinMs: number): Promise<void> => {
  let seen = await versions()
  for (const end = Date.now() + withinMs; seen.join() !== wanted.join() && Date.now() < end;) {
    await sleep(150)
    seen = await versions()
  }
  expect(seen).toEqual(wanted)
}
const traces = (host: number): Promise<string> =>
  lab.on(
    host,
    'ls -A /var/lib/etcd-deploy/etcd; ls -A /etc/systemd/system /etc/systemd/system/multi-user.target.wants /etc/kubernetes/ssl | grep -i deploy; systemctl list-units --all --no-legend "etcd-deploy*"; true',
  )
const dataBefore = (host: number): Promise<string> => lab.on(host, 'stat -c %i /var/lib/etcd/member/wal')

/** Tests the host scripts on the three members of a real cluster. */
describe('the steps of a rolling change, run over SSH on real hosts', () => {
  shareUntilFailure(async () => {
    members = await threeMembers()
    lab = members.lab
    use(await members.connect(HOSTS))
    return () => Promise.all(sessions.map((open) => open.close()))
  })

  // journald cannot always attribute the output of a short-lived process to a start of its service.
  test('the exit reason of a service is read from the journal, however briefly it ran', async () => {
    const unit = `[Service]\nType=notify\nExecStart=/bin/sh -c 'echo "$(date +%%N) is not what I want" >&2; exit 3'`
    await lab.on(1, `cat >/etc/systemd/system/lab-short.service <<'U'\n${unit}\nU\nsystemctl daemon-reload`)
    for (let start = 1; start <= 20; start++) {
      await lab.on(1, 'systemctl reset-failed lab-short 2>/dev/null; systemctl start lab-short || true')
      const journal = await lastStartJournal(siteOf(session(1), { serviceName: 'lab-short' }))
      expect(exitReasonInJournal(journal), `${start}: ${journal}`).toEqual({
        ended: 'exited with status 3',
        fatalMessage: expect.stringMatching(/^\d+ is not what I want$/) as string,
      })
    }
  })

  test('the state of every member is read', async () => {
    const view = await driver.observe()
    expect(view.members.map((member) => member.name)).toEqual(HOSTS.map(name))
    for (const member of view.members) {
      expect(member).toMatchObject({
        activeState: 'active',
        subState: 'running',
        ready: true,
        hasRollbackTimer: false,
        reason: '',
      })
      expect(member.mainPid).toBeGreaterThan(1)
      expect(member.status?.version).toBe(OLD)
    }
    expect(view.memberList?.map((member) => member.name).sort()).toEqual(HOSTS.map(name).sort())
    expect(view.alarms).toEqual([])
    expect(view.clusterVersion).toBe('3.5.0')
  })

  test('all members have the same keys, and leadership is transferred', async () => {
    const view = await driver.observe()
    const members = view.members.map((member) => ({ name: member.name, status: member.status! }))
    const compared = await driver.compareData(members, new AbortController().signal)
    expect(compared).toMatchObject({ matching: HOSTS.map(name) })

    const leader = view.members.find(({ status }) => status?.leader === status?.memberId)!
    const other = view.members.find((member) => member !== leader)!
    const heir = ({ name, status }: typeof leader) => ({ name, id: status!.memberId })
    await driver.moveLeader(leader.name, heir(other))
    await driver.moveLeader(leader.name, heir(other))
    const after = await driver.observe()
    expect(after.members.map(({ status }) => status?.leader)).toEqual(HOSTS.map(() => other.status?.memberId))
    await expect(driver.moveLeader(leader.name, heir(leader))).rejects.toThrow(
      /cannot transfer leadership to/,
    )
  })

  test('a host rolls back by itself after its run died, and only root could read the key meanwhile', async () => {
    const wal = await dataBefore(1)
    const key = await lab.on(1, 'cat /etc/kubernetes/ssl/etcd-key.pem')
    const [own] = await members.connect([1])
    const dying = members.worldOver([own!])
    await stageNext(siteOf(own!, members.desired.layout), {
      release: { version: VERSION, sha256: members.sha256 },
      pair: {
        certificatePem: await lab.on(1, 'cat /etc/kubernetes/ssl/etcd.pem'),
        privateKeyPem: () => key,
      },
    })
    const watching = lab.on(
      1,
      `for i in $(seq 400); do find /var/lib/etcd-deploy /etc/kubernetes/ssl -name '*key*' -perm /077; sleep 0.01; done 2>/dev/null | sort -u`,
    )
    await dying.startRollbackTimer(name(1), 6)
    await dying.swapFiles(name(1))
    await dying.restart(name(1))
    // Simulate a lost connection rather than closing the session.
    await lab.on(1, `pkill -KILL -f 'sshd: root@[n]otty'; true`)
    use(await members.connect(HOSTS))
    await untilServing([VERSION, OLD, OLD], 5000)
    expect((await driver.observe()).members[0]?.hasRollbackTimer).toBe(true)
    await sleep(2500)
    await untilServing([OLD, OLD, OLD], 10_000)
    expect(await watching).toBe('')
    expect((await driver.observe()).members[0]?.hasRollbackTimer).toBe(false)
    await expect.poll(() => traces(1), { timeout: 5000 }).toBe('outcome\n')
    expect(await dataBefore(1)).toBe(wal)
    expect(await lab.on(1, 'journalctl -q -t etcd-deploy -o cat')).toContain('was not confirmed')
    expect(await driver.confirmChange(name(1))).toBe('reverted')
  })

  test('a confirmed change stays, and the journal records who made it', async () => {
    await stage(1)
    await driver.audit(name(1), `${OLD} -> ${VERSION}: restarting`)
    await driver.startRollbackTimer(name(1), 5)
    await driver.swapFiles(name(1))
    await driver.restart(name(1))
    await untilServing([VERSION, OLD, OLD], 4000)
    expect(await driver.confirmChange(name(1))).toBe('confirmed')
    expect(await driver.confirmChange(name(1))).toBe('confirmed')
    await expect(driver.rollBack(name(1))).rejects.toThrow(/it was already confirmed/)
    await expect.poll(() => traces(1), { timeout: 5000 }).toBe('outcome\n')
    expect(await lab.on(1, 'journalctl -q -t etcd-deploy -o cat')).toContain(
      `${name(1)}: ${OLD} -> ${VERSION}: restarting service=etcd run=https://ci.test/run/7 actor=octocat`,
    )
  })

  const UNIT = '/etc/systemd/system/etcd.service'
  const DROP_IN = `${UNIT}.d/lab.conf`
  const described = (text: string) => `printf '[Unit]\\nDescription=${text}\\n' >${DROP_IN}`
  test.each([
    ['a unit that systemd has read', 0, 'true'],
    [
      'a unit that was edited',
      1,
      `sed -i 's/^Description=.*/Description=stale/' ${UNIT} && systemctl daemon-reload && cp /tmp/unit ${UNIT}`,
    ],
    [
      'an older unit that was moved back',
      1,
      `sed -i 's/^Description=.*/Description=stale/' ${UNIT} && systemctl daemon-reload && touch -d yesterday /tmp/unit && mv /tmp/unit ${UNIT}`,
    ],
    ['a drop-in that systemd has read', 0, `${described('read')} && systemctl daemon-reload`],
    [
      'a drop-in with an older time',
      1,
      `${described('stale')} && systemctl daemon-reload && ${described('older')} && touch -d yesterday ${DROP_IN}`,
    ],
    ['a drop-in that was removed', 1, `${described('stale')} && systemctl daemon-reload && rm ${DROP_IN}`],
  ])('with %s, changing one member reloads systemd %i times', async (_, times, change) => {
    const reloads = async () =>
      Number(await lab.on(1, `journalctl --sync; journalctl -q _PID=1 -o cat | grep -c '^Reloading\\.'`))
    await lab.on(
      1,
      `mkdir ${UNIT}.d && cp ${UNIT} /tmp/unit && touch ${UNIT} && systemctl daemon-reload && ${change}`,
    )
    try {
      const before = await reloads()
      await stage(1)
      await driver.startRollbackTimer(name(1), 60)
      await driver.swapFiles(name(1))
      expect(await lab.on(1, 'systemctl show -p Description etcd')).not.toContain('stale')
      await driver.confirmChange(name(1))
      await expect.poll(() => traces(1), { timeout: 5000 }).toBe('outcome\n')
      expect(await reloads()).toBe(before + times)
    } finally {
      await lab.on(1, `rm -rf ${UNIT}.d /tmp/unit && systemctl daemon-reload`)
    }
  })

  test('no rollback unit stays loaded if someone else reloaded systemd meanwhile', async () => {
    await stage(1)
    await driver.startRollbackTimer(name(1), 60)
    await lab.on(1, 'systemctl daemon-reload')
    await driver.confirmChange(name(1))
    await expect.poll(() => traces(1), { timeout: 5000 }).toBe('outcome\n')
  })

  test('a host rolls back on request, and only once if it is asked twice or its rollback timer fires at the same time', async () => {
    const [first] = await versions()
    await stage(2)
    await driver.startRollbackTimer(name(2), 60)
    await driver.swapFiles(name(2))
    await driver.restart(name(2))
    await untilServing([first, VERSION, OLD], 10_000)
    await driver.rollBack(name(2))
    const after = (await driver.observe()).members[1]
    expect(['activating', 'active']).toContain(after?.activeState)
    expect([undefined, OLD]).toContain(after?.status?.version)
    await untilServing([first, OLD, OLD], 10_000)
    const { mainPid } = (await driver.observe()).members[1]!
    await driver.rollBack(name(2))
    expect((await driver.observe()).members[1]?.mainPid).toBe(mainPid)

    await stage(2)
    await driver.startRollbackTimer(name(2), 2)
    await driver.swapFiles(name(2))
    await driver.restart(name(2))
    await sleep(900)
    await Promise.all([driver.rollBack(name(2)), driver.rollBack(name(2))])
    await untilServing([first, OLD, OLD], 10_000)
    await expect.poll(() => traces(2), { timeout: 5000 }).toBe('outcome\n')
    expect(await lab.on(2, `journalctl -q -t etcd-deploy -o cat | grep -c 'was not confirmed'`)).toBe('2\n')
  })

  test('a host rolls back without a restart if etcd never ran with the change', async () => {
    await stage(3)
    const { mainPid } = (await driver.observe()).members[2]!
    await driver.startRollbackTimer(name(3), 60)
    await driver.swapFiles(name(3))
    await driver.rollBack(name(3))
    expect((await driver.observe()).members[2]?.mainPid).toBe(mainPid)
    expect(await lab.on(3, 'readlink /opt/kube/bin/etcd')).toContain(OLD)
  })

  test('a host that lost power rolls back an unconfirmed change before etcd starts', async () => {
    const [first] = await versions()
    await stage(3)
    await driver.startRollbackTimer(name(3), 300)
    await driver.swapFiles(name(3))
    await lab.command('kill', '3')
    const down = [first, OLD, undefined]
    await untilServing(down, 10_000)
    expect((await driver.observe()).memberList).toHaveLength(3)
    await lab.command('boot', '3')
    use([session(1), session(2), ...(await members.connect([3]))])
    await untilServing([first, OLD, OLD], 15_000)
    expect(await changeState(session(3), members.desired.layout)).toBe('reverted')
    await expect.poll(() => traces(3), { timeout: 5000 }).toBe('outcome\n')
  })
})
