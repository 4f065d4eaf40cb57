import * as fc from 'fast-check'
import { execFileSync } from 'node:child_process'
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { formatDotenv, fileCi, GITLAB, SHELL } from '../../src/ci/files.js'
import { plainLog } from '../../src/ci/log.js'
import type { Ci } from '../../src/ci/port.js'

describe('the CI adapter that writes result files', () => {
  let dir: string
  let log: string[]
  let failed: boolean
  const redact = (text: string): string => text.replaceAll('hunter22', '***')
  const open = (maxBytes = Infinity, place = dir): Ci =>
    fileCi(plainLog({ print: (text) => void log.push(text), redact, debugging: false }), {
      directory: place,
      dialect: { ...SHELL, maxBytes },
      setFailed: () => (failed = true),
    })
  const text = (name: string): Promise<string> => readFile(join(dir, name), 'utf8')

  beforeEach(async () => {
    dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-files-'))
    log = []
    failed = false
  })
  afterEach(() => rm(dir, { recursive: true }))

  it("writes outputs, the summary and the test report without applying the log's redaction", async () => {
    const ci = open()
    ci.mask('hunter22')
    ci.saveState('at', 'hunter22')
    ci.output('healthy', 'true')
    ci.output('failure', '*** failed')
    await ci.summary('# hunter22')
    await ci.testReport('<hunter22>***</hunter22>')
    expect(await text('etcd-deploy.env')).toBe(
      "ETCD_DEPLOY_OUTPUT_HEALTHY=true\nETCD_DEPLOY_OUTPUT_FAILURE='*** failed'\n",
    )
    expect(await text('etcd-deploy-summary.md')).toBe('# hunter22')
    expect(await text('etcd-deploy-junit.xml')).toBe('<hunter22>***</hunter22>')
    expect(await readdir(dir)).toHaveLength(3)
    expect(log).toEqual([])
    expect(failed).toBe(false)
  })

  it('writes the metrics to their own file, and removes it in a run without metrics', async () => {
    open().output('metrics', 'a 1\nb 2\n')
    expect(await text('etcd-deploy.prom')).toBe('a 1\nb 2\n')
    expect(await text('etcd-deploy.env')).toBe('ETCD_DEPLOY_OUTPUT_METRICS=\n')
    open().output('metrics', '')
    expect(await readdir(dir)).toEqual(['etcd-deploy.env'])
  })

  it('removes the result files of an earlier run', async () => {
    for (const name of ['etcd-deploy.env', 'etcd-deploy-junit.xml', 'etcd-deploy-summary.md', 'other'])
      await writeFile(join(dir, name), 'old')
    open()
    expect(await readdir(dir)).toEqual(['other'])
  })

  it('logs one note for each output that does not fit', () => {
    const ci = open(60)
    ci.output('plan', 'x'.repeat(99))
    ci.output('healthy', '')
    expect(log).toEqual([
      'note: etcd-deploy.env omits plan, because the file would be too large; the other result files have it',
    ])
  })

  it('creates its directory, and warns once if files cannot be written', async () => {
    open(Infinity, join(dir, 'a', 'b')).output('healthy', '')
    expect(await readdir(join(dir, 'a'))).toEqual(['b'])
    await writeFile(join(dir, 'file'), '')
    const ci = open(Infinity, join(dir, 'file'))
    ci.output('healthy', '')
    ci.output('leader', '')
    expect(log).toEqual([expect.stringMatching(/^Warning: the outputs could not be written: E/)])
    await expect(ci.summary('')).rejects.toThrow('EEXIST')
  })

  it('logs the error and marks the run as failed', () => {
    open().fail('no hunter22')
    expect(log).toEqual(['Error: no ***'])
    expect(failed).toBe(true)
  })
})

const textOf = (outputs: Record<string, string>, form = SHELL): string =>
  formatDotenv(new Map(Object.entries(outputs)), form).text

