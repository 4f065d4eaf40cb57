import { describe, expect, it } from 'vitest'
import { Failure } from '../../src/failure.js'
import { isOutputSafeToLog } from '../../src/host/loggable-output.js'
import { sh } from '../../src/host/scripts.js'
import type { Command, CommandResult, HostSession } from '../../src/ssh/host-session.js'
import { withCancellation, withTranscript } from '../../src/ssh/wrappers.js'

const reason = new Failure({ what: 'the run was cancelled' })
const command: Command = { label: 'send etcd', script: 'true', timeoutMs: 1000 }
const done: CommandResult = { code: 0, stdout: '', stderr: '' }

/** Returns a session whose commands end only when the test ends them. */
const hosted = () => {
  const controller = new AbortController()
  const started: { end: (result: CommandResult) => void; fail: (error: Error) => void }[] = []
  const waiting = <T>(): Promise<T> =>
    new Promise((resolve, reject) =>
      started.push({ end: resolve as (result: CommandResult) => void, fail: reject }),
    )
  let closed = 0
  const session: HostSession = {
    member: 'etcd-1',
    target: 'root@10.0.0.1:22',
    run: waiting,
    hold: waiting,
    ping: () => Promise.resolve(),
    openTcp: waiting,
    close: () => {
      closed += 1
      return Promise.resolve()
    },
  }
  return {
    controller,
    started,
    closed: () => closed,
    session: withCancellation(session, controller.signal, 20),
  }
}

const METHODS: readonly (readonly [string, (session: HostSession) => Promise<unknown>])[] = [
  ['run', (session) => session.run(command)],
  ['hold', (session) => session.hold(command)],
  ['openTcp', (session) => session.openTcp('10.0.0.1', 2379, 1000)],
]

describe.each(METHODS)('a cancellable SSH session (%s)', (_, way) => {
  it('passes results and errors through until the run is cancelled', async () => {
    const { session, started } = hosted()
    const result = way(session)
    started[0]?.end(done)
    expect(await result).toBe(done)
    const failing = way(session)
    started[1]?.fail(new Error('lost'))
    await expect(failing).rejects.toThrow('lost')
  })

  it('starts nothing after a cancel', async () => {
    const { session, started, controller } = hosted()
    controller.abort(reason)
    await expect(way(session)).rejects.toBe(reason)
    expect(started).toHaveLength(0)
  })

  it('lets running work finish within the grace period', async () => {
    const { session, started, controller } = hosted()
    const result = way(session)
    controller.abort(reason)
    started[0]?.end(done)
    expect(await result).toBe(done)
  })

  it('abandons work that exceeds the grace period, and reports its outcome as unknown', async () => {
    const { session, controller } = hosted()
    const result = way(session)
    controller.abort(reason)
    await expect(result).rejects.toMatchObject({
      facts: { where: 'etcd-1 (root@10.0.0.1:22)', state: 'it is not known whether it took effect' },
    })
  })
})

it('a cancelled session can still be closed', async () => {
  const { session, controller, closed } = hosted()
  controller.abort(reason)
  await session.close()
  expect(closed()).toBe(1)
})

const told = async (
  command: Partial<Command>,
  run: () => Promise<CommandResult>,
): Promise<readonly string[]> => {
  const lines: string[] = []
  const session = { member: 'etcd-1', run } as unknown as HostSession
  const full = { label: 'read facts', script: sh['service-state'], timeoutMs: 1, ...command }
  await withTranscript(session, (line) => void lines.push(line.replace(/\d+ ms/, 'N ms')), isOutputSafeToLog)
    .run(full)
    .catch(() => undefined)
  return lines
}
const result = (more: Partial<CommandResult> = {}): Promise<CommandResult> =>
  Promise.resolve({ code: 0, stdout: '', stderr: '', ...more })

describe('the command transcript', () => {
  it('logs the label, arguments, exit status and output of a command', async () => {
    expect(
      await told({ args: ['/opt/kube', 'a b'] }, () =>
        result({ code: 3, stdout: 'one\n\ntwo\n', stderr: 'bad\n' }),
      ),
    ).toEqual([
      "etcd-1: read facts with /opt/kube 'a b': exit 3 after N ms",
      'etcd-1:   > one',
      'etcd-1:   > two',
      'etcd-1:   ! bad',
    ])
  })

  it('never logs stdin', async () => {
    expect(await told({ stdin: 'PRIVATE' }, () => result())).toEqual([
      'etcd-1: read facts and stdin: exit 0 after N ms',
    ])
  })

  it.each([
    ['pages of the WAL and the database', sh['data-excerpts']],
    ['rows of the database', sh['member-list-pages']],
    ['a raft snapshot, which has the keys of the v2 API', sh['raft-snapshot']],
    ['the journal', sh['service-journal']],
    ['the output of a script that is not known to be safe', 'cat "$1"'],
  ])('does not show %s', async (_, script) => {
    const lines = await told({ script }, () => result({ stdout: 'c2VjcmV0', stderr: 'bad row' }))
    expect(lines.slice(1)).toEqual([
      'etcd-1:   > 8 characters that are not shown',
      'etcd-1:   ! 7 characters that are not shown',
    ])
  })

  it('truncates long lines and long output', async () => {
    const stdout = `${'x'.repeat(1000)}\n`.repeat(100)
    const lines = await told({}, () => result({ stdout }))
    expect(lines).toHaveLength(1 + 30 + 1)
    expect(lines[1]).toBe(`etcd-1:   > ${'x'.repeat(300)}… (1000 characters)`)
    expect(lines.at(-1)).toBe('etcd-1:   > (70 more lines)')
  })

  it('logs a command whose outcome is unknown', async () => {
    expect(await told({}, () => Promise.reject(new Error('the connection is lost')))).toEqual([
      'etcd-1: read facts: the connection is lost (after N ms)',
    ])
  })

  it('replaces control characters in host output, so that it cannot start a new line', async () => {
    const lines = await told({}, () => result({ stdout: 'a\r::error::b\u001b[2J' }))
    expect(lines[1]).toBe('etcd-1:   > a ::error::b [2J')
  })
})
