import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { clusterNamesToComplete } from '../../src/terminal/cluster-names.js'

const tempDir = mkdtempSync(join(tmpdir(), 'cluster-names-'))
afterAll(() => rmSync(tempDir, { recursive: true }))

it.each([
  ['the cluster names in file order', 'clusters: { b: { hosts: x }, a: { hosts: y } }', 'b\na\n'],
  ['no name that a shell would expand', 'clusters: { "$(id)": { hosts: x }, a: { hosts: y } }', 'a\n'],
  ['nothing for a file that is not YAML', 'clusters: [', ''],
])('shell completion gets %s', (_, text, names) => {
  const config = join(tempDir, 'clusters.yml')
  writeFileSync(config, text)
  expect(clusterNamesToComplete({ ETCD_DEPLOY_CONFIG: config })).toBe(names)
})
