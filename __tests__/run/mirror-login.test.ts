/** A login in `download-base-url` reaches the mirror, and nothing else. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'
import { secretTexts } from '../../src/inputs/secrets.js'
import { collectInputTexts, inputReaderFor } from '../../src/inputs/source.js'
import { renderProblem } from '../../src/inputs/table.js'
import { makeRedactor } from '../../src/report/redact.js'
import { createFileProvider } from '../../src/run/context/file-provider.js'
import { environmentWithCredentials, hookEnvironment } from '../../src/runner/shell.js'
import { deploy, problemsIn, readWith } from '../inputs/setting.js'
import { type Handler, makeArchive, withTempDir, withServer } from '../runner/mirror.fixture.js'
import { healthRun } from './health-run.fixture.js'

const WITH_LOGIN = 'https://ci:hunter%2F22^@mirror.example.com/etcd/'
const BASIC = btoa('ci:hunter/22^')

const readMirror = (url: string) => readWith({ ...deploy, 'download-base-url': url })

it("a run downloads SHA256SUMS and the archive with the mirror's credentials, and logs no part of them", () =>
  withTempDir((dir) => {
    const made = makeArchive(dir)
    const guarded: Handler = ({ headers, url = '' }, response) =>
      headers.authorization === `Basic ${BASIC}`
        ? response.end(url.endsWith('SUMS') ? `${made.sha256}  ${made.fileName}\n` : made.bytes)
        : response.writeHead(401).end()
    return withServer(guarded, async ({ url }) => {
      const lines: string[] = []
      const texts = { operation: 'deploy', 'download-base-url': url.replace('//', '//ci:hunter%2F22^@') }
      const run = healthRun(texts, (line) => lines.push(line))
      const materials = createFileProvider({
        ...run,
        environment: { ...run.environment, cacheDir: join(dir, 'cache') },
      })
      expect(await materials.archiveFor('x86_64', '9.9.9')).toMatchObject({ sha256: made.sha256 })
      expect(lines).toContain(`Downloading ${url}/v9.9.9/${made.fileName}`)
      expect([...lines, ...run.inputs.warnings].join()).not.toMatch(/hunter|ci:/)
      expect(run.inputs.warnings).toContainEqual(expect.stringContaining('sends its login without TLS'))
    })
  }))

it("the mirror's credentials do not affect the desired state, on which reports and plan digests are based", () => {
  expect(readMirror(WITH_LOGIN).desired).toEqual(readMirror('https://mirror.example.com/etcd').desired)
  expect(JSON.stringify(readMirror(WITH_LOGIN))).not.toContain('hunter')
})

it.each([
  [WITH_LOGIN, ['hunter%2F22^', 'hunter%2F22%5E', 'hunter/22^', BASIC]],
  ['https://only-a-token@mirror.example.com', ['only-a-token']],
  ['https://ci:hunter/22@mirror.example.com', ['hunter/22']],
])('the credentials in the mirror URL %s are masked in every encoding', (url, spellings) => {
  const redact = makeRedactor(secretTexts(inputReaderFor({ 'download-base-url': url })))
  expect(spellings.map(redact)).toEqual(spellings.map(() => '***'))
  expect(redact('ci mirror.example.com')).toBe('ci mirror.example.com')
})

it("an @ in the mirror's path is not a login", () => {
  const url = 'https://mirror.example.com:8443/etcd@stable'
  expect(readMirror(url).desired.release.downloadBaseUrl).toBe(url)
  expect(secretTexts(inputReaderFor({ 'download-base-url': url }))).toEqual([])
})

it.each([
  ['https://ci:hunter/22@mirror.example.com', 'percent-encode'],
  ['ci:hunter22@mirror.example.com', 'is not a URL'],
  ['https://ci:hunter22@mirror.example.com/?a', 'contains a ?'],
])('the error for the mirror %s hides its login', (url, rule) => {
  const problems = problemsIn({ ...deploy, 'download-base-url': url })
  expect(problems).toEqual([expect.stringContaining(rule)])
  expect(problems.join()).not.toContain('hunter')
})

it("the mirror's login is refused in the cluster file and as an argument, but not from a file", () => {
  const { problems } = parseClustersFile('f', `clusters:\n  a:\n    download-base-url: ${WITH_LOGIN}\n`)
  expect(problems.map(renderProblem)).toEqual([
    'f:3: download-base-url has a login, which must not be in this file, which others can read; pass it as an input, or as ETCD_DEPLOY_DOWNLOAD_BASE_URL',
  ])
  const problemsOf = (value: string) =>
    collectInputTexts({
      env: {},
      commandLine: parseProgramArguments(['plan', '--download-base-url', value]),
      plugin: false,
      readFile: () => WITH_LOGIN,
    }).problems.map(renderProblem)
  expect(problemsOf(WITH_LOGIN)).toEqual([expect.stringMatching(/^download-base-url \(secret\) must not be/)])
  expect(problemsOf('@mirror')).toEqual([])
})

it("hooks and other commands do not inherit the mirror's login", () => {
  const env = { ETCD_DEPLOY_DOWNLOAD_BASE_URL: WITH_LOGIN, 'INPUT_DOWNLOAD-BASE-URL': WITH_LOGIN }
  const hook = hookEnvironment(env, { member: 'a', endpoint: '', step: 'roll', version: '' })
  expect(JSON.stringify([hook, environmentWithCredentials(env)])).not.toContain('hunter')
})
