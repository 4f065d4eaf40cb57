import { disposeOfData, shutDownMember } from '../../host/destroy.js'
import { readPastRevision } from '../../observe/past-revision.js'
import type { Item, StageItems } from '../../plan/stage.js'
import type { Destruction } from '../../plan/stages/destroy.js'
import { fileTimestamp } from '../../time/format.js'
import { hostsOfItems, type MemberAtSite, onAllHosts, type StageContext } from '../context.js'

/**
 * Runs one step of `destroy` on the hosts of all items at once, and writes the clause that `work` returns to
 * the log and the host's journal. Throws Failure with `state`, or Error if the destroy was not confirmed.
 */
const runDestroyStepOnHosts = <I extends Item>(
  items: readonly I[],
  context: StageContext,
  state: string,
  work: (item: I, host: MemberAtSite, clusterId: string) => Promise<string>,
): Promise<void> => {
  const clusterId = context.desired.destroy?.confirm
  if (!clusterId) throw new Error('destroy was not confirmed')
  const hosts = hostsOfItems(context, items)
  const report = async (host: MemberAtSite): Promise<void> => {
    const done = await work(items[hosts.indexOf(host)]!, host, clusterId)
    context.say(`${host.member.name}: ${done}`)
    await context.audit(host, `destroy cluster ${clusterId}: ${done}`)
  }
  return onAllHosts(hosts, `${state}, and the same inputs continue from there`, report, context.signal)
}

/**
 * Stops and disables all members, after each host has recorded its member's directories, cluster ID and
 * revision for a later restore. Throws Failure.
 */
export const shutDownMembers = (
  items: readonly StageItems['shut-down'][],
  context: StageContext,
): Promise<void> =>
  runDestroyStepOnHosts(
    items,
    context,
    'some members may be stopped, this run has not touched any data',
    async ({ home }, { site }, id) => {
      await shutDownMember(site, home, id, await readPastRevision(site, { ...home, clusterId: id }))
      return `${home.serviceName}.service is stopped and disabled`
    },
  )

/**
 * Renames the data of all members to keep it as old data, or deletes it, and removes this action's unit and
 * drop-ins. Throws Failure.
 */
export const disposeOfAllData = (items: readonly Destruction[], context: StageContext): Promise<void> =>
  runDestroyStepOnHosts(items, context, 'all members were stopped', async (item, { site }, clusterId) => {
    const at = context.startedAt
    await disposeOfData(site, { ...item, clusterId, at })
    return item.act === 'delete'
      ? 'its data is deleted'
      : `any data that it had is kept as ${item.home.dataDir}/member.removed-${clusterId}-${fileTimestamp(at)}`
  })
