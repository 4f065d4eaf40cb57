import type { Site } from '../../src/host/site.js'
import { type Command, type CommandResult, OpenFailure } from '../../src/ssh/host-session.js'
import { siteOf } from '../host/site.js'

export const ok = (stdout: string): CommandResult => ({ code: 0, stdout, stderr: '' })
export const statusOf = (endpoint: string): string =>
  `[{"Endpoint":"${endpoint}","Status":{"header":{"cluster_id":1,"member_id":2},"version":"3.5.16","leader":2}}]`
const health = (endpoint: string): string => `[{"endpoint":"${endpoint}","health":true,"took":"1ms"}]`

interface Behaviour {
  /** Answers a command. Returning undefined gives the answer of a healthy host. */
  readonly run?: (command: Command, words: string) => Promise<CommandResult> | undefined
  readonly openTcp?: Site['openTcp']
}

/** A fake host whose SSH server forbids port forwarding, so that every query is a command. */
export const host = (member: string, { run, openTcp }: Behaviour = {}): { site: Site; ran: string[] } => {
  const ran: string[] = []
  const site = siteOf({
    member,
    target: `root@${member}:22`,
    run: (command) => {
      const words = (command.args ?? []).join(' ')
      const endpoint = /--endpoints=(\S+)/.exec(words)?.[1] ?? ''
      const what = /(endpoint status|endpoint health|member list)$/.exec(words)?.[1] ?? 'state'
      ran.push(`${what} ${endpoint}`.trim())
      const special = run?.(command, words)
      if (special) return special
      const answers: Readonly<Record<string, string>> = {
        state: 'ActiveState=active\nSubState=running\nMainPID=7\nNRestarts=0\n',
        'endpoint status': statusOf(endpoint),
        'endpoint health': health(endpoint),
        'member list':
          '{"header":{"cluster_id":1},"members":[{"ID":2,"name":"x","clientURLs":["https://x"]}]}',
      }
      return Promise.resolve(ok(answers[what]!))
    },
    hold: () => Promise.reject(new Error('not here')),
    openTcp: openTcp ?? (() => Promise.reject(new OpenFailure('prohibited', 'open failed'))),
    close: () => Promise.resolve(),
  })
  return { site, ran }
}
