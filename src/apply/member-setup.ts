/** Prepares the host of a joining member in another tool's layout. Each part may run again. */
import { firstStartPaths } from '../cluster/member-setup.js'
import { folderOf } from '../cluster/places.js'
import { type FirstStart, withValues } from '../etcd/rewrite-start.js'
import { Failure } from '../failure.js'
import { describePaths, type EntryToPut, putEntries, reloadUnits } from '../host/entries.js'
import { ensureDirectories, ensureUser, putFiles } from '../host/files.js'
import type { Copy, MemberSetup, NewFile } from '../plan/members/setup.js'
import { type ApplyContext, type HostContext, withHosts } from './context.js'
import { startDiskCheck } from './disk.js'
import { installRelease } from './release.js'

/** Carries out a setup, and starts nothing. Throws Failure. */
export const setUpMember = async (
  context: ApplyContext,
  host: HostContext,
  setup: MemberSetup,
): Promise<void> => {
  const { folders, copy, firstStart } = setup
  for (const user of copy?.users ?? []) await ensureUser(host.site, user)
  await putEntries(host.site, folders)
  await ensureDirectories(host.site)
  if (folders.length > 0) await startDiskCheck(context, host)()
  if (firstStart) await putFirstStart(host, setup, firstStart)
  if (copy) await putCopy(context, host, setup, copy)
  await reloadUnits(host.site)
}

const putCopy = async (
  context: ApplyContext,
  host: HostContext,
  setup: MemberSetup,
  copy: Copy,
): Promise<void> => {
  await installRelease(context, host)
  const files = [
    ...copy.caFiles,
    ...(await issuePairs(context, host, copy)),
    ...(await readEnvironment(context, copy)),
    ...copy.files,
  ]
  await putEntries(host.site, [
    ...programs(setup, copy),
    ...files.map((file) => ({ ...file, kind: 'file' as const })),
  ])
}

const putFirstStart = (
  { site }: HostContext,
  { layout }: MemberSetup,
  { dropIn, settings }: FirstStart,
): Promise<void> => {
  const paths = firstStartPaths(layout)
  return putFiles(site, [
    {
      path: paths.settings,
      mode: '640',
      owner: 'root',
      group: layout.adopted?.serviceGroup ?? '',
      content: settings,
    },
    { path: paths.dropIn, mode: '644', owner: 'root', group: 'root', content: dropIn },
  ])
}

/** Returns copies of the release's programs. The other tool would write through links into our store. */
const programs = ({ layout }: MemberSetup, { program }: Copy): readonly EntryToPut[] =>
  ['etcd', 'etcdctl', 'etcdutl'].map((tool) => ({
    kind: 'program',
    path: tool === 'etcd' ? program : `${folderOf(program)}/${tool}`,
    source: `${layout.binDir}/${tool}`,
    mode: '755',
    owner: 'root',
    group: 'root',
  }))

/** Issues a new member's pairs. Each key comes first, so a host that has a certificate has its key. */
export const issuePairs = async (
  { materials }: Pick<ApplyContext, 'materials'>,
  { member }: HostContext,
  { pairs }: Copy,
): Promise<readonly NewFile[]> => {
  const issued = pairs.map(async ({ key, certificate, request }) => {
    const { privateKeyPem, certificatePem } = await materials.issue(member, request)
    return [
      { ...key, content: privateKeyPem() },
      { ...certificate, content: certificatePem },
    ]
  })
  return (await Promise.all(issued)).flat()
}

/** Reads the model's environment files, and gives them the new member's values. */
const readEnvironment = async (
  context: ApplyContext,
  { model, environmentFiles, flags }: Copy,
): Promise<readonly NewFile[]> => {
  const { site } = withHosts(context, [{ member: model, reason: '' }])[0]!.host
  const read = await describePaths(
    site,
    environmentFiles.map(({ path }) => ({ kind: 'text', path })),
  )
  return environmentFiles.map((file) => {
    const found = read.find(({ path, isUnsafe }) => path === file.path && !isUnsafe)
    if (!found)
      throw new Failure({ what: `${file.path} was removed during this run`, where: model, next: 'run again' })
    return { ...file, content: withValues(found.content, flags) }
  })
}
