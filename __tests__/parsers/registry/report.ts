import { formatDotenv, GITLAB, SHELL } from '../../../src/ci/files.js'
import { Failure } from '../../../src/failure.js'
import { checkClusters } from '../../../src/fleet/check.js'
import { makeOverview, overviewPage } from '../../../src/fleet/overview.js'
import { parseReportSummary } from '../../../src/fleet/reports.js'
import { parsePlanMarker, planMarker } from '../../../src/forge/plan-comment.js'
import { parseClustersFile } from '../../../src/inputs/clusters-file.js'
import { formatDigest, parseDigest } from '../../../src/plan/steps/digest-format.js'
import { failureDetails } from '../../../src/report/annotations.js'
import { layOutError } from '../../../src/report/error-layout.js'
import { renderJunit } from '../../../src/report/junit.js'
import {
  block,
  codeBlock,
  escapeMarkdown,
  layOut,
  list,
  mermaidLabel,
  table,
} from '../../../src/report/markdown.js'
import { makeRedactor, maskableLines, redactAll } from '../../../src/report/redact.js'
import { renderSummary } from '../../../src/report/summary.js'
import { escapeForLog, escapeInvisible, visibleLine } from '../../../src/text.js'
import { wrapperFor } from '../../../src/wrap.js'
import { rolledBackUpgrade } from '../../report/outcomes.js'
import { differs, type Parser } from '../parser.js'

const FOREIGN = [
  '\u001b[31m::error::x\r\n##[error]y\u2028 ::z',
  'a\n \t::stop-commands::t\n##vso[x]\u202e\u200b',
  '\u0085::a\u009b\ufeff::b',
]
/** Characters that control a terminal, a page or a runner, or that are invisible. */
const STEERS = /(?![\n\t])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/u
const COMMAND = /##\w*\[/

/** Returns whether a runner would find a workflow command in the log. It ignores leading whitespace. */
const obeyed = (log: string): boolean =>
  COMMAND.test(log) || log.split(/\r\n|\r|\n/).some((line) => line.trimStart().startsWith('::'))

const SECRET = '-----BEGIN KEY-----\nMIIEvQIBADANBgkq\n  hkiG9w0BAQ==\n-----END KEY-----\n'
const PASSWORD = 'pa"ss\\wörd'
const redact = makeRedactor([SECRET, PASSWORD])
const HIDDEN = ['MIIEvQIBADANBgkq', 'hkiG9w0BAQ==', PASSWORD]

const shapeOf = (data: unknown): unknown =>
  typeof data === 'string'
    ? ''
    : JSON.parse(JSON.stringify(data, (_, value: unknown) => (typeof value === 'string' ? '' : value)))

const SMALL_REPORT = {
  schema: 3,
  clusterName: 'a',
  operation: 'status',
  startedAt: '2027-01-10T12:00:00.000Z',
  failure: null,
  verdict: { healthy: true, endpoints: [{ healthy: true, version: '3.6.15', dbSize: 20480 }] },
  status: { snapshots: { hostsRead: 1, newest: { time: '2027-01-10T02:00:00Z' } } },
}
const WITH_HOST_KEYS = parseClustersFile('f', "clusters: { a: { hosts: 10.0.0.1, ssh-known-hosts: '@k' } }")

const DIGEST_PARTS = {
  work: 'ab',
  snapshots: '2',
  oldData: 'c',
  release: 'd',
  version: 'e',
  hosts: 'f',
  otherInputs: '1',
}

const wrap = await wrapperFor({ isTTY: true, columns: 80 }, {})

