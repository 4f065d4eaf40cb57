import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import type { Result } from '../../bench/result.js'
import { actionJson } from './action-json.js'
import { readTranslation, withTables } from './action-tables.js'
import { clustersSchema } from './clusters-schema.js'
import { withContents } from './contents-table.js'
import { EXAMPLE_WORKFLOWS } from './example-workflows.js'
import { withFaultTable } from './fault-table.js'
import { gitlabTemplate } from './gitlab-template.js'
import { node24Action } from './node24.js'
import { delayChart, membersChart, withHeadline, withPerformance } from './performance-page.js'
import { reportSchema } from './report-schema.js'
import { shellJson } from './shell-json.js'
import { withUpgradePaths, withUpgradeRules } from './upgrade-tables.js'

const yaml = readFileSync('action.yml', 'utf8')
const chinese = readTranslation(readFileSync('docs/action.zh-CN.yml', 'utf8'))
/** What the benchmark found last: `script/bench --long --write`. */
const found = JSON.parse(readFileSync('docs/performance.json', 'utf8')) as Result

/** Every file that is made from something else, wholly or in part. With `--check` it only says whether they are up to date. */
const MADE: Readonly<Record<string, (present: string) => string>> = {
  'README.md': (page) => withHeadline(page, found, 'en'),
  'README.zh-CN.md': (page) => withHeadline(page, found, 'zh'),
  'docs/clusters.schema.json': () => clustersSchema(yaml),
  'docs/develop/architecture.md': withContents,
  'docs/develop/upgrade-rules.md': withUpgradeRules,
  ...EXAMPLE_WORKFLOWS,
  'docs/health.md': withFaultTable,
  'docs/inputs.md': (page) => withTables(page, yaml),
  'docs/inputs.zh-CN.md': (page) => withTables(page, yaml, chinese),
  'docs/performance.md': (page) => withPerformance(page, found),
  'docs/pictures/growth-delay.svg': () => delayChart(found),
  'docs/pictures/growth-members.svg': () => membersChart(found),
  'docs/report.schema.json': reportSchema,
  'docs/upgrading.md': withUpgradePaths,
  'node24/action.yml': () => node24Action(yaml),
  'src/host/sh.json': shellJson,
  'src/inputs/action.json': () => actionJson(yaml),
  'templates/etcd-deploy.yml': () => gitlabTemplate(yaml),
}

const read = (path: string): string => {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}

for (const [path, make] of Object.entries(MADE)) {
  const present = read(path)
  const fresh = make(present)
  if (fresh === present) {
    console.log(`${path}: up to date`)
  } else if (process.argv.includes('--check')) {
    console.error(`${path} is not up to date: run script/generate`)
    process.exitCode = 1
  } else {
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, fresh)
    console.log(`${path}: written`)
  }
}
