/** A new host takes the member name of a lost one, so `gone-members` does not accept that name. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { expect, onTestFinished, test } from 'vitest'
import { finding, findingsOf } from '../support/findings.js'
import { resetHosts } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { killRun, restorable } from '../support/restoring.js'

const withDownloadedSnapshot = async () => {
  const cluster = await restorable()
  onTestFinished(() => cluster.leave())
  const directory = await mkdtemp(`${tmpdir()}/restore-`)
  onTestFinished(() => rm(directory, { recursive: true }))
  await cluster.backUp({ 'snapshot-download': directory })
  const restore = cluster.asking({ 'restore-from': `${directory}/${cluster.state.snapshot}` })
  const withNewHost = (name: string) => ({
    ...restore,
    hosts: `${[1, 2, 4].map(cluster.address).join('\n')} name=${name}`,
  })
  return { cluster, restore, withNewHost, lost: cluster.name(3) }
}

test('a restore passes with the member ID that the refusal advises', async () => {
  const { cluster, withNewHost, lost } = await withDownloadedSnapshot()
  await resetHosts(cluster.lab, [3])
  const findings = findingsOf(failed(await cluster.go('', withNewHost(lost))))
  expect(findings).toEqual([finding('member-may-return', lost)])
  const id = /add ([\da-f]+) to gone-members/.exec(findings[0]!.next)![1]!
  await cluster.succeed({ ...withNewHost(lost), 'gone-members': id })
  await cluster.expectRestored([1, 2, 4])
}, 400_000)

test('an interrupted restore passes with the new name that the refusal advises', async () => {
  const { cluster, restore, withNewHost, lost } = await withDownloadedSnapshot()
  await killRun(cluster, await cluster.inputs('', restore), ['start the new member without clients', 1])
  await resetHosts(cluster.lab, [3])
  expect(findingsOf(failed(await cluster.go('', withNewHost(lost))))).toEqual([
    finding('member-may-return', lost, `give ${lost} a new name= in hosts and add ${lost} to gone-members`),
  ])
  await cluster.succeed({ ...withNewHost('replacement'), 'gone-members': lost })
  await cluster.expectRestored([1, 2, 4])
}, 400_000)
