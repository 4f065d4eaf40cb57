import { ensureDirectories, ensureUser } from '../../host/files.js'
import { stageUnitMigration } from '../../host/unit-migration.js'
import { tryFlags } from '../../host/release.js'
import type { StageItems } from '../../plan/stage.js'
import { adoptedHostOf } from '../../plan/state/adopted.js'
import { layoutOn } from '../../plan/state/installation.js'
import { obsoleteFiles } from '../../plan/state/old-unit.js'
import { type ApplyContext, type HostContext, onAllHosts } from '../context.js'
import { etcdBinary, flagsToTry } from '../release.js'
import { prepareHosts } from './bootstrap.js'

const UNTOUCHED = 'the members run as before'

/**
 * Creates the user, directories, release and certificates of a new layout on all hosts at once, beside those
 * in use. It touches no data. Throws Failure.
 */
export const prepareNewLayout = async (
  items: readonly StageItems['new-places'][],
  context: ApplyContext,
): Promise<void> => {
  const hosts = context.hosts.filter(({ member }) => items.some((item) => item.member === member.name))
  const makeDirectories = async ({ site }: HostContext): Promise<void> => {
    await ensureUser(site, site.layout.serviceUser)
    // The data keeps its owner until its member is stopped.
    await ensureDirectories({ ...site, layout: { ...site.layout, dataDir: '', walDir: '' } })
  }
  await onAllHosts(hosts, UNTOUCHED, makeDirectories, context.signal)
  await prepareHosts(
    items.filter(({ act }) => act === 'install-release' || act === 'place-certificates'),
    context,
  )
}

/** Stages the restart of a member into a new layout, once etcd has accepted its flags. Throws Failure. */
export const stageNewLayout = async (
  { desired, observed }: ApplyContext,
  { member, site, unit }: HostContext,
): Promise<void> => {
  const [{ layout }, { release }] = [site, desired]
  const host = adoptedHostOf(observed, member)
  await tryFlags(site, { binary: etcdBinary(layout), version: release.version, flags: flagsToTry(unit()) })
  await stageUnitMigration(site, {
    from: layoutOn(host, layout),
    unit: unit().text,
    obsolete: obsoleteFiles(host, layout),
  })
}
