import { describe, expect, it } from 'vitest'
import type { StartConfig } from '../../../src/etcd/unit/foreign-start.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { applied, args, configured, expectEmpty, started, TO_36 } from '../../etcd/drop-in.fixture.js'
import { findingsOf } from '../acts.js'
import { finding } from '../findings.js'
import * as w from '../fixtures.js'
import { options, situation } from './plain-cluster.js'

const FILE = 'stderr,/var/log/etcd/etcd.log'
const LOGGING = args({ 'log-outputs': FILE })

const directoryLines = ({ units }: StartConfig): readonly string[] =>
  units.at(-1)!.text.match(/^(?:LogsDirectory|ReadWritePaths)=.*/gm) ?? []

describe('a log file in etcd-args of an adopted member', () => {
  it.each([
    ['flags', started('/bin/etcd --name a')],
    ['a config file', configured('name: a\ndata-dir: /var/lib/etcd\n')],
  ])('gets its directory for as long as it is set, if etcd is started with %s', (_, start) => {
    const logging = applied(start, LOGGING)
    expect(directoryLines(logging)).toEqual(['LogsDirectory=etcd'])
    expectEmpty(logging, LOGGING)
    expect(directoryLines(applied(logging, TO_36))).toEqual(['LogsDirectory=etcd'])
    expect(directoryLines(applied(logging, { args: [], clearsArgs: true }))).toEqual([])
  })

  it('leaves a directory alone in which etcd already logs', () => {
    const theirs = started('/bin/etcd --log-outputs=stderr,/var/log/etcd/old.log')
    expect(directoryLines(applied(theirs, LOGGING))).toEqual([])
  })

  it('causes no restart if the drop-in of a running member lacks the line', () => {
    const { units, ...rest } = applied(started('/bin/etcd --name a'), LOGGING)
    const without = units.map((file) => ({ ...file, text: file.text.replace('LogsDirectory=etcd\n', '') }))
    expectEmpty({ ...rest, units: without }, LOGGING)
  })

  it.each([
    ['/var/log/etcd', []],
    ['/srv/log', w.names.map((name) => finding('file-missing', name, '/srv/log'))],
  ])('is refused for the missing directory %s unless the drop-in creates it', (directory, findings) => {
    const flags = [{ name: 'log-outputs', value: `stderr,${directory}/etcd.log` }]
    const [desired, observed] = situation({ etcd: { ...w.desired.etcd, args: flags } })
    const hosts = observed.hosts.map((host) => ({ ...host, missingLogDirectories: [directory] }))
    expect(findingsOf(makePlan(desired, { ...observed, hosts }, options))).toEqual(findings)
  })

  it('is made writable in another directory only if the unit has a sandbox', () => {
    const other = args({ 'log-outputs': 'stderr,/srv/log/etcd.log' })
    expect(directoryLines(applied(started('/bin/etcd'), other))).toEqual([])
    const sandboxed = started('/bin/etcd\nProtectSystem=strict')
    expect(directoryLines(applied(sandboxed, other))).toEqual(['ReadWritePaths=/srv/log'])
  })
})
