import { rateSandbox } from '../../host/unit-migration.js'
import type { Site } from '../../host/site.js'
import { membersInNewLayout, type Stage } from '../../plan/stage.js'
import type { Run } from '../run.js'

/**
 * Runs `work`, and reports the rating of `systemd-analyze security` before and after it, for each member that
 * these stages move to a new layout.
 */
export const withSandboxRatings = async (
  { ci, progress }: Run,
  stages: readonly Stage[],
  sites: Readonly<Record<'before' | 'after', readonly Site[]>>,
  work: () => Promise<void>,
): Promise<void> => {
  const isRated = ({ member }: Site): boolean => membersInNewLayout(stages).includes(member)
  const rated = sites.before.filter(isRated)
  if (rated.length === 0) return work()
  const before = await Promise.all(rated.map(rateSandbox))
  await work()
  const after = await Promise.all(sites.after.filter(isRated).map(rateSandbox))
  progress.exposure = rated.map(({ member }, index) => ({
    member,
    before: before[index]!,
    after: after[index]!,
  }))
  for (const one of progress.exposure)
    ci.info(`${one.member}: systemd-analyze security: ${one.before} before, ${one.after} after`)
}
