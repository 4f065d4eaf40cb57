import { describe, expect, it } from 'vitest'
import { applyStages } from '../../../src/apply/apply-stages.js'
import type { Stage } from '../../../src/plan/stage.js'
import { ALL, answering, onAll, type Script, scriptedHosts, statusReply } from '../scripted-hosts.fixture.js'

const MARKER = '/var/lib/etcd-deploy/etcd/downgrade'
const CHANGES = /^downgrade (?:enable|cancel)|\/downgrade$/

/**
 * Applies a stage to 3.6 members that follow `downgrade enable` and `downgrade cancel`. The run is cancelled
 * when the second member reports the downgrade if `isCancelled` is set; the third never converts its data then.
 */
const apply = (kind: Stage['kind'], { script, isCancelled, isEnabled = false }: Options = {}) => {
  const members: Script = (call): ReturnType<Script> => {
    if (/^downgrade (?:enable|cancel)/.test(call.what)) isEnabled = call.what.includes('enable')
    if (call.what !== 'endpoint status') return undefined
    if (isCancelled && isEnabled && call.host === 3) hosts.cancel()
    const storageVersion = isEnabled && !(isCancelled && call.host === 3) ? '3.5.0' : '3.6.0'
    return statusReply(call, {
      storageVersion,
      downgradeInfo: { enabled: isEnabled, targetVersion: '3.5.0' },
    })
  }
  const hosts = scriptedHosts(script ? [script, members] : [members])
  const { desired } = hosts.context
  const done = applyStages('deploy', [{ kind, items: ALL } as Stage], {
    ...hosts.context,
    desired: { ...desired, release: { ...desired.release, version: '3.5.33' } },
    credentials: [],
  })
  return { ...hosts, done, isEnabled: () => isEnabled }
}

interface Options {
  readonly script?: Script
  readonly isCancelled?: boolean
  readonly isEnabled?: boolean
}

const ENABLED = [...onAll(`write ${MARKER}`), '1 downgrade enable 3.5.0']
const CANCELLED = ['1 downgrade cancel', ...onAll(`remove ${MARKER}`)]

describe('a downgrade of the storage version', () => {
  it('is recorded on every host before it is enabled', async () => {
    const { done, ran } = apply('enable-downgrade')
    await done
    expect(ran(CHANGES)).toEqual(ENABLED)
  })

  it('is cancelled if the run ends before every member has converted its data', async () => {
    const { done, ran } = apply('enable-downgrade', { isCancelled: true })
    await expect(done).rejects.toThrow('aborted')
    expect(ran(CHANGES)).toEqual([...ENABLED, ...CANCELLED])
  })

  it('is cancelled at the end if it is still enabled', async () => {
    const { done, ran } = apply('end-downgrade', { isEnabled: true })
    await done
    expect(ran(CHANGES)).toEqual(CANCELLED)
  })

  it.each([
    ['etcd ignores the cancellation', answering(/downgrade cancel/)],
    ['only a minority confirms the cancellation', answering(/^[23] endpoint status/)],
  ])('keeps its markers and fails if %s', async (_, script) => {
    const { done, ran } = apply('end-downgrade', { isEnabled: true, script })
    await expect(done).rejects.toThrow('is still enabled')
    expect(ran(/^remove/)).toEqual([])
  })
})

describe('the temporary downgrade that makes members save a raft snapshot', () => {
  it('is not enabled while a member is down', async () => {
    const { done, ran } = apply('save-snapshots', { script: answering(/^3 endpoint status/) })
    await expect(done).rejects.toThrow('only while all of them are up')
    expect(ran(CHANGES)).toEqual([])
  })

  it('is cancelled if a snapshot cannot be checked', async () => {
    const { done, ran } = apply('save-snapshots', { script: answering(/^3 read its newest raft snapshot/) })
    await expect(done).rejects.toThrow('left no downgrade enabled')
    expect(ran(CHANGES)).toEqual([...ENABLED, ...CANCELLED])
  })

  it('does not cancel a downgrade that somebody else has enabled', async () => {
    const script = answering(/downgrade enable/, { code: 1, stderr: 'Error: downgrade job in progress' })
    const { done, isEnabled } = apply('save-snapshots', { script, isEnabled: true })
    await expect(done).rejects.toThrow('downgrade job in progress')
    expect(isEnabled()).toBe(true)
  })
})

describe('an etcdctl from before 3.6, which a manual upgrade has left,', () => {
  const unknown = { code: 1, stderr: 'Error: unknown command "downgrade" for "etcdctl"' }

  it.each(['save-snapshots', 'enable-downgrade'] as const)(
    'ends %s at once if every host has it',
    async (kind) => {
      const { done, ran } = apply(kind, { script: answering(/ downgrade /, unknown) })
      await expect(done).rejects.toThrow(/from before 3\.6.*replace etcdctl/s)
      expect(ran(/^downgrade (?:validate|enable)/)).toHaveLength(kind === 'save-snapshots' ? 9 : 3)
    },
  )

  it("is replaced by another host's", async () => {
    const { done, ran } = apply('enable-downgrade', { script: answering(/^1 downgrade /, unknown) })
    await done
    expect(ran(/^downgrade enable/)).toEqual(['1 downgrade enable 3.5.0', '2 downgrade enable 3.5.0'])
  })
})
