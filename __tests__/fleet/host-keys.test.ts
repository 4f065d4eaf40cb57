import { createHmac, Hmac } from 'node:crypto'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { checkClusters } from '../../src/fleet/check.js'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'
import { renderProblem } from '../../src/inputs/table.js'

const KEY = `ssh-ed25519 ${Buffer.from(`\0\0\0\x0bssh-ed25519\0\0\0\x20${'k'.repeat(32)}`).toString('base64')}`

const hashed = (name: string, index = 0): string => {
  const salt = Buffer.from(String(index).padStart(20))
  return `|1|${salt.toString('base64')}|${createHmac('sha1', salt).update(name).digest('base64')}`
}

const addresses = (size: number): readonly string[] =>
  Array.from({ length: size }, (_, index) => `10.1.${index >> 7}.${1 + (index & 127)}`)

/** Checks a file with seven of these hosts in each cluster, and counts the names that it hashes. */
const check = (hosts: readonly string[], names: readonly string[], defaults: object = {}) => {
  const clusters = Array.from({ length: Math.ceil(hosts.length / 7) }, (_, index) => [
    `c${index}`,
    { hosts: hosts.slice(7 * index, 7 * index + 7) },
  ])
  const text = JSON.stringify({
    defaults: { 'ssh-known-hosts': '@known', ...defaults },
    clusters: Object.fromEntries(clusters),
  })
  const known = names.map((name) => `${name} ${KEY}`).join('\n')
  const warnings: string[] = []
  const warn = (warning: string) => void (warning.includes('ssh-known-hosts') && warnings.push(warning))
  let hashes = 0
  // A spy would record every call.
  const { digest } = Hmac.prototype
  onTestFinished(() => void (Hmac.prototype.digest = digest))
  Hmac.prototype.digest = function (this: Hmac) {
    hashes++
    return Reflect.apply(digest, this, []) as never
  }
  const options = { env: {}, readFile: () => known, now: new Date(), warn }
  const problems = checkClusters(parseClustersFile('f.yml', text), options).map(renderProblem)
  return { problems, warnings, hashes }
}

describe('the offline check of host keys', () => {
  it.each([
    ['in the order of the clusters', (lines: readonly string[]) => lines, {}],
    ['in the reverse order', (lines: readonly string[]) => lines.toReversed(), {}],
    ['without the SSH port', (lines: readonly string[]) => lines, { 'ssh-port': '2222' }],
    ['after a shared jump host', (lines: readonly string[]) => [hashed('j'), ...lines], { 'ssh-jump': 'j' }],
  ])('hashes each name a few times if the hashed lines are %s', (_, arrange, defaults) => {
    const hosts = addresses(210)
    const { hashes, ...result } = check(hosts, arrange(hosts.map(hashed)), defaults)
    expect(result).toEqual({ problems: [], warnings: [] })
    expect(hashes).toBeGreaterThanOrEqual(hosts.length)
    expect(hashes).toBeLessThan(5 * hosts.length)
  })

  it('finds hashed lines in any order, and reports the host that has none', () => {
    const hosts = addresses(70)
    expect(check(hosts, hosts.slice(1).toSorted().map(hashed))).toMatchObject({
      problems: [expect.stringMatching(/has no line for 10\.1\.0\.1, .*\[c0\]/)],
      warnings: [],
    })
  })

  it('stops a search that would take quadratic time, and lists the clusters that it has not checked', () => {
    const hosts = addresses(140)
    const others = addresses(10_000).map((address, index) => hashed(`other-${address}`, index))
    const { problems, warnings, hashes } = check(hosts, others)
    expect(hashes).toBeLessThanOrEqual(200_000 + 100 * hosts.length)
    expect(problems).toHaveLength(20)
    expect(warnings).toEqual([expect.stringMatching(/^c2, c3.*: some hosts were not looked up/)])
  })

  it('parses plain lines as often for many missing hosts as for one', () => {
    const decodedKeys = (hosts: readonly string[]): number => {
      const from = vi.spyOn(Buffer, 'from')
      expect(check(hosts, ['a', 'b', 'c']).problems).toHaveLength(hosts.length)
      const { length } = from.mock.calls.filter(([text]) => text === KEY.split(' ')[1])
      from.mockRestore()
      return length
    }
    expect(decodedKeys(addresses(21))).toBe(decodedKeys(addresses(1)))
  })

  it.each([
    [['[10.1.0.1]:2222'], true],
    [['x,10.1.0.1'], true],
    [['10.1.*,!10.1.0.1'], false],
    [['@revoked 10.1.0.1'], false],
    [['@revoked [10.1.0.1]:2222', '10.1.0.1'], false],
  ])('agrees with a run on whether %j has a key for port 2222 of 10.1.0.1: %s', (names, isKnown) =>
    expect(check(addresses(1), names, { 'ssh-port': '2222' }).problems).toHaveLength(isKnown ? 0 : 1),
  )
})
