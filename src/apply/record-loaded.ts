import { errorSentence } from '../failure.js'
import { recordLoadedFiles } from '../host/loaded-files.js'
import { membersIn, type Stage } from '../plan/stage.js'
import type { ApplyContext, StageContext } from './context.js'
import { installerFor } from './installer.js'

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
        recordLoadedFiles(site, installerFor(site).filesReadAtStart(site, context.observed)).catch(
          (error: unknown) => context.debug(errorSentence(error)),
        ),
      ),
  )
}
