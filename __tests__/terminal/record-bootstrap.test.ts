import { mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import { Failure } from '../../src/failure.js'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'
import { readTextFile } from '../../src/inputs/source.js'
import { type Message, renderMessage } from '../../src/message.js'
import { performOperation } from '../../src/run/operations.js'
import { recordBootstrap } from '../../src/terminal/record-bootstrap.js'
import { asVariables, runMain } from '../main.fixture.js'
import * as w from '../plan/fixtures.js'
import { fakeCluster } from '../run/operation.fixture.js'
import { homeWith } from './home.js'

const fileWith = (content: string | Buffer) => {
  const { home, put } = homeWith({})
  const path = put('etcd-clusters.yml', '')
  writeFileSync(path, content)
  const clustersFile = parseClustersFile(path, readTextFile(path))
  const lines: string[] = []
  const log = (line: Message) => void lines.push(renderMessage(line).replace(path, 'FILE'))
  const record = (name = 'a') => {
    const cluster = clustersFile.clusters.find((one) => one.name === name)
    return recordBootstrap({ clustersFile, cluster }, { info: log, warning: log })
  }
  return { home, path, lines, record, text: () => readFileSync(path, 'utf8') }
}

const PLAIN = 'clusters:\n  a:\n    hosts: h\n'

describe('recording a bootstrap in the cluster file', () => {
  // «OLD|NEW» marks the only text that may change.
  it.each([
    [
      'comments and another cluster',
      '# ours\nclusters:\n  b: { hosts: g }\n  a: &a # main\n«|      cluster-state: existing\n»      # three\n      hosts: |\n        h  \n',
    ],
    ['CRLF', '\uFEFFclusters:\r\n  a:\r\n«|    cluster-state: existing\r\n»    hosts: h'],
    ['JSON', '{"clusters": {"a": {"hosts": "h"«|, "cluster-state":"existing"»}}}'],
    ['new in the entry', "clusters:\n  a:\n    cluster-state: «'new'|existing» # once\n    hosts: h\n"],
    [
      'new in the defaults',
      'defaults: { cluster-state: new }\nclusters:\n  a:\n«|    cluster-state: existing\n»    hosts: h\n',
    ],
  ])('changes nothing else in a file with %s', async (_, marked) => {
    const [before, after] = ['$1', '$2'].map((part) => marked.replace(/«([^|]*)\|([^»]*)»/, part))
    const file = fileWith(before!)
    await file.record()
    expect([file.text(), readdirSync(file.home)]).toEqual([after, ['etcd-clusters.yml']])
    expect(file.lines).toEqual([
      'Added cluster-state: existing to a in FILE, so that no deploy replaces lost data with an empty cluster. Commit this change.',
    ])
  })

  it('keeps UTF-16', async () => {
    const file = fileWith(Buffer.from(`\uFEFF${PLAIN}`, 'utf16le'))
    await file.record()
    expect(readFileSync(file.path, 'utf16le')).toBe(
      '\uFEFFclusters:\n  a:\n    cluster-state: existing\n    hosts: h\n',
    )
  })

  it.each(['existing', 'auto'])('leaves %s as it is, and prints nothing', async (value) => {
    const text = `defaults: { cluster-state: ${value} }\n${PLAIN}`
    const file = fileWith(text)
    await file.record()
    expect([file.text(), file.lines]).toEqual([text, []])
  })

  it('says what to add if the line would also apply to another cluster', async () => {
    const text = 'clusters:\n  a: &a\n    hosts: h\n  b: { <<: *a, hosts: g }\n'
    const file = fileWith(text)
    await file.record()
    expect([file.text(), file.lines]).toEqual([
      text,
      [expect.stringMatching(/^add "cluster-state: existing" to a in FILE, .* cannot be set for a alone$/)],
    ])
  })

  it('waits for a parallel run of --all, and keeps its edit', async () => {
    const file = fileWith(`${PLAIN}  b:\n    hosts: g\n`)
    mkdirSync(`${file.path}.lock`)
    const both = Promise.all([file.record('a'), file.record('b')])
    expect(file.text()).not.toContain('cluster-state')
    rmdirSync(`${file.path}.lock`)
    await both
    expect(file.text().match(/cluster-state: existing/g)).toHaveLength(2)
  })
})

describe('a deploy reports a bootstrap', () => {
  const deployTo = (observed: typeof w.freshState) => {
    const cluster = fakeCluster(observed)
    const afterBootstrap = vi.fn(() => Promise.resolve())
    const deploy = () => {
      const run = cluster.start()
      return performOperation({ ...run, terminal: { afterBootstrap, checkNewHosts: async () => {} } })
    }
    return { cluster, afterBootstrap, deploy }
  }

  it.each([
    ['that it began', w.freshState],
    ['that it resumed', w.observedState(w.hostsOf(w.waitingHost, w.waitingHost, w.waitingHost))],
  ])('%s, even if the final check fails', async (_, observed) => {
    const { cluster, afterBootstrap, deploy } = deployTo(observed)
    cluster.compareData.mockRejectedValue(new Failure({ what: 'unhealthy' }))
    await expect(deploy()).rejects.toThrow('unhealthy')
    expect(afterBootstrap).toHaveBeenCalledOnce()
  })

  it('only once the members have started, so that running again needs no input', async () => {
    const { cluster, afterBootstrap, deploy } = deployTo(w.freshState)
    cluster.onApply = () => Promise.reject(new Failure({ what: 'cannot start' }))
    await expect(deploy()).rejects.toThrow('cannot start')
    expect(afterBootstrap).not.toHaveBeenCalled()
  })

  it('but not a cluster that already existed', async () => {
    const { afterBootstrap, deploy } = deployTo(w.convergedState)
    await deploy()
    expect(afterBootstrap).not.toHaveBeenCalled()
  })
})

it.each([
  ['at a terminal', '', true],
  ['in CI', 'true', false],
])('whether a bootstrap %s edits the file', async (_, CI, isEdited) => {
  const file = fileWith('clusters: { a: { hosts: 192.168.1.1 } }')
  const { exitCode, log } = await runMain({
    args: ['deploy', 'a', '--yes', `--config=${file.path}`],
    env: { ...asVariables({ hosts: '' }), CI },
    operation: (run) => run.terminal?.afterBootstrap(run),
  })
  expect([exitCode, file.text().includes('existing')], log).toEqual([0, isEdited])
})
