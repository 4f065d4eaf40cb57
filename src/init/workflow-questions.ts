/** The questions of `init` about how a cluster is deployed: its workflows and its wave. */
import { type CommandLine, INIT_FLAGS } from '../command-line/arguments.js'
import { Failure } from '../failure.js'
import { type ClusterEntry, MAX_WAVE } from '../inputs/clusters-file.js'
import type { InitRequest } from './types.js'
import { askQuestion, type Dialog } from './dialog.js'
import type { Remotes } from './repository.js'
import { detectServer } from './server.js'
import { secretPrefix } from './workflows.js'

interface CiQuestion {
  readonly heading: string
  readonly choices: Readonly<Record<InitRequest['ci'], string>>
  readonly ifAlone: string
}

const ON_GITHUB: CiQuestion = {
  heading: 'init can write workflows to plan, deploy, check health and back up:',
  choices: {
    'github-review': 'a second person approves each deploy in its pull request',
    github: 'required reviewers approve it (public repository or Enterprise)',
    none: 'no workflows; you deploy with the CLI',
  },
  ifAlone: 'If you work alone and cannot use required reviewers, there is no approval gate:',
}

const ON_GITEA: CiQuestion = {
  heading: 'Gitea and Forgejo have no environments, so init can write these workflows:',
  choices: { ...ON_GITHUB.choices, github: 'a merge deploys without approval' },
  ifAlone: 'If you work alone, there is no approval gate:',
}

const askCi = async (
  given: string | undefined,
  dialog: Dialog,
  { heading, choices, ifAlone }: CiQuestion,
): Promise<InitRequest['ci']> => {
  const suggested = INIT_FLAGS.ci.default
  if (given === undefined && dialog.prompt) {
    const lines = Object.entries(choices).map(([name, meaning]) => `  ${name.padEnd(15)}${meaning}`)
    dialog.print([heading, ...lines, ifAlone, `keep ${suggested}, and deploy from your terminal.`].join('\n'))
  }
  const check = (answer: string): void => {
    if (!Object.hasOwn(choices, answer))
      throw new Failure({ what: 'ci must be github, github-review or none' })
  }
  return (await askQuestion(dialog, { text: 'Workflows', given, suggested, check })) as InitRequest['ci']
}

interface Repository extends Pick<InitRequest, 'cluster' | 'root'> {
  readonly remotes: Remotes
  readonly others: readonly ClusterEntry[]
}

export const askJobSettings = async (
  { flags }: CommandLine,
  { cluster, root, remotes, others }: Repository,
  dialog: Dialog,
): Promise<Pick<InitRequest, 'ci' | 'server' | 'actionRef' | 'runsOn' | 'environment'>> => {
  const givenCi = flags.get('ci')?.at(-1)
  const isKnownGitea = detectServer(root, flags.get('uses')?.at(-1) ?? '', remotes) === 'gitea'
  let ci = await askCi(givenCi, dialog, isKnownGitea ? ON_GITEA : ON_GITHUB)
  const askFor = (
    flag: keyof typeof INIT_FLAGS,
    text: string,
    pattern: RegExp,
    expected: string,
  ): Promise<string> =>
    askQuestion(ci === 'none' ? { ...dialog, prompt: undefined } : dialog, {
      text,
      given: flags.get(flag)?.at(-1) ?? (flag === 'environment' ? `etcd-${cluster}` : undefined),
      suggested: INIT_FLAGS[flag].default,
      check: (answer) => {
        if (!pattern.test(answer)) throw new Failure({ what: `${flag} must be ${expected}` })
      },
    })
  const actionRef = await askFor(
    'uses',
    'Repository and version of this action',
    /^(?:[\w.:-]+\/[\w./:-]+@[\w./-]+|\.\/[\w./-]*)$/,
    'OWNER/REPO@REF',
  )
  const server = detectServer(root, actionRef, remotes)
  if (server === 'enterprise' && ci !== 'none')
    dialog.print(
      'Warning: no remote is on github.com, so init assumes GitHub Enterprise Server. On Gitea or Forgejo, ' +
        'these workflows are unsafe: give the full URL of this action instead (--uses).',
    )
  if (server === 'gitea' && !isKnownGitea && ci === 'github') ci = await askCi(givenCi, dialog, ON_GITEA)
  const runsOn = await askFor(
    'runs-on',
    'Label of a runner that reaches the hosts',
    /^\w[\w.-]*(?:, *\w[\w.-]*)*$/,
    'a label of letters, digits, dots and dashes, or several with commas',
  )
  const environment = await askFor(
    'environment',
    'GitHub environment for the secrets',
    /^\w[\w.-]*$/,
    'one word of letters, digits, dots and dashes',
  )
  if (server === 'gitea' && ci !== 'none') checkSecretPrefix(secretPrefix(environment), others)
  return { ci, server, actionRef, runsOn, environment }
}

/** Throws Failure if Gitea would reject the secret names, or if another cluster has the same prefix. */
const checkSecretPrefix = (prefix: string, others: readonly ClusterEntry[]): void => {
  const next = 'choose another prefix for their names (--environment)'
  if (/^(?:\d|GITEA_|GITHUB_|FORGEJO_)/.test(prefix))
    throw new Failure({ what: `the names of secrets must not start with ${prefix}`, next })
  const other = others.find(({ name }) => secretPrefix(`etcd-${name}`) === prefix)
  if (other)
    throw new Failure({ what: `this cluster would share its secrets with the cluster ${other.name}`, next })
}

/** .github/workflows/fleet.yml refuses to deploy a file with more waves. */
const FLEET_WAVES = 5

/**
 * Asks for the new cluster's wave: its position in the order of `deploy --all`. Returns undefined for
 * the first cluster, unless `--wave` is given.
 */
export const askWave = async (
  { flags }: CommandLine,
  others: readonly ClusterEntry[],
  dialog: Dialog,
): Promise<number | undefined> => {
  const given = flags.get('wave')?.at(-1)
  if (given === undefined && others.length === 0) return undefined
  const waves = [...new Set(others.map(({ wave }) => wave))].sort((a, b) => a - b)
  if (given === undefined && dialog.prompt) {
    dialog.print('deploy --all starts with the lowest wave, and changes the clusters of a wave')
    dialog.print('at the same time. You can reorder the waves in the cluster file later.')
    for (const wave of waves)
      dialog.print(
        `  wave ${wave}: ${others.flatMap((one) => (one.wave === wave ? one.name : [])).join(', ')}`,
      )
  }
  const next = (waves.at(-1) ?? 0) + (waves.length < FLEET_WAVES ? 1 : 0)
  const answer = await askQuestion(dialog, {
    text: 'Wave of this cluster',
    given,
    suggested: String(Math.min(next, MAX_WAVE)),
    check: (text) => {
      if (!/^[1-9]\d*$/.test(text) || Number(text) > MAX_WAVE)
        throw new Failure({ what: `wave must be a whole number from 1 to ${MAX_WAVE}` })
    },
  })
  return Number(answer)
}
