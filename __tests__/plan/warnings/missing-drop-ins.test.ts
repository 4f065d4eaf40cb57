import { describe, expect, it } from 'vitest'
import { renderMessage } from '../../../src/message.js'
import { readyOf } from '../acts.js'
import * as w from '../fixtures.js'
import { observedCluster, planOf, rows } from '../members/fixtures.js'

const IO = '/etc/systemd/system/etcd.service.d/io.conf'

/** Plans to replace the third member, and returns the warnings. Each argument has one host's drop-ins. */
const warningsFor = (...dropIns: readonly (readonly string[])[]): readonly string[] => {
  const observed = observedCluster(rows, w.bareHost)
  const hosts = observed.hosts.map((host, at) => ({
    ...host,
    service: { ...host.service, dropIns: dropIns[at] ?? [] },
  }))
  return (readyOf(planOf({ ...observed, hosts })).warnings ?? []).map(renderMessage)
}

describe('the plan for a new member', () => {
  it('warns of a drop-in that all other members have', () =>
    expect(warningsFor([IO], [IO])).toEqual([
      `${w.names[2]}: does not get ${IO}, which all other members have; move its settings to systemd-settings, or make sure that this host has the file too`,
    ]))

  it('does not warn of a drop-in that only some have, or that the new host has too', () => {
    expect(warningsFor([IO], [])).toEqual([])
    expect(warningsFor([IO], [IO], [IO])).toEqual([])
  })

  it("does not warn of etcd-deploy's own drop-in", () => {
    const ours = ['/etc/systemd/system/etcd.service.d/zz-etcd-deploy.conf']
    expect(warningsFor(ours, ours)).toEqual([])
  })
})
