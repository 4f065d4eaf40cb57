// Prepares the host of a member that joins a cluster that another tool installed. Every step is idempotent.
import { firstStartPaths } from '../cluster/facts/paths.js'
import { parentOf, serviceGroupOf } from '../cluster/paths.js'
import { type FirstStartFiles, replaceFlagValues, withEtcdctlPair } from '../etcd/unit/rewrite-start.js'
import { Failure, RETRY } from '../failure.js'
import { describePaths, type EntryToPut, putEntries, reloadUnits } from '../host/entries.js'
import { ensureDirectories, ensureUser, putFiles } from '../host/files.js'
import type { CopiedInstallation, MemberSetup, NewFile } from '../plan/member-setup.js'
import { type ApplyContext, type HostContext, itemsWithHosts } from './context.js'
import { checkDisk } from './disk.js'
import { installRelease } from './installer.js'

/**
 * Prepares a joining host in another tool's layout. Creates the directories and, depending on `setup`, checks
 * the disk, writes a first-start drop-in, and copies the users and installation of an existing member (the
 * model). Reloads systemd and starts nothing. Throws Failure.
 */
export const setUpMember = async (
  context: ApplyContext,
  host: HostContext,
  setup: MemberSetup,
): Promise<void> => {
  const { dirs, installation, firstStart } = setup
  for (const user of installation?.users ?? []) await ensureUser(host.site, user)
  await putEntries(host.site, dirs)
  await ensureDirectories(host.site)
  if (dirs.length > 0) await checkDisk(context, host)
  if (firstStart) await writeFirstStartFiles(host, setup, firstStart)
  if (installation) await installLikeModelMember(context, host, setup, installation)
  await reloadUnits(host.site)
}

const installLikeModelMember = async (
  context: ApplyContext,
  host: HostContext,
  setup: MemberSetup,
  copy: CopiedInstallation,
): Promise<void> => {
  await installRelease(context, host)
  const files = [
    ...copy.caFiles,
    ...(await issuePairFiles(context, host, copy)),
    ...(await copyEnvironmentFiles(context, copy)),
    ...copy.files,
  ]
  await putEntries(host.site, [
    ...binaryCopyEntries(setup, copy),
    ...files.map((file) => ({ ...file, kind: 'file' as const })),
  ])
}

const writeFirstStartFiles = (
  { site }: HostContext,
  { layout }: MemberSetup,
  { dropIn, settings }: FirstStartFiles,
): Promise<void> => {
  const paths = firstStartPaths(layout)
  return putFiles(site, [
    {
      path: paths.settings,
      mode: '640',
      owner: 'root',
      group: serviceGroupOf(layout),
      content: settings,
    },
    { path: paths.dropIn, mode: '644', owner: 'root', group: 'root', content: dropIn },
  ])
}

/**
 * Copies etcd, etcdctl and etcdutl from this action's release to where another tool has its binaries. Links
 * would not work: that tool would write through them into the stored release.
 */
const binaryCopyEntries = (
  { layout }: MemberSetup,
  { etcdPath }: CopiedInstallation,
): readonly EntryToPut[] =>
  ['etcd', 'etcdctl', 'etcdutl'].map((tool) => ({
    kind: 'program',
    path: tool === 'etcd' ? etcdPath : `${parentOf(etcdPath)}/${tool}`,
    source: `${layout.binDir}/${tool}`,
    mode: '755',
    owner: 'root',
    group: 'root',
  }))

/**
 * Issues the keys and certificates of a joining member in another tool's layout, and returns them as files to
 * write. Each key comes first, so a host that has a certificate has its key.
 */
export const issuePairFiles = async (
  { fileProvider }: Pick<ApplyContext, 'fileProvider'>,
  { member }: HostContext,
  { pairs }: CopiedInstallation,
): Promise<readonly NewFile[]> => {
  const issued = pairs.map(async ({ key, certificate, request }) => {
    const { privateKeyPem, certificatePem } = await fileProvider.issue(member, request)
    return [
      { ...key, content: privateKeyPem() },
      { ...certificate, content: certificatePem },
    ]
  })
  return (await Promise.all(issued)).flat()
}

/**
 * Reads the model member's environment files, and returns them with the new member's values. Writes nothing.
 * Throws Failure if one is gone or unsafe.
 */
const copyEnvironmentFiles = async (
  context: ApplyContext,
  { model, environmentFiles, flags, etcdctlPair }: CopiedInstallation,
): Promise<readonly NewFile[]> => {
  const { site } = itemsWithHosts(context, [{ member: model, reason: '' }])[0]!.host
  const read = await describePaths(
    site,
    environmentFiles.map(({ path }) => ({ kind: 'text', path })),
  )
  return environmentFiles.map((file) => {
    const found = read.find(({ path, isUnsafe }) => path === file.path && !isUnsafe)
    if (!found)
      throw new Failure({ what: `${file.path} was removed during this run`, where: model, ...RETRY })
    const content = replaceFlagValues(found.content, flags)
    return { ...file, content: etcdctlPair ? withEtcdctlPair(content, etcdctlPair) : content }
  })
}
