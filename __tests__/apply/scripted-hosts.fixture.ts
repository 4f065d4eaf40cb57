import { Failure } from '../../src/failure.js'
import type { Site } from '../../src/host/site.js'
import type { Item, Stage } from '../../src/plan/stage.js'
import type { Command } from '../../src/ssh/host-session.js'
import { names } from '../plan/fixtures.js'
import { type Answer, hostsThat } from './context.fixture.js'

export interface Call {
  /** The position of the member, from 1. */
  readonly host: number
  /** The label of the command or, for etcdctl, its subcommand and arguments without flags. */
  readonly what: string
  readonly args: readonly string[]
  readonly stdin: unknown
}

export type Script = (call: Call) => Answer | undefined

export const ALL: readonly Item[] = names.map((member) => ({ member, reason: '' }))
export const FAILS: Answer = { code: 1, stderr: 'Error: it failed\n' }
export const ACTIVE: Answer = { stdout: 'LoadState=loaded\nActiveState=active\nSubState=running\n' }
export const json = (value: unknown): Answer => ({ stdout: JSON.stringify(value) })

/** Gives `answer` to the calls that match, such as `2 stop the old member`. */
export const answering =
  (call: RegExp, answer: Answer = FAILS): Script =>
  ({ host, what }) =>
    call.test(`${host} ${what}`) ? answer : undefined

const endpointOf = ({ args }: Call): string => /--endpoints=(\S+)/.exec(args.join(' '))?.[1] ?? ''

export const statusReply = (call: Call, status: object = {}, header: object = {}): Answer =>
  json([
    {
      Endpoint: endpointOf(call),
      Status: {
        header: { cluster_id: 0xc1, member_id: call.host, revision: 50, ...header },
        version: '3.6.14',
        leader: 1,
        dbSize: 1000,
        ...status,
      },
    },
  ])

export const hashReply = (call: Call, hash: number, revision = 50, compacted = 0): Answer =>
  json([{ Endpoint: endpointOf(call), HashKV: { header: { revision }, hash, compact_revision: compacted } }])

export const healthReply = (call: Call, error = ''): Answer =>
  json([{ endpoint: endpointOf(call), health: error === '', took: '1ms', error }])

const describeCommand = ({ label, args = [] }: Command): string => {
  if (!/^(?:run etcd|ask the new member)/.test(label)) return label
  const program = args.findLastIndex((arg) => /\/etcd(?:ctl|utl)$/.test(arg))
  return args
    .slice(program + 1)
    .filter((arg) => /^[^-/]/.test(arg))
    .join(' ')
}

/**
 * Three fake hosts on which the first of the `scripts` that answers a command decides; otherwise it succeeds.
 * After `cancel`, only the cleanup sessions work, as in a real run.
 */
export const scriptedHosts = (scripts: readonly Script[], stages: readonly Stage[] = []) => {
  const calls: Call[] = []
  const controller = new AbortController()
  const { context, said } = hostsThat(undefined, { stages })
  const note = (member: string, what: string, { args = [], stdin }: Partial<Command> = {}) => {
    const call = { host: names.indexOf(member) + 1, what, args, stdin }
    calls.push(call)
    const answer = scripts.reduce<Answer | undefined>((found, script) => found ?? script(call), undefined)
    return { code: 0, stdout: '', stderr: '', ...answer }
  }
  const connect = (site: Site, signal?: AbortSignal): Site => {
    const run = async (command: Command) => {
      signal?.throwIfAborted()
      const result = note(site.member, describeCommand(command), command)
      command.stdout?.write(result.stdout)
      return result
    }
    const hold = async (command: Command) => {
      await run(command)
      return { ended: Promise.resolve(), release: async () => void note(site.member, 'release') }
    }
    return { ...site, run, hold }
  }
  return {
    calls,
    said,
    cancel: (): undefined => void controller.abort(),
    /** Lists the calls whose description matches, each as "HOST WHAT". */
    ran: (what = /./): readonly string[] =>
      calls.filter((call) => what.test(call.what)).map((call) => `${call.host} ${call.what}`),
    argsOf: (what: RegExp) => calls.filter((call) => what.test(call.what)).map(({ args }) => args),
    context: {
      ...context,
      desired: { ...context.desired, health: { ...context.desired.health, timeoutMs: 0 } },
      signal: controller.signal,
      hosts: context.hosts.map((host) => ({ ...host, site: connect(host.site, controller.signal) })),
      cleanupSites: context.cleanupSites.map((site) => connect(site)),
      restoreHook: async (when: string, { name }: { readonly name: string }) => {
        if (note(name, `${when}-member`).code !== 0) throw new Failure({ what: 'the hook failed' })
      },
    },
  }
}

/** Returns the calls that each of these steps makes on all three hosts, one step after the other. */
export const onAll = (...steps: readonly string[]): readonly string[] =>
  steps.flatMap((step) => [1, 2, 3].map((host) => `${host} ${step}`))