export const REPORT: readonly Parser[] = [
  {
    name: 'parsePlanMarker',
    read: parsePlanMarker,
    samples: [
      `${planMarker('production plan', { commit: 'a'.repeat(40), digest: 'd'.repeat(64) })}\n\n## Plan`,
    ],
    invariant: (text) => {
      const failed = { commit: 'b'.repeat(40), digest: '' }
      return differs('the marker', parsePlanMarker(planMarker('production plan', failed) + text), failed)
    },
  },
  {
    name: 'visible, visibleLine, escapeForLog',
    read: (text) => [escapeInvisible(text), visibleLine(text), escapeForLog(text)],
    samples: FOREIGN,
    attacks: [
      ['', '\r', 'x'],
      ['', '\u2028', 'x'],
      ['', ' ', ':'],
      ['', '##', ''],
    ],
    invariant: (text) => {
      const [shown, line, harmless] = [escapeInvisible(text), visibleLine(text), escapeForLog(text)]
      if ([shown, line, harmless].some((one) => STEERS.test(one))) return 'a character that steers is left'
      if (line.includes('\n') || [...line].length > 303) return 'no line'
      if (obeyed(harmless)) return `a command is left: ${JSON.stringify(harmless)}`
      return differs('done twice', [escapeInvisible(shown), escapeForLog(harmless)], [shown, harmless])
    },
    share: 3,
  },
  {
    name: 'makeRedactor, redactAll, maskable',
    read: (text) => [redact(text), maskableLines(text), makeRedactor(['aaaaaaaa'])(text)],
    samples: [`x ${SECRET} y`, `${PASSWORD}${PASSWORD.slice(0, 4)}`, 'MIIEvQIBADANBgkqhkiG9w0BAQ=='],
    attacks: [
      ['', 'aaaaaaaa', ''],
      ['', 'MIIEvQIB', 'ADANBgkq'],
    ],
    invariant: (text) => {
      const data = { [text]: [text, 1, null, { a: `${text}${PASSWORD}${text}` }], b: SECRET }
      const shown = redactAll(data, { redact, redactName: redact })
      const said = [redact(text), shown[text], shown.b].flat(3).filter((one) => typeof one === 'string')
      if (HIDDEN.some((secret) => said.some((one) => one.includes(secret)))) return 'a secret is shown'
      return differs('structure', shapeOf(shown), shapeOf(data))
    },
    share: 1.5,
  },
  {
    name: 'escaped, codeBlock, table, list, plainName, layOut',
    read: (text) => [
      escapeMarkdown(text),
      mermaidLabel(text),
      layOut(
        [block(escapeMarkdown(text)), codeBlock('', text.split('\n')), table(['a'], [[text]]), list([text])],
        60_000,
      ),
    ],
    samples: [...FOREIGN, '| a | `b` ````` <details> &amp; www.x @y #1 $z :smile: 1. - +'],
    attacks: [
      ['', '` ', ''],
      ['', '`', ''],
      ['', 'www', '.'],
    ],
    invariant: (text) => {
      const { before, rows, after } = codeBlock('', text.split('\n'))
      const fence = after[0] ?? ''
      if (before[0] !== fence || rows.some((row) => /[\n\r\u2028\u2029]/.test(row) || row.includes(fence)))
        return 'a fence that its text can close'
      return /[\n|<>]/.test(escapeMarkdown(text).replaceAll('<!-- -->', ''))
        ? 'a cell that its text can close'
        : undefined
    },
  },
  {
    name: 'failureDetails',
    read: (text) => failureDetails({ member: 'etcd-1', serviceName: 'etcd', status: text, journal: text }),
    samples: FOREIGN,
    attacks: [['', '\u001b[', 'm']],
    invariant: (text) => {
      const lines = failureDetails({ member: 'etcd-1', serviceName: 'etcd', status: text, journal: text })
      return lines.some((line) => STEERS.test(line) || line.includes('\n') || obeyed(line))
        ? 'a line that steers'
        : undefined
    },
  },
  {
    name: 'layOutError',
    read: (text) => {
      const each = [`a (${text}): ${text}`, `b: ${text}`, text]
      const failure = new Failure({ what: text, where: text, why: text, next: text, each })
      return layOutError(failure, redact, () => 'etcd-deploy deploy')
    },
    samples: [...FOREIGN, 'etcd-1 (root@[fd00::1]:22): is down; run the deploy operation with soak: 0'],
    attacks: [
      ['', 'a (', ''],
      ['', '[a', ''],
      ['', 'a.', ''],
      ['', 'run ', 'deploy'],
    ],
    share: 0.2,
  },
  {
    name: 'wrapperFor',
    read: wrap,
    samples: [...FOREIGN, `  Next:  ${'then run systemctl status etcd on the host, '.repeat(3)}::error::x`],
    attacks: [
      ['', 'a ', ''],
      ['', ' ', 'a'],
      ['systemctl ', 'a ', ''],
    ],
    invariant: (text) => {
      // A colon that wrapping moves to the start of a line gets escaped.
      const visibleCharacters = (one: string): string =>
        escapeForLog(one).replace(/\W/g, '').replaceAll('U003A', '')
      return obeyed(wrap(text))
        ? 'a command is left'
        : differs('the words', visibleCharacters(wrap(text)), visibleCharacters(escapeInvisible(text)))
    },
    share: 0.2,
  },
  {
    name: 'renderJunit, renderSummary',
    read: (text) => {
      const outcome = {
        ...rolledBackUpgrade(),
        failure: { what: text, why: text, next: text, each: [text] },
        runUrl: text,
        warnings: [text],
      }
      return [renderJunit(outcome), renderSummary(outcome)]
    },
    samples: FOREIGN,
    share: 0.05,
  },
  {
    name: 'parseReportSummary, readReports',
    read: (text) => {
      const told = [text, JSON.stringify({ ...SMALL_REPORT, failure: text, warnings: [text] })]
        .map(parseReportSummary)
        .filter((one) => typeof one !== 'string')
      return overviewPage(
        makeOverview([{ name: 'a', wave: 1 }], { summaries: told, unreadable: [] }, new Date(0)),
      )
    },
    samples: [JSON.stringify(SMALL_REPORT), ...FOREIGN],
    share: 0.2,
  },
  {
    name: 'parseDigest',
    read: parseDigest,
    samples: [formatDigest(DIGEST_PARTS), 'a'.repeat(64)],
    invariant: (text) => (parseDigest(text) && text.length !== 64 ? 'a digest of another length' : undefined),
    share: 0.2,
  },
  {
    name: 'checkClusters',
    read: (text) => checkClusters(WITH_HOST_KEYS, { env: {}, readFile: () => text, now: new Date(0) }),
    samples: [`x,10.0.0.1 ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'A'.repeat(43)}\n# a comment`],
    share: 0.05,
  },
  {
    name: 'dotenv',
    read: (text) => [SHELL, GITLAB].map((form) => formatDotenv(new Map([['plan', text]]), form)),
    samples: ["it's $(x)\n=\u0000", '{"a":1}'],
    invariant: (text) =>
      formatDotenv(new Map([['plan', text]]), SHELL).text.split('\n').length === 2
        ? undefined
        : 'more than one line',
  },
]
