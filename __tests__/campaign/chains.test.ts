import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { type Chain, generateChains } from '../../campaign/chains.js'
import { FAULTS } from '../../campaign/faults.js'
import { OPERATIONS } from '../../campaign/operations.js'
import { executedChain } from '../../campaign/run-chain.js'
import { shorten } from '../../campaign/shorten.js'
import { OPERATION_VALUES } from '../../src/cluster/operations.js'

const first = (number: number, seed = 'a', only: readonly string[] = []): readonly Chain[] => {
  const chains = generateChains(seed, ['3.5.16', '3.5.30', '3.6.15'], only)
  return Array.from({ length: number }, () => chains.next().value)
}

/** The inputs that no campaign operation changes, grouped by the reason. */
const UNCHANGED = {
  'say how hosts are reached, or where files come from':
    'cluster config reports endpoints ssh-user ssh-port ssh-private-key ssh-passphrase sudo-password ssh-certificate ssh-known-hosts ssh-host-key-checking ssh-jump ' +
    'ssh-proxy-command wait-for-hosts ca-sign-command client-cert client-key etcd-user etcd-password download-base-url archive archive-sha256',
  'are about one run, and stay on no host':
    'operation allow-even-members expect-cluster-id client-certificates move-data health-timeout max-latency fail-on commit-probe max-fsync ' +
    'allow-downtime allow-downgrade soak max-write-gap canary before-member after-member reboot-when reboot-timeout expect-plan snapshot snapshot-dir snapshot-keep ' +
    'snapshot-download snapshot-encrypt-to snapshot-verify max-snapshot-age restore-from snapshot-identity allow-unhashed-snapshot ' +
    'restore-keys restore-overwrite restore-leases allow-v2-loss cancel-restore remove-data remove-old-data defrag-threshold ' +
    'recover-space confirm gone-members summary notify github-token',
  'count only at a bootstrap': 'cluster-token cluster-state',
  'count only when a certificate is issued or due': 'certificate-days renew-before',
}

describe('the operations of the fault injection campaign', () => {
  const all = Object.values(OPERATIONS)

  it('use every operation of the action', () =>
    expect(new Set(all.flatMap(({ runs }) => runs))).toEqual(
      new Set(OPERATION_VALUES.filter((word) => !word.startsWith('plan'))),
    ))

  it('change every input that affects a running cluster', () => {
    const changed = new Set(all.flatMap(({ inputs = [] }) => inputs))
    const { inputs } = parse(readFileSync('action.yml', 'utf8')) as { inputs: object }
    expect(
      [...changed, ...Object.values(UNCHANGED).join(' ').split(' ')].sort(),
      'list a new input in UNCHANGED, or change it in campaign/requested-changes.ts',
    ).toEqual(Object.keys(inputs).sort())
  })

  it('share no code with the action', () => {
    const files = readdirSync('campaign').filter((file) => /\.m?ts$/.test(file))
    expect(files.filter((file) => readFileSync(`campaign/${file}`, 'utf8').includes('/src/'))).toEqual([])
  })
})

describe('the operation sequences that the fault campaign generates from a seed', () => {
  const chains = first(220)
  const steps = chains.flatMap((chain) => chain.steps)
  const share = <T>(all: readonly T[], holds: (one: T) => unknown) => all.filter(holds).length / all.length

  it('are reproducible, and differ for another seed', () => {
    expect(first(2)).toEqual(chains.slice(0, 2))
    expect(first(1, 'b')[0]!.steps.map(({ operation }) => operation)).not.toEqual(
      chains[0]!.steps.map(({ operation }) => operation),
    )
  })

  it('cover every cluster size and fault, and use authentication and a different follow-up job in a third of cases each', () => {
    expect(new Set(chains.map(({ members }) => members))).toEqual(new Set([1, 2, 3, 4, 5]))
    expect(new Set(steps.flatMap(({ fault }) => fault ?? []))).toEqual(new Set(Object.keys(FAULTS)))
    expect(share(chains, ({ hasAuthentication }) => hasAuthentication)).toBeCloseTo(1 / 3, 0.7)
    expect(share(steps, ({ next }) => next !== 'same')).toBeCloseTo(1 / 3, 1)
  })

  it('contain only the selected operations, faults, cluster layouts and versions', () => {
    const narrow = first(20, 'a', ['move', 'grow', 'killed', 'own', '3.6'])
    const names = narrow.flatMap(({ form, minor, steps }) => [
      form,
      minor,
      ...steps.flatMap(({ operation, also = [], fault = [], next }) => [operation, also, fault, next].flat()),
    ])
    expect(new Set(names)).toEqual(new Set(['move', 'grow', 'killed', 'own', '3.6', 'same', 'back']))
  })
})

describe('shrinking a sequence of operations that violates an invariant', () => {
  const chain = { ...first(1)[0]!, ballastMb: 200, hasAuthentication: true }
  const [cause, last] = [chain.steps[2]!, chain.steps.at(-1)!]
  const reproduces = ({ steps }: Chain) => Promise.resolve(steps.some(({ seed }) => seed === cause.seed))

  it('keeps only the steps that reproduce the violation', async () => {
    const shortest = await shorten(chain, reproduces, () => false)
    expect(shortest).toMatchObject({ ballastMb: 0, hasAuthentication: false })
    expect(shortest.steps).toEqual(
      [cause, last].map(({ operation, next, seed }) => ({ operation, next, seed })),
    )
  })

  it('keeps the points at which faults hit, and drops the faults that never triggered', () => {
    const step = { operation: 'grow', fault: 'killed', next: 'same', seed: 's' } as const
    const record = { operation: 'grow', release: '3.6.18', runs: 1, seconds: 1 } as const
    const hit = { fault: 'killed', point: 'start etcd #2' } as const
    const steps = [{ ...record, operation: 'bootstrap' } as const, record, { ...record, ...hit }]
    const given = {
      ...chain,
      form: 'own',
      atBootstrap: { fault: 'all-off' },
      steps: [step, step, step],
    } as const
    expect(executedChain(given, { chain: '', form: 'own', steps })).toEqual({
      ...given,
      atBootstrap: {},
      steps: [
        { ...step, fault: undefined },
        { ...step, ...hit },
      ],
    })
  })

  it('returns the sequence unchanged once its time limit has passed', async () =>
    expect(await shorten(chain, reproduces, () => true)).toBe(chain))
})
