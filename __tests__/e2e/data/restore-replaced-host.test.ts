/** A member name is in `hosts` with a new address, so `gone-members` does not accept that name. */
import { expect, onTestFinished, test } from 'vitest'
import { finding, findingsOf } from '../support/findings.js'
import { resetHosts } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { ALL_ASIDE, killRun, restorable } from '../support/restoring.js'
import { secondAddress } from '../support/second-address.js'

const WAIT_FOR_RECORD =
  "timeout 30 sh -c 'until [ -f /var/lib/etcd-deploy/etcd/restore ]; do sleep 0.1; done'"

const renameAdvice = (name: string) =>
  finding('member-may-return', name, `give ${name} a new name= in hosts and add ${name} to gone-members`)

const withDownloadedSnapshot = async () => {
  const cluster = await restorable()
  onTestFinished(() => cluster.leave())
  const restore = cluster.asking({ 'restore-from': await cluster.download() })
  const withNewHost = (name: string) => ({
    ...restore,
    hosts: `${[1, 2, 4].map(cluster.address).join('\n')} name=${name}`,
  })
  return { cluster, restore, withNewHost, lost: cluster.name(3) }
}

test('a restore onto a replaced host succeeds with the advised member ID in gone-members', async () => {
  const { cluster, withNewHost, lost } = await withDownloadedSnapshot()
  await resetHosts(cluster.lab, [3])
  const findings = findingsOf(failed(await cluster.go('', withNewHost(lost))))
  expect(findings).toEqual([finding('member-may-return', lost)])
  const id = /add ([\da-f]+) to gone-members/.exec(findings[0]!.next)![1]!
  await cluster.succeed({ ...withNewHost(lost), 'gone-members': id })
  await cluster.expectRestored([1, 2, 4])
}, 400_000)

test('an interrupted restore onto a replaced host succeeds with the advised new member name', async () => {
  const { cluster, restore, withNewHost, lost } = await withDownloadedSnapshot()
  await killRun(cluster, await cluster.inputs('', restore), ALL_ASIDE)
  await resetHosts(cluster.lab, [3])
  expect(findingsOf(failed(await cluster.go('', withNewHost(lost))))).toEqual([renameAdvice(lost)])
  await cluster.succeed({ ...withNewHost('replacement'), 'gone-members': lost })
  await cluster.expectRestored([1, 2, 4])
}, 400_000)

/** Kills a restore at a command on the third host, which then loses the address that it had in `hosts`. */
const interruptedAndMoved = async (point: readonly [string, number]) => {
  const cluster = await restorable()
  onTestFinished(() => cluster.leave())
  const [moved, own] = [cluster.name(3), cluster.address(3)]
  const former = secondAddress(own)
  const withThird = (name: string, address = own) =>
    cluster.asking({ hosts: `${[1, 2].map(cluster.address).join('\n')}\n${address} name=${name} ssh=${own}` })
  await cluster.lab.on(3, `ip address replace ${former}/24 dev eth0`)
  const inputs = await cluster.inputs('', withThird(moved, former))
  await killRun({ ...cluster, hosts: [3] }, inputs, point, () => cluster.lab.on(1, WAIT_FOR_RECORD))
  await cluster.lab.on(3, `ip address del ${former}/24 dev eth0`)
  return { cluster, withThird, moved }
}

test('an interrupted restore resumes on a host with a new address if that host has recorded the restore', async () => {
  const { cluster, withThird, moved } = await interruptedAndMoved(ALL_ASIDE)
  await cluster.succeed(withThird(moved))
  await cluster.expectRestored()
}, 400_000)

test('an interrupted restore resumes with the advised new member name if a host changed its address before recording the restore', async () => {
  const { cluster, withThird, moved } = await interruptedAndMoved(['record the restore as begun', 1])
  expect(findingsOf(failed(await cluster.go('', withThird(moved))))).toEqual([renameAdvice(moved)])
  await cluster.succeed({ ...withThird('renamed'), 'gone-members': moved })
  await cluster.expectRestored()
}, 400_000)
