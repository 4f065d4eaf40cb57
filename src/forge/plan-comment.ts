/** The comment that holds a pull request's plan. Its first line records the commit and the digest. */
import { markerOf, ownPosts, type Post, type Repository } from './repository.js'

export interface PlannedCommit {
  readonly commit: string
  /** Empty if the plan failed. */
  readonly digest: string
}

export const planMarker = (subject: string, { commit, digest }: PlannedCommit): string =>
  `${markerOf(subject)} ${commit} ${digest} -->`

/** Reads only the marker at the start, because the rest of the comment contains text from hosts. */
export const parsePlanMarker = (body: string): PlannedCommit | undefined => {
  const [, commit, digest = ''] = /^<!-- etcd [^:\n]+: ([0-9a-f]{40,64}) ([0-9a-f]{64})? -->/.exec(body) ?? []
  return commit === undefined ? undefined : { commit, digest }
}

/** The digest of a plan, and those that the same plan has with another leader. */
export interface PlanDigests {
  /** Empty if the plan failed. */
  readonly digest: string
  readonly equivalentDigests?: readonly string[] | undefined
}

export const hasPlan = ({ body }: Post, { digest, equivalentDigests = [] }: PlanDigests): boolean =>
  digest !== '' && [digest, ...equivalentDigests].includes(parsePlanMarker(body ?? '')?.digest ?? '')

export const findPlanComment = async (
  repository: Repository,
  pull: number,
  subjects: readonly string[],
): Promise<Post | undefined> => {
  const comments = await repository.api.list<Post>(`${repository.path}/issues/${pull}/comments`)
  return ownPosts(repository, comments, subjects).at(-1)
}