describe('the dotenv file for a shell', () => {
  it.each([
    ['a plain value', { 'plan-digest': 'ab12' }, 'ETCD_DEPLOY_OUTPUT_PLAN_DIGEST=ab12\n'],
    ['an empty value', { leader: '' }, 'ETCD_DEPLOY_OUTPUT_LEADER=\n'],
    ['JSON', { members: '[{"a":1}]' }, `ETCD_DEPLOY_OUTPUT_MEMBERS='[{"a":1}]'\n`],
    ['quotes', { failure: "it's" }, `ETCD_DEPLOY_OUTPUT_FAILURE='it'\\''s'\n`],
    ['several lines as one', { failure: 'a:\n- b\r\n- c\n' }, `ETCD_DEPLOY_OUTPUT_FAILURE='a: - b - c'\n`],
  ])('writes %s in shell syntax', (_, outputs, text) => {
    expect(textOf(outputs)).toBe(text)
  })

  it('gives a shell the exact value, whatever characters it contains', async () => {
    const value = fc.oneof(
      fc.string({ unit: 'grapheme' }),
      fc.stringMatching(/^['"$`\\!;&|<>(){} #~*?a-z]{0,30}$/),
    )
    await fc.assert(
      fc.property(fc.array(value, { minLength: 1, maxLength: 20 }), (values) => {
        const outputs = Object.fromEntries(values.map((text, index) => [`v-${index}`, text]))
        const print = values.map((_, index) => `"$ETCD_DEPLOY_OUTPUT_V_${index}"`).join(' ')
        const shown = execFileSync(
          'sh',
          ['-c', `eval "$1"; printf '%s\\n' ${print}`, 'sh', textOf(outputs)],
          {
            encoding: 'utf8',
          },
        )
        // Control characters and line separators become a space.
        const expected = values.map((text) => text.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ').trim())
        expect(shown).toBe(`${expected.join('\n')}\n`)
      }),
      { numRuns: 30 },
    )
  })
})

describe('the dotenv file for GitLab', () => {
  it('has no quotes, which GitLab would treat as part of the value', () => {
    expect(textOf({ members: '[{"a":"it\'s"}]' }, GITLAB)).toBe(`ETCD_DEPLOY_OUTPUT_MEMBERS=[{"a":"it's"}]\n`)
  })

  it("stays within GitLab's size limit by emptying the longest outputs, and reports them", () => {
    const outputs = new Map([
      ['plan', 'x'.repeat(9000)],
      ['healthy', 'true'],
      ['endpoints', 'y'.repeat(4000)],
      ['members', 'z'.repeat(3000)],
    ])
    const { text, leftOut } = formatDotenv(outputs, GITLAB)
    expect(leftOut).toEqual(['plan', 'endpoints'])
    expect(text.split('\n').map((line) => line.slice(0, 40))).toEqual([
      'ETCD_DEPLOY_OUTPUT_PLAN=',
      'ETCD_DEPLOY_OUTPUT_HEALTHY=true',
      'ETCD_DEPLOY_OUTPUT_ENDPOINTS=',
      `ETCD_DEPLOY_OUTPUT_MEMBERS=${'z'.repeat(13)}`,
      '',
    ])
    expect(formatDotenv(outputs, SHELL).leftOut).toEqual([])
  })

  it.each(['[]', 'null'])('drops no other output to make room for remaining=%s', (remaining) => {
    const others = Array.from({ length: 20 }, (_, index) => [`output-${index}`, 'a value'] as const)
    expect(formatDotenv(new Map([...others, ['remaining', remaining]]), GITLAB).leftOut).toEqual([])
  })

  it('has at most 20 variables: it drops empty outputs first, then the longest, and reports those', () => {
    const outputs = new Map(
      Array.from({ length: 24 }, (_, at) => [`v-${at}`, at % 12 === 0 ? '' : 'x'.repeat(at)] as const),
    )
    const { text, leftOut } = formatDotenv(outputs, GITLAB)
    expect(leftOut).toEqual(['v-23', 'v-22'])
    expect(text.match(/\n/g)).toHaveLength(20)
    expect(text).not.toMatch(/V_(?:0|12|22|23)=/)
  })

  it('drops no value to make room for the empty outputs of other operations', () => {
    const full = Array.from({ length: 20 }, (_, at) => [`v-${at + 10}`, 'x'.repeat(231)] as const)
    const { text, leftOut } = formatDotenv(
      new Map([...full, ['snapshots', '[]'], ['data-age-s', '']]),
      GITLAB,
    )
    expect([text.length, leftOut]).toEqual([GITLAB.maxBytes, []])
  })

  it('never exceeds the limits, and has one line per output', async () => {
    const outputs = fc.dictionary(
      fc.stringMatching(/^[a-z][a-z-]{0,20}$/),
      fc.string({ unit: 'grapheme', maxLength: 3000 }),
    )
    await fc.assert(
      fc.property(outputs, (texts) => {
        const text = textOf(texts, GITLAB)
        expect(Buffer.byteLength(text)).toBeLessThanOrEqual(5120)
        expect(text.split('\n').length).toBeLessThanOrEqual(21)
        expect(text).toMatch(/^(?:ETCD_DEPLOY_OUTPUT_[A-Z_]+=[^\n]*\n)*$/)
      }),
    )
  })
})

it.each(['[]', '[{}]'])(
  "the output findings=%s displaces no other output from GitLab's dotenv file",
  (findings) => {
    const others = Array.from({ length: 20 }, (_, at) => [`other-output-${at}`, 'a long value'] as const)
    expect(formatDotenv(new Map([...others, ['findings', findings]]), GITLAB).text).toBe(
      formatDotenv(new Map(others), GITLAB).text,
    )
  },
)
