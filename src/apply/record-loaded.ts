import { overridePaths, tlsFilePaths } from '../cluster/paths.js'
import { errorSentence } from '../failure.js'
import { recordLoadedFiles } from '../host/loaded-files.js'
import type { Site } from '../host/site.js'
import { membersIn, type Stage } from '../plan/stage.js'
import type { ApplyContext, StageContext } from './context.js'

/**
 * Records which files the verified and the new members have loaded, so that later plans can compare contents.
 * An error does not fail the run: without a record, plans compare timestamps.
 */
export const recordWhatMembersLoaded = async (
  stages: readonly Stage[],
  context: StageContext & Partial<Pick<ApplyContext, 'plan'>>,
): Promise<void> => {
  // The stage `confirm` has already written the record, with the command that removes the bootstrap marker.
  const recorded = membersIn(context.plan?.stages ?? [], 'confirm')
  const running = membersIn(stages, 'verify', 'join').filter((member) => !recorded.includes(member))
  await Promise.all(
    context.hosts
      .filter(({ site }) => running.includes(site.member))
      .map(({ site }) =>
        recordLoadedFiles(site, filesReadAtStart(site, context)).catch((error: unknown) =>
          context.debug(errorSentence(error)),
        ),
      ),
  )
}

export const filesReadAtStart = ({ member, layout }: Site, { observed }: StageContext): readonly string[] => {
  if (layout.adopted === undefined) return [tlsFilePaths(layout).ca]
  const { ca, peerCa } = layout.adopted.files
  const config = observed.hosts.find((host) => host.member === member)?.adopted?.config?.path ?? ''
  return [...new Set([ca.path, peerCa.path, config, overridePaths(layout).config])].filter(Boolean)
}
