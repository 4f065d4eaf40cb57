import { DEFRAGMENT_RULES, defragmentEngine } from '../../src/engine/defragment.js'
import type {
  ClusterDriver,
  ClusterView,
  MemberView,
  RolloutPolicy,
  RolloutTask,
} from '../../src/engine/driver.js'
import { createDataMoveEngine } from '../../src/engine/members.js'
import { createRenewalEngine, RENEW_RULES } from '../../src/engine/renew.js'
import { RESTART_RULES, type RestartDriver, restartEngine } from '../../src/engine/restart.js'
import { rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { POLICY, setUp } from './rolling.fixture.js'

export type Operation = 'roll' | 'restart' | 'reboot' | 'defragment' | 'renew' | 'move'

export type ViewChange = (view: ClusterView) => ClusterView

export const withMember =
  (name: string, change: Partial<MemberView>, status: Partial<MemberView['status']> = {}): ViewChange =>
  (view) => ({
    ...view,
    members: view.members.map((member) =>
      member.name === name
        ? { ...member, status: member.status && { ...member.status, ...status }, ...change }
        : member,
    ),
  })

export const notReady = (name: string): ViewChange => withMember(name, { ready: false })

export const rejecting = (message: string) => (): Promise<never> => Promise.reject(new Error(message))

export interface Overrides {
  readonly driver?: Partial<ClusterDriver>
  readonly hosts?: Partial<RestartDriver>
  readonly policy?: Partial<RolloutPolicy>
  readonly task?: Partial<RolloutTask>
  readonly members?: Readonly<Record<string, Partial<RolloutTask['members'][number]>>>
  readonly rules?: typeof RESTART_RULES
}

/**
 * One operation on a healthy simulated cluster led by etcd-1, so that the order is etcd-2, etcd-3, etcd-1.
 * `events` lists the finished calls, such as `swap etcd-2`; the hooks are `before` and `after`.
 */
export const operationOn = (act: Operation, { size = 3, version = '3.5.16' } = {}) => {
  const { cluster, run, task } = setUp(Array<'good'>(size).fill('good'), version)
  const controller = new AbortController()
  const events: string[] = []
  const triggers = new Map<string, () => void>()
  let changeView: ViewChange = (view) => view
  const noted = async <T>(event: string, call?: Promise<T>): Promise<T> => {
    const result = await call
    events.push(event)
    triggers.get(event)?.()
    triggers.delete(event)
    return result as T
  }
  const observe: ClusterDriver['observe'] = async (hosts) => changeView(await run.driver.observe(hosts))
  const recording = (driver: ClusterDriver): ClusterDriver => ({
    ...driver,
    runHook: (when, member) => noted(`${when} ${member}`, driver.runHook(when, member)),
    startRollbackTimer: (member, seconds) =>
      noted(`arm ${member}`, driver.startRollbackTimer(member, seconds)),
    swapFiles: (member) => noted(`swap ${member}`, driver.swapFiles(member)),
    restart: (member) => noted(`restart ${member}`, driver.restart(member)),
    confirmChange: (member, ...rest) => noted(`confirm ${member}`, driver.confirmChange(member, ...rest)),
    rollBack: (member) => noted(`roll back ${member}`, driver.rollBack(member)),
    defragment: (member, ...rest) => noted(`defragment ${member}`, driver.defragment(member, ...rest)),
    requireRoomToDefragment: (member) => noted(`prepare ${member}`, driver.requireRoomToDefragment(member)),
  })
  const restartAs = (name: string) => (member: string) =>
    noted(`${name} ${member}`, run.driver.restart(member))
  const start = ({ driver, hosts, policy, task: more, members, rules = RESTART_RULES }: Overrides = {}) => {
    const args = [
      {
        ...task,
        kind: act,
        members: task.members.map((one) => ({ ...one, ...members?.[one.name] })),
        ...more,
      },
      { ...POLICY, ...policy },
      recording({ ...run.driver, observe, ...driver }),
      controller.signal,
    ] as const
    if (act === 'roll') return rollingRestartEngine(...args)
    if (act === 'defragment') return defragmentEngine(...args, DEFRAGMENT_RULES)
    if (act === 'renew') return createRenewalEngine(() => Promise.resolve())(...args, RENEW_RULES)
    if (act === 'move') return createDataMoveEngine(restartAs('move'))(...args)
    return restartEngine({
      needsRestart: () => Promise.resolve(true),
      markTurnBegun: (member) => noted(`prepare ${member}`),
      restartFrozen: restartAs('kill'),
      reboot: restartAs('reboot'),
      markTurnEnded: () => Promise.resolve(undefined),
      ...hosts,
    })(...args, rules)
  }
  const show = (change: ViewChange = (view) => view): void => void (changeView = change)
  return {
    cluster,
    driver: run.driver,
    events,
    start,
    /** Changes all further observations; without an argument, they are real again. */
    show,
    after: (event: string, action: () => void): void => void triggers.set(event, action),
    showAfter: (event: string, change?: ViewChange): void => void triggers.set(event, () => show(change)),
    cancel: (): void => controller.abort(),
    /** The calls that take a member out of service. */
    outages: () => events.filter((event) => /^(?:restart|reboot|kill|defragment|move) /.test(event)),
  }
}
