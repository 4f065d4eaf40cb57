import { failureLines } from '../failure.js'
import { problemTexts } from '../health/verdict.js'
import type { Outcome } from './outcome.js'

const SUITES = ['endpoints', 'cluster', 'run'] as const

interface Check {
  readonly suite: (typeof SUITES)[number]
  readonly name: string
  /** The duration; absent if nothing was measured. */
  readonly ms?: number | undefined
  /** The reasons for a failure, one line each; empty if the check passed. */
  readonly failures: readonly string[]
}

/** Renders the outcome as a JUnit document for GitLab and Jenkins. */
export const renderJunit = (outcome: Outcome): string => {
  const suites = SUITES.map((suite) => ({
    suite,
    checks: listChecks(outcome).filter((check) => check.suite === suite),
  }))
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<testsuites name="etcd-deploy">',
    ...suites
      .filter(({ checks }) => checks.length > 0)
      .flatMap(({ suite, checks }) => [
        `  <testsuite${xmlAttributes({
          name: suite,
          tests: String(checks.length),
          failures: String(checks.filter(isFailedCheck).length),
          timestamp: outcome.startedAt,
        })}>`,
        ...checks.flatMap(renderTestcase),
        '  </testsuite>',
      ]),
    '</testsuites>',
    '',
  ].join('\n')
}

const listChecks = ({ operation, verdict, failure, timings }: Outcome): readonly Check[] => [
  ...(verdict?.endpoints ?? []).map(({ endpoint, healthy, tookMs, error }): Check => ({
    suite: 'endpoints',
    name: endpoint,
    ms: tookMs,
    failures: healthy ? [] : [error],
  })),
  ...(verdict === undefined
    ? []
    : [
        {
          suite: 'cluster',
          name: 'is healthy',
          failures: problemTexts(verdict.problems),
        } satisfies Check,
      ]),
  {
    suite: 'run',
    name: operation,
    ms: timings.reduce((sum, { ms }) => sum + ms, 0),
    failures: failure === undefined ? [] : failureLines(failure),
  },
]

const isFailedCheck = ({ failures }: Check): boolean => failures.length > 0

const renderTestcase = (check: Check): readonly string[] => {
  const { suite, name, ms, failures } = check
  const time = ms === undefined ? {} : { time: (ms / 1000).toFixed(3) }
  const start = `    <testcase${xmlAttributes({ classname: `etcd-deploy.${suite}`, name, ...time })}`
  return isFailedCheck(check)
    ? [
        `${start}>`,
        `      <failure${xmlAttributes({ message: failures[0] ?? '' })}>${escapeXml(failures.join('\n'))}</failure>`,
        '    </testcase>',
      ]
    : [`${start}/>`]
}

/** Formats values as escaped XML attributes, each with a blank in front. */
const xmlAttributes = (values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([name, value]) => ` ${name}="${escapeXml(value).replaceAll('\n', '&#10;')}"`)
    .join('')

/** XML 1.0 forbids lone surrogates and all control characters but these three, even as references. */
const FORBIDDEN = /[^\t\n\r\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu

const escapeXml = (text: string): string =>
  text.replace(FORBIDDEN, '?').replace(/[&<>"'\r]/g, (sign) => `&#${sign.charCodeAt(0)};`)
