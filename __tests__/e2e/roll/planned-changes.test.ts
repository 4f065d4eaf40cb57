import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type Gates, openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import type { ReportedStage } from '../../../src/plan/stage.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'

/** Commands that change nothing, apart from lines in the journal. */
const READ_ONLY_COMMANDS =
  /^(look |inspect |list |read |lock |check |have etcd |write a line into the journal|run etcdctl (member list|endpoint)|run etcdutl snapshot status)/

/** The stages that each command may belong to. A command in neither list is an unexpected write. */
const WRITES: Readonly<Record<string, readonly ReportedStage['kind'][]>> = {
  'create user etcd': ['prepare'],
  'create etcd': ['prepare'],
  'create directories': ['prepare', 'correct', 'snapshot', 'staging'],
  'write bootstrap': ['prepare'],
  'remove bootstrap and record the loaded files': ['confirm'],
  'write etcd.service': ['prepare'],
  'write etcd.service and have systemd read it': ['guard', 'correct'],
  'write ca.pem, etcd-key.pem, etcd.pem': ['prepare'],
  'send etcd': ['prepare', 'staging', 'tools'],
  'send a part of etcd': ['prepare', 'staging', 'tools'],
  'switch to etcd': ['prepare', 'tools'],
  'start etcd': ['found'],
  'correct modes, owners and the start at boot': ['correct'],
  'prepare a snapshot': ['snapshot'],
  'run etcdctl snapshot save': ['snapshot'],
  'open the snapshot in a temporary etcd': ['snapshot'],
  'keep the snapshot': ['snapshot'],
  'prepare the change of the member': ['certificates', 'staging'],
  'write etcd-key.pem, etcd.pem': ['certificates', 'staging'],
  'write unit, release': ['staging'],
  'set the rollback timer': ['certificates', 'roll'],
  'put the new files of the member in place': ['certificates', 'roll'],
  'restart etcd': ['roll'],
  'confirm the change': ['certificates', 'roll'],
  'record the checksums of the loaded files': ['verify'],
  'delete older releases': ['prune'],
  // The canary's key, if the gateway is too slow. It is deleted when its lease expires.
  'run etcdctl lease grant': ['certificates', 'roll'],
  'run etcdctl put': ['certificates', 'roll'],
  'run etcdctl lease revoke': ['certificates', 'roll'],
}

describe('planned changes only: every change that a deploy makes on a host is listed in its plan', () => {
  let lab: Lab
  let gates: Gates
  const ran = new Set<string>()
  const more = { version: '3.5.16', 'allow-downtime': 'true', soak: '0s' }

  beforeAll(async () => {
    lab = await e2eLab()
    await blankHosts(lab, [1])
    gates = await openGates(lab, [1])
    gates.decide(({ name }) => {
      ran.add(name)
      return 'run'
    })
  })
  afterAll(async () => {
    await gates?.close()
    await blankHosts(lab, [1])
  })

  /**
   * Deploys, and returns the kinds of the planned stages, and the writing commands that belong to none of
   * them.
   */
  const deploy = async (inputs: Readonly<Record<string, string>>) => {
    ran.clear()
    Object.assign(more, inputs)
    const { exitCode, log, outputs } = await run({ ...(await lab.inputs([1], more['version'])), ...more })
    expect(exitCode, log).toBe(0)
    const { stages } = JSON.parse(outputs['plan'] ?? '') as {
      readonly stages: readonly { kind: ReportedStage['kind'] }[]
    }
    const shown = stages.map(({ kind }) => kind)
    const writes = [...ran].filter((name) => !READ_ONLY_COMMANDS.test(name))
    const outside = writes.filter((name) => !WRITES[name]?.some((kind) => shown.includes(kind)))
    return { shown, outside, writes: writes.length }
  }

  test('for a bootstrap, a run with nothing to change, a drift correction, a certificate renewal and a rolling upgrade', async () => {
    expect(await deploy({})).toMatchObject({
      shown: expect.arrayContaining(['prepare', 'found']),
      outside: [],
    })
    expect(await deploy({})).toEqual({ shown: [], outside: [], writes: 0 })

    await lab.on(1, 'chmod 644 /etc/kubernetes/ssl/etcd-key.pem; systemctl disable etcd')
    expect(await deploy({})).toMatchObject({ shown: ['correct', 'verify'], outside: [] })

    const renewal = { 'certificate-sans': 'etcd.example' }
    expect(await deploy(renewal)).toMatchObject({ shown: ['certificates', 'verify'], outside: [] })

    const wholeRoll = { version: VERSION, 'etcd-args': '--heartbeat-interval=120', snapshot: 'always' }
    expect(await deploy(wholeRoll)).toMatchObject({
      shown: expect.arrayContaining(['snapshot', 'staging', 'roll', 'prune']),
      outside: [],
    })
  })
})
