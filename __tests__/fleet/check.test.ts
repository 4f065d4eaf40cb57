import { describe, expect, it } from 'vitest'
import { checkClusters, matrixLists } from '../../src/fleet/check.js'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'
import { renderProblem } from '../../src/inputs/table.js'

const KEY = `ssh-ed25519 ${Buffer.from(`\0\0\0\x0bssh-ed25519\0\0\0\x20${'k'.repeat(32)}`).toString('base64')}`

const problemsOf = (text: string, files: Readonly<Record<string, string>> = {}, env = {}) => {
  const file = parseClustersFile('f.yml', text.trimStart())
  expect(file.problems).toEqual([])
  const readFile = (path: string): string => {
    if (path in files) return files[path]!
    throw Object.assign(new Error(path), { code: 'ENOENT' })
  }
  return checkClusters(file, { env, readFile, now: new Date() }).map(renderProblem)
}

describe('the offline check of a cluster file', () => {
  it('does not require secrets, host keys or a CA', () =>
    expect(
      problemsOf(`
clusters:
  a: { hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3], version: 3.6.15, etcd-user: root, ca-sign-command: sign }
  b: { endpoints: 'https://10.0.1.1:2379' }`),
    ).toEqual([]))

  it('accepts a recipient that only the backup job uses, as init writes it', () =>
    expect(
      problemsOf(`
clusters:
  a:
    hosts: 10.0.0.1
    snapshot-encrypt-to: age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p`),
    ).toEqual([]))

  it('reports all problems in line order, and a problem in defaults only once', () =>
    expect(
      problemsOf(
        `
defaults:
  soak: soon
  ca-cert: '@ca.pem'
  peer-port: 3380
clusters:
  a: { hosts: [10.0.0.1, 10.0.0.2] }
  b:
    hosts: 10.0.1.1
    client-port: 3380
    etcd-args: --name=other
  c: { soak: 1s }`,
        {},
        { INPUT_SOAK: '5s', ETCD_DEPLOY_HOSTS: '10.0.0.9' },
      ),
    ).toMatchInlineSnapshot(`
      [
        "f.yml:2: soak "soon" is not a duration: numbers with ms, s, m, h or d [a, b] (example: 5s)",
        "f.yml:3: ca-cert refers to a file that cannot be read: ca.pem: ENOENT (no such file) [a, b, c]",
        "f.yml:4: peer-port "3380" is also client-port; each needs its own [b] (example: 2380)",
        "f.yml:6: hosts has an even number of hosts: 2 members tolerate no failure, no more than 1 does; use 1 or 3, or set allow-even-members to true [a]",
        "f.yml:10: etcd-args "--name" is set by the input hosts; set it there [b] (example: --heartbeat-interval=200)",
        "f.yml:11: hosts is empty: plan needs the hosts that become the members, one per line [c] (example: 192.168.1.1, 192.168.1.2, 192.168.1.3)",
      ]
    `))

  it('reports a host without a host key, if the file sets host keys', () => {
    const text = `
defaults: { ssh-known-hosts: '@known' }
clusters:
  a: { hosts: [10.0.0.1] }
  b: { hosts: [10.0.1.1] }
  c: { hosts: [10.0.2.1] }
  d: { hosts: [10.0.3.1], ssh-host-key-checking: accept-new }`
    expect(problemsOf(text, { known: `x,10.0.0.1 ${KEY}\n10.0.1.* ${KEY}` })).toEqual([
      expect.stringMatching(/^f.yml:1: ssh-known-hosts has no line for 10.0.2.1, .*\[c\]/),
    ])
    expect(problemsOf(text, { known: 'nonsense' })).toEqual([
      expect.stringMatching(/^f.yml:1: ssh-known-hosts has a line 1 that cannot be read.*\[a, b, c, d\]/),
    ])
  })

  it('prints a warning that applies to several clusters once', () => {
    const text =
      'defaults: { ssh-host-key-checking: accept-new }\nclusters: { a: { hosts: x }, b: { hosts: y } }'
    const warnings: string[] = []
    const warn = (warning: string) => void warnings.push(warning)
    checkClusters(parseClustersFile('f.yml', text), { env: {}, readFile: String, now: new Date(), warn })
    expect(warnings).toEqual([expect.stringMatching(/^a, b: ssh-host-key-checking is accept-new/)])
  })

  const OWN = 'client-port: 3379, peer-port: 3380'
  it.each([
    ['hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3]', 'port 2379'],
    ['hosts: 10.0.0.1, client-port: 2380, peer-port: 3380', 'port 2380'],
    [`hosts: 10.0.0.1, ${OWN}, service-name: main`, 'service-name main'],
    [`hosts: 10.0.0.1, ${OWN}, service-name: events`, undefined],
    ['hosts: 10.0.0.1, ssh-jump: bastion', undefined],
    ['hosts: 10.0.0.1 ssh=other-site', undefined],
  ])(
    'checks whether a second cluster with %s conflicts with the first (expected conflict: %s)',
    (second, what) => {
      const text = `clusters:\n  a: { hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3], service-name: main }\n  b: { ${second} }`
      const start = `f.yml:3: hosts "10.0.0.1" is also a host of a (line 2), and both have ${what};`
      expect(problemsOf(text)).toEqual(what ? [expect.stringContaining(start)] : [])
    },
  )
})

it("the job matrices for a fleet are ordered by wave, and a wave above GitHub's limit of 256 jobs is split", () => {
  const cluster = (name: string, wave: number) => ({ name, wave, line: 1, values: new Map() })
  const many = Array.from({ length: 513 }, (_, n) => cluster(`c${n}`, 9))
  const lists = matrixLists([cluster('last', 10), ...many, cluster('z', 2), cluster('a', 2)])
  expect(lists.map(({ length }) => length)).toEqual([2, 256, 256, 1, 1])
  expect(lists.flat()).toEqual(['z', 'a', ...many.map(({ name }) => name), 'last'])
})
