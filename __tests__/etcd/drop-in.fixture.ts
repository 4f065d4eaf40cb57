import { expect } from 'vitest'
import { type DropInSpec, planDropIn, startAfterDropIn } from '../../src/etcd/drop-in/drop-in.js'
import { foreignSettings, type StartConfig } from '../../src/etcd/unit/foreign-start.js'

export const dropInDir = '/etc/systemd/system/etcd.service.d'
export type Texts = Record<string, string | undefined>
export type SpecOverrides = Partial<DropInSpec>

export const unit = (line: string, path = '/lib/etcd.service') => ({
  path,
  text: `[Service]\nExecStart=${line}\n`,
})
export const started = (line: string, variables: Texts = {}, running?: string): StartConfig => ({
  units: [unit(line)],
  variables: Object.entries(variables).map(([name, value]) => ({ name, value, source: '/etc/etcd.env' })),
  argv: running?.split(' '),
})
export const configured = (text: string): StartConfig => ({
  ...started('/bin/etcd --config-file /etc/etcd.yml'),
  configs: [{ path: '/etc/etcd.yml', text }],
})
export const args = (flags: Record<string, string>): SpecOverrides => ({
  args: Object.entries(flags).map(([name, value]) => ({ name, value })),
})
export const upgrade = (runs: string, version: string): SpecOverrides => ({
  runningVersion: runs,
  version,
  program: '/opt/etcd',
})
export const [TO_36, TO_37] = [upgrade('3.5.30', '3.6.14'), upgrade('3.6.14', '3.7.1')]
export const COUNT = args({ 'snapshot-count': '7' })

export const plan = (start: StartConfig, requested: SpecOverrides = {}) =>
  planDropIn(start, {
    dropInDir,
    runningVersion: '3.5.30',
    version: '3.5.30',
    adviceSuffix: ', or set layout to own',
    ...requested,
  })
export const applied = (start: StartConfig, requested: SpecOverrides): StartConfig => {
  const { files, findings } = plan(start, requested)
  expect(findings).toEqual([])
  return startAfterDropIn(start, dropInDir, files!)
}
export const settings = (start: StartConfig): Texts =>
  Object.fromEntries(foreignSettings(start).all.map(({ name, value }) => [name, value]))
export const expectEmpty = (start: StartConfig, requested: SpecOverrides = {}): void => {
  const { files, findings, changes } = plan(start, requested)
  expect({ files, findings, changes }).toEqual({ findings: [], changes: [] })
}
/** Replaces the adopted member's original files, and keeps our drop-in and config copy. */
export const below = (start: StartConfig, { units, configs = [] }: StartConfig): StartConfig => ({
  ...start,
  units: [...units, ...start.units.slice(1)],
  configs: [...configs, ...(start.configs?.slice(1) ?? [])],
})
