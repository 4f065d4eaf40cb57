import { trimEndMatching } from '../text.js'

/** Returns the page of a run on GitHub, Gitea or Forgejo, or an empty string if a variable is missing. */
export const githubRunUrl = (env: NodeJS.ProcessEnv, giteaVersion?: string): string => {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository, GITHUB_RUN_ID: id } = env
  if (!server || !repository || !id) return ''
  const run = runNumberInUrl(env, giteaVersion)
  // The list of runs is better than a link that may open another run.
  return `${trimEndMatching(server, /\//)}/${repository}/actions${run ? `/runs/${run}` : ''}`
}

/** Forgejo numbers runs per repository. So did Gitea before 1.26 (go-gitea/gitea pull request 36842). */
const runNumberInUrl = (env: NodeJS.ProcessEnv, giteaVersion = ''): string | undefined => {
  const { GITHUB_RUN_ID: id, GITHUB_RUN_NUMBER: number } = env
  if (env['FORGEJO_ACTIONS'] === 'true') return number
  if (env['GITEA_ACTIONS'] !== 'true' || id === number) return id
  const [, major, minor] = /^(\d+)\.(\d+)\./.exec(giteaVersion) ?? []
  if (major === undefined) return undefined
  return major === '1' && Number(minor) < 26 ? number : id
}
