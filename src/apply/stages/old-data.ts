import { removeOldDirectory } from '../../host/old-data.js'
import type { OldDataRemoval } from '../../plan/stages/old-data.js'
import { type ApplyContext, type HostContext, hostsOfItems, onAllHosts } from '../context.js'

export const removeOldData = (items: readonly OldDataRemoval[], context: ApplyContext): Promise<void> => {
  const hosts = hostsOfItems(context, items)
  const remove = async (host: HostContext): Promise<void> => {
    const { member, serviceName, paths } = items[hosts.indexOf(host)]!
    for (const path of paths) {
      await removeOldDirectory(host.site, { serviceName, path })
      context.say(`${member}: deleted ${path}`)
      await context.audit(host, `deleted ${path}, because of remove-old-data`)
    }
  }
  return onAllHosts(hosts, 'the snapshot is taken and verified', remove, context.signal)
}
