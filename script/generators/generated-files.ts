import { readFileSync } from 'node:fs'
import type { Result } from '../../bench/result.js'
import { readTranslation, withTables } from './action-tables.js'
import { clustersSchema } from './clusters-schema.js'
import { withContents } from './contents-table.js'
import { EXAMPLE_WORKFLOWS } from './example-workflows.js'
import { withFaultTable, withVisibilityTable } from './fault-table.js'
import { gitlabTemplate } from './gitlab-template.js'
import { node24Action } from './node24.js'
import { withBenchmarks, withHeadline, withPerformance } from './performance-page.js'
import { reportSchema } from './report-schema.js'
import { shellJson } from './shell-json.js'
import { withFixes, withUpgradePaths, withUpgradeRules } from './upgrade-tables.js'

const yaml = readFileSync('action.yml', 'utf8')
const chinese = readTranslation(readFileSync('docs/action.zh-CN.yml', 'utf8'))
/** The latest results of `script/bench --long --write`. */
const found = JSON.parse(readFileSync('docs/performance.json', 'utf8')) as Result

/** Every fully or partly generated file, except src/inputs/action.json. */
export const GENERATED_FILES: Readonly<Record<string, (present: string) => string>> = {
  'README.md': (page) => withHeadline(page, found, 'en'),
  'README.zh-CN.md': (page) => withHeadline(page, found, 'zh'),
  'docs/clusters.schema.json': () => clustersSchema(yaml),
  'docs/develop/architecture.md': withContents,
  'docs/develop/benchmarks.md': (page) => withBenchmarks(page, found),
  'docs/develop/health-faults.md': withFaultTable,
  'docs/develop/upgrade-rules.md': withUpgradeRules,
  ...EXAMPLE_WORKFLOWS,
  'docs/health.md': withVisibilityTable,
  'docs/inputs.md': (page) => withTables(page, yaml),
  'docs/inputs.zh-CN.md': (page) => withTables(page, yaml, chinese),
  'docs/performance.md': (page) => withPerformance(page, found),
  'docs/report.schema.json': reportSchema,
  'docs/special-cases.md': withFixes,
  'docs/upgrading.md': withUpgradePaths,
  'node24/action.yml': () => node24Action(yaml),
  'src/host/sh.json': shellJson,
  'templates/etcd-deploy.yml': () => gitlabTemplate(yaml),
}
