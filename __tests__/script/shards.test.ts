import { readdirSync, readFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { describe, expect, it } from 'vitest'
import { shardDirectory, MERMAID_SHARDS, ROWS, SHARDS, shardsFor } from '../../script/lib/shards.js'
import { projectFiles, textOf } from '../docs/pages.js'
import { pathOf } from '../workflows/workflow.js'

describe('the test shards that CI selects for a change', () => {
  it('cover all end-to-end directories that no other command runs', () => {
    const others = ['smoke', 'kill-points', 'support']
    const entries = readdirSync(pathOf('__tests__/e2e')).filter((name) => !others.includes(name))
    expect([...entries.map((name) => `__tests__/e2e/${name}/`), '__tests__/slow/'].sort()).toEqual(
      SHARDS.map(shardDirectory).sort(),
    )
  })

  it('have no rule for paths that no longer exist', () => {
    const files = projectFiles()
    expect(ROWS.filter(([paths]) => !files.some((file) => paths.test(file)))).toEqual([])
  })

  it('install mermaid for exactly the tests that parse diagrams', () => {
    const directories = projectFiles()
      .filter((file) => file.endsWith('.test.ts') && /^import .*\bparseDiagram\b/m.test(textOf(file)))
      .map((file) => `${dirname(file)}/`)
    expect(new Set(directories)).toEqual(new Set(MERMAID_SHARDS.map(shardDirectory)))
  })

  it('include an end-to-end shard for every source file', () => {
    const sources = projectFiles().filter((file) => /^src\/.*\.(ts|sh)$/.test(file))
    expect(sources.length).toBeGreaterThan(300)
    expect(sources.filter((file) => shardsFor([file]).every((shard) => shard === 'slow'))).toEqual([])
  })

  it.each(SHARDS)('include %s when a smoke test module that it imports changes', (shard) => {
    const imported = projectFiles()
      .filter((file) => file.startsWith(shardDirectory(shard)))
      .flatMap((file) => readFileSync(pathOf(file), 'utf8').match(/smoke\/[\w-]+(?=\.js')/g) ?? [])
    expect(imported.filter((name) => !shardsFor([`__tests__/e2e/${name}.ts`]).includes(shard))).toEqual([])
  })

  it.each([
    [[], []],
    [
      ['src/plan/data/defrag.ts', 'dist/index.js', 'CHANGELOG.md'],
      ['data', 'slow'],
    ],
    [
      ['src/host/sh/restore/restore-stop.sh', 'src/host/sh.json'],
      ['data', 'power', 'slow'],
    ],
    [['src/apply/stages/save-snapshots.ts'], ['data', 'slow', 'upgrade']],
    [
      ['src/pki/issue.ts', 'src/runner/download.ts'],
      ['access', 'slow', 'tls-health'],
    ],
    [['src/health/rules.ts'], ['health', 'slow', 'tls-health']],
    [['action.yml'], ['bootstrap', 'compat', 'defaults', 'fleet']],
    [['docs/other-ci.md'], ['gitlab']],
    [['docs/enable-tls.md'], ['adopted']],
    [['docs/hosts.md', '__tests__/plan/checks/checks.test.ts'], []],
    [['__tests__/e2e/roll/cancel.test.ts'], ['roll']],
    [['__tests__/simulation/scenario.ts'], ['slow']],
    [['src/engine/defragment.ts'], SHARDS],
    [['src/run/deploy/deploy.ts'], SHARDS],
    [['__tests__/e2e/support/lab.ts'], SHARDS],
    [['lab/lib/host.sh'], SHARDS],
    [['package-lock.json'], SHARDS],
  ])('for the changed files %j are %j', (paths, shards) => {
    expect(shardsFor(paths)).toEqual(shards)
  })
})
