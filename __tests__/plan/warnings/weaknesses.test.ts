import { expect, it } from 'vitest'
import { type Desired, RETAINED_INPUTS } from '../../../src/cluster/desired.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { renderUnit } from '../../../src/etcd/unit/unit.js'
import { renderMessage } from '../../../src/message.js'
import type { ReadyPlan } from '../../../src/plan/plan.js'
import { fillUnsetInputs } from '../../../src/plan/unset-inputs/retained-inputs.js'
import { settingWarnings } from '../../../src/plan/warnings/weak-settings.js'
import { withWeaknessWarnings } from '../../../src/plan/warnings/weaknesses.js'
import { mergeSentences } from '../../../src/report/plan-steps.js'
import { mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const PLAN: ReadyPlan = { kind: 'ready', summary: '', stages: [], units: [] }
const withEtcd = (etcd: Partial<Desired['etcd']>): Desired => ({
  ...w.desired,
  etcd: { ...w.desired.etcd, ...etcd },
})
const SAFE = withEtcd({ hardening: true, localHttpListener: false })

/** Returns the warnings of a deploy with `asked`, on a cluster that was deployed with `before`. */
const warnings = (before: Desired, asked: Desired): readonly string[] => {
  const observed = w.observedState(
    w.members.map((member) => {
      const text = renderUnit(before, member, { requiresWal: true })
      const host = w.butService(w.runningHost, { unit: w.publicFile(text) })(member)
      return { ...host, process: { pid: 7, exeSha256: '', argv: parseExecStart(text)! } }
    }),
  )
  return mergeSentences(withWeaknessWarnings(PLAN, fillUnsetInputs(asked, observed), observed).warnings ?? [])
}

it.each<[string, Desired]>([
  ['local-http-listener: false closes it', withEtcd({ ...SAFE.etcd, localHttpListener: true })],
  ['port 2381 can read the metrics', withEtcd({ ...SAFE.etcd, metricsUrls: ['http://{address}:2381'] })],
  ['port 9979 can read the metrics', withEtcd({ ...SAFE.etcd, metricsUrls: ['http://0.0.0.0:9979'] })],
  ['without a sandbox', withEtcd({ ...SAFE.etcd, hardening: false })],
  ['home directories', { ...SAFE, layout: { ...SAFE.layout, dataDir: '/home/etcd/data' } }],
])(
  'the security warning "%s" appears once, even if the input is omitted, until its cause is removed',
  (says, weak) => {
    expect(warnings(SAFE, weak)).toEqual([mentioning(...w.names, says)])
    expect(warnings(weak, { ...SAFE, unsetInputs: RETAINED_INPUTS })).toEqual([mentioning(...w.names, says)])
    expect(warnings(weak, SAFE)).toEqual([])
  },
)

it('a plan warns about a risky flag only if the members will have it after the run', () => {
  const weak = withEtcd({ ...SAFE.etcd, args: [{ name: 'max-wals', value: '0' }] })
  expect(warnings(SAFE, weak)).toEqual([mentioning('--max-wals=0 keeps all old files')])
  expect(warnings(weak, SAFE)).toEqual([mentioning('--max-wals=0 keeps all old files')])
  expect(warnings(weak, withEtcd({ ...SAFE.etcd, clearsArgs: true }))).toEqual([])
})

it('a plan does not warn about metrics on loopback or with TLS', () => {
  const metricsUrls = ['https://0.0.0.0:9979', 'http://127.0.0.1:9980', 'http://[::1]:9981']
  expect(warnings(SAFE, withEtcd({ ...SAFE.etcd, metricsUrls }))).toEqual([])
})

it.each<[string, Record<string, string>, number]>([
  ['for clients', { 'auto-tls': 'True' }, 1],
  ['for peers', { 'peer-auto-tls': 'true', 'cert-file': '/a.crt' }, 1],
  ['when a certificate overrides it', { 'auto-tls': 'true', 'cert-file': '/a.crt' }, 0],
  ['when it is disabled', { 'auto-tls': 'false' }, 0],
])('a plan has the expected warning for auto-tls %s', (_, settings, warned) => {
  const flags = Object.entries(settings).map(([name, value]) => ({ name, value }))
  expect(
    settingWarnings(flags)
      .map(renderMessage)
      .filter((text) => text.includes('its own certificates')),
  ).toHaveLength(warned)
})

it('a warning for a member in a container suggests no input', () => {
  const flags = [{ name: 'listen-client-urls', value: 'https://10.0.0.1:2379,http://127.0.0.1:2379' }]
  expect(settingWarnings(flags)).toEqual([mentioning('of loopback; local-http-listener')])
  expect(settingWarnings(flags, true)).toEqual([expect.stringMatching(/of loopback$/)])
})
