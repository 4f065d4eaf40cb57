/** Inspects the members of a smoke test's cluster without using the action. */
import { expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { LEFT } from '../support/roll-kill.js'
import type { OwnCluster } from './own-cluster.js'
import { HOSTS, onAll, thrice } from './runs.js'

/** A shell command that stops a member and deletes its data. */
export const WIPE = 'systemctl stop etcd; rm -r /var/lib/etcd/member'

export const pids = (lab: Lab, service = 'etcd') => onAll(lab, `systemctl show -P MainPID ${service}`)

export const commandLines = (lab: Lab) =>
  onAll(lab, "tr '\\0' ' ' </proc/$(systemctl show -P MainPID etcd)/cmdline")

export const memberIds = async (cluster: OwnCluster) =>
  (await cluster.statuses()).map(({ header }) => header.member_id)

export const expectThreeVoters = async (cluster: OwnCluster): Promise<void> => {
  type List = { members: { name: string; isLearner?: true }[] }
  const { members } = await cluster.ask<List>(1, '/v3/cluster/member/list')
  expect(members.map(({ name, isLearner }) => isLearner ?? name).sort()).toEqual(HOSTS.map(cluster.name))
}

export const expectNothingLeft = (lab: Lab) =>
  expect.poll(() => onAll(lab, LEFT), { timeout: 60_000 }).toEqual(thrice(''))
