/**
 * The lifecycle of a cluster in a virtual machine. It has one member, because three are too slow under
 * emulation.
 */
import { basename, join } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import { type Lab, mirrorDigests } from '../../../../lab/lab.js'
import { run, type RunResult } from '../../../../lab/runner.js'
import { FAILS_AT_START } from '../../../../lab/start-failure.js'
import type { Texts } from '../../smoke/runs.js'
import { story } from '../../smoke/story.js'
import { outsideClient } from '../../support/running-cluster.js'
import { reportOf } from '../../support/findings.js'
import { labOfKind, VERSION } from '../../support/lab.js'
import { askOnce, base64, type ClientTls, fromBase64 } from '../../support/member-gateway.js'
import { failed } from '../../support/refusal.js'
import { passed, succeeded } from '../../support/shape.js'

const FIRST_VERSION = '3.5.16'

export interface Machine {
  readonly lab: () => Lab
  /** Runs a shell line as root, and returns its trimmed output. */
  readonly on: (line: string) => Promise<string>
  readonly go: (operation: string, more?: Texts) => Promise<RunResult>
  /** Adds a test that builds on those before it. */
  readonly step: ReturnType<typeof story>
}

/** Boots a host of this kind for the tests of a file. */
export const virtualMachine = (kind: string): Machine => {
  let lab: Lab
  let inputs: Texts
  beforeAll(async () => {
    lab = await labOfKind(kind, 1)
    inputs = {
      ...(await lab.inputs([1], '')),
      'archive-sha256': mirrorDigests(lab),
      'allow-downtime': 'true',
      soak: '0s',
      // An emulated host needs seconds to start etcd, and for each TLS handshake with RSA.
      'health-timeout': '5m',
      'certificate-key': 'ecdsa-p256',
    }
  }, 3_600_000)
  afterAll(() => lab.command('down'))
  return {
    lab: () => lab,
    on: async (line) => (await lab.on(1, line)).trim(),
    go: (operation, more) =>
      run(
        { ...inputs, version: VERSION, operation, ...more },
        { env: { RUNNER_TOOL_CACHE: join(lab.dir, 'tool-cache') } },
      ),
    step: story(),
  }
}

/** Declares the steps from the first deploy to a reboot. They leave a healthy member. */
export const oneMemberLife = ({ lab, on, go, step }: Machine): void => {
  // It is issued before the first deploy, so that it is valid also for a host whose clock is behind.
  let client: ClientTls
  beforeAll(async () => void (client = await outsideClient(lab())))

  const ask = (path: string, body?: object) => askOnce(lab().hosts[0]!.address, client, path, body)
  const put = (value: string) => ask('/v3/kv/put', { key: base64('state'), value: base64(value) })
  const expectServing = async (version: string, value: string): Promise<void> => {
    expect(await ask('/v3/maintenance/status')).toMatchObject({ version })
    const { kvs } = (await ask('/v3/kv/range', { key: base64('state') })) as { kvs: { value: string }[] }
    expect(kvs.map((kv) => fromBase64(kv.value))).toEqual([value])
  }
  let snapshot: string

  step('deploy creates a member, and the next plan is empty', async () => {
    passed(await go('deploy', { version: FIRST_VERSION }))
    await put('saved')
    await expectServing(FIRST_VERSION, 'saved')
    expect(succeeded(await go('plan', { version: FIRST_VERSION })).outputs['plan-kind']).toBe('none')
  })

  step('health passes', async () => passed(await go('health', { version: FIRST_VERSION })))

  step('an upgrade keeps the data', async () => {
    passed(await go('deploy'))
    await expectServing(VERSION, 'saved')
  })

  step('a flag that etcd refuses is rolled back', async () => {
    const unit = await on('systemctl cat etcd')
    expect(reportOf(failed(await go('deploy', FAILS_AT_START))).roll?.reverted).toBeDefined()
    expect(await on('systemctl cat etcd')).toBe(unit)
    await expectServing(VERSION, 'saved')
  })

  step('backup takes a snapshot and verifies it', async () => {
    snapshot = succeeded(await go('backup', { 'snapshot-verify': 'restore' })).outputs['snapshot']!
    const listed = succeeded(await go('snapshots')).outputs['snapshots']!
    expect(JSON.parse(listed)).toContainEqual(expect.objectContaining({ path: snapshot, proven: true }))
  })

  step('restore brings back the data of the snapshot', async () => {
    const { header } = (await put('later')) as { header: { cluster_id: string } }
    const confirm = BigInt(header.cluster_id).toString(16)
    passed(await go('restore', { 'restore-from': basename(snapshot), confirm }))
    await expectServing(VERSION, 'saved')
  })

  step('the member serves after a reboot of its host', async () => {
    const bootId = () => on('cat /proc/sys/kernel/random/boot_id')
    const before = await bootId()
    passed(await go('reboot', { 'reboot-when': 'always' }))
    expect(await bootId()).not.toBe(before)
    await expectServing(VERSION, 'saved')
  })
}
