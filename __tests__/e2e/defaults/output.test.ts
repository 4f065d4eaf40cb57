/**
 * Pins what a healthy deploy, check, backup and upgrade print, so that every new line is reviewed. A line that
 * the user cannot act on belongs in the debug log, or in a group that GitHub collapses.
 */
import { afterEach, beforeEach, expect, test } from 'vitest'
import { blocksOf } from '../../docs/quick-start.js'
import { LATEST, missingIn } from '../support/lab.js'
import { leadFromLast } from '../support/leader.js'
import type { Run } from './checker.js'
import { DEFAULT_RELEASE, HOSTS, newUser, type User } from './user.js'
import type { Event, WorkflowRun } from './workflow-run.js'

const [INIT = ''] = blocksOf('README.md', 'sh').filter((text) => text.startsWith('etcd-deploy '))
const [, , NEWER] = LATEST
const UPGRADE = `s/version: .*/version: ${NEWER}/`

let user: User

beforeEach(async ({ skip }) => {
  user = await newUser()
  skip(missingIn(user.lab, [DEFAULT_RELEASE, NEWER]).length > 0, "the lab's mirror lacks a release")
  await user.installHosts()
  await user.checker.check({ healthy: true }, () => user.init(INIT))
  user.useOwnSshKey()
})
afterEach(() => user.leave())

const addresses = (): readonly string[] => HOSTS.map((host) => user.lab.hosts[host - 1]!.address)

/** What differs between two runs, and its placeholder. */
const VARIABLE: readonly (readonly [RegExp, string])[] = [
  // These lines appear in CI only if the machine is slow.
  [/^The write gap was not measured for .* congested\n/gm, ''],
  [/^.*(?: so far\)|\.tar\.gz: [\d.]+ of .*)\n/gm, ''],
  // On a busy machine, a check can measure only an upper bound of the latencies.
  [/^Upper bound \(<\) .*\n(?: +.*\n)*|(?<= )<(?=\d)/gm, ''],
  [/http:\/\/[\w.:]+/g, 'http://SERVER'],
  [/\b[0-9a-f]{64}\b/g, 'DIGEST'],
  [/\b(?=\d*[a-f]|\d{13})[0-9a-f]{13,16}\b/g, 'ID'],
  [/\d{4}-?\d\d-?\d\dT[\d:]+Z|\d\d:\d\d:\d\d UTC/g, 'TIME'],
  [/(?:\d+ min )?\b\d+(?:\.\d+)? ?(?:ms|µs|s)\b(?! \(soak\)| by default)/g, 'DURATION'],
  [/\b\d+(?:\.\d+)?( of [\d.]+)? (?:bytes|[KM]iB|MB)\b/g, 'SIZE'],
  [/\b(revision |rev)\d+/g, '$1N'],
  [/\b\d+ d$/gm, 'N d'],
  // etcd may drop a write while the leadership moves, to whichever follower is ahead.
  [/(total: longest write gap DURATION).*/g, '$1'],
  [/(leadership transferred from \S+ to )\S+/g, '$1FOLLOWER'],
  [/(?<=\S) {2,}/g, '  '],
]

/** The hosts work in parallel in these groups. */
const PARALLEL = /(?<=^::group::(?:Bootstrap the cluster|Prepare the change)\n)[^]*?(?=\n::endgroup::)/gm

const normalized = (log: string): string => {
  const named = [
    ...addresses().map((address, index) => [address, `HOST${index + 1}`] as const),
    [user.home, '~'],
    [DEFAULT_RELEASE, 'DEFAULT'],
    [NEWER, 'NEWER'],
  ].reduce((text, [value, name]) => text.replaceAll(value, name), log)
  return VARIABLE.reduce((text, [pattern, name]) => text.replace(pattern, name), named)
    .replace(PARALLEL, (lines) => lines.split('\n').sort().join('\n'))
    .trim()
}

/** Collects the logs of runs, each of which must pass without a warning. */
const newTranscript = () => {
  const parts: string[] = []
  return {
    add: async (title: string, start: () => Promise<Run & Pick<WorkflowRun, 'actionLog'>>): Promise<void> => {
      const { log, actionLog = log } = await user.checker.check({ healthy: true }, start)
      parts.push(`### ${title}\n${normalized(actionLog)}\n`)
    },
    text: () => parts.join('\n'),
  }
}

/** The leader decides the order of restarts, and the host of a snapshot. */
const fixLeader = async (): Promise<void> => leadFromLast(addresses(), await user.connectApplication())

test('at a terminal, a healthy deploy, check, backup and upgrade print only the pinned lines', async () => {
  const transcript = newTranscript()
  // A terminal without a width wraps no line.
  const type = (title: string, command: string) =>
    transcript.add(`${title}: ${command}`, () => user.paste(`stty cols 0; ${command}`))
  await type('deploy', 'etcd-deploy deploy')
  await fixLeader()
  await type('check', 'etcd-deploy health')
  await type('backup', 'etcd-deploy backup')
  await user.paste(`sed -i '${UPGRADE}' etcd-clusters.yml`)
  await type('upgrade', 'etcd-deploy deploy')
  await expect(transcript.text()).toMatchFileSnapshot('output/terminal.txt')
})

test('in CI, a healthy deploy, check, backup and upgrade print only the pinned lines', async () => {
  const transcript = newTranscript()
  const run = (title: string, operation: string, event: Event) =>
    transcript.add(title, () => user.start(user.workflowFor(operation), event))
  await user.setUpGitHub()
  await run('deploy, after its plan', 'deploy', {
    name: 'workflow_dispatch',
    inputs: { 'cluster-state': 'new' },
  })
  await fixLeader()
  await run('backup', 'backup', { name: 'schedule' })
  await run('check', 'health', { name: 'schedule' })
  const approve = await user.mergeUnapproved(UPGRADE, (event) => run('pull request', 'plan', event))
  approve()
  await run('upgrade, after its plan', 'deploy', { name: 'push' })
  await expect(transcript.text()).toMatchFileSnapshot('output/ci.txt')
  expect(user.github.comments[0]!.body).toContain('## ✅ etcd production plan: upgrade the cluster from')
})
