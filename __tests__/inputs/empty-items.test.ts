import { describe, expect, it } from 'vitest'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'
import { LIST_INPUTS } from '../../src/inputs/empty-items.js'
import { collectInputTexts } from '../../src/inputs/source.js'
import { deploy, healthByEndpoints, problemsIn, readWith, type Texts } from './setting.js'

const ADVICE = 'check that every variable or output in the list is set'
const AGE = 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p'

const emptyHostsIn = (hosts: string) =>
  readWith({ ...deploy, hosts, 'allow-even-members': 'true' }).desired.emptyHosts

describe('empty items in hosts', () => {
  it.each([
    ['["10.0.0.1","",""]', 'items 2 and 3 of 3 are empty'],
    ['["10.0.0.1"," "]', 'item 2 of 2 is empty'],
    ['tolist([\n  "",\n  "10.0.0.1",\n])', 'item 1 of 2 is empty'],
    ["[10.0.0.1, '', 10.0.0.3]", 'item 2 of 3 is empty'],
    ['- 10.0.0.1\n- ""\n- 10.0.0.3', 'item 2 of 3 is empty'],
    ['["10.0.0.1"]\n["", "10.0.0.3"]', 'item 2 of 3 is empty'],
    ['10.0.0.1,,', 'items 2 and 3 of 3 are empty'],
    ['"10.0.0.1,,"', 'items 2 and 3 of 3 are empty'],
    [', , 10.0.0.3', 'items 1 and 2 of 3 are empty'],
    ['10.0.0.1;;10.0.0.3 # rack A', 'item 2 of 3 is empty'],
    ['10.0.0.1,\n,\n10.0.0.3', 'item 2 of 3 is empty'],
    ['10.0.0.1,,,,,,,,', '8 of 9 items are empty'],
  ])('are found in %j', (hosts, expected) => expect(emptyHostsIn(hosts)).toBe(expected))

  it.each([
    ['a trailing comma', '10.0.0.1,10.0.0.2,10.0.0.3,'],
    ['commas at line ends', '10.0.0.1,10.0.0.2,\n10.0.0.3,\n'],
    ['commas at line starts', '10.0.0.1\n,10.0.0.2,10.0.0.3'],
    ['blank lines and comments', '10.0.0.1\n\n# a,,b\n10.0.0.2 # ,,\n10.0.0.3'],
    ["Terraform's trailing comma", '[\n  "10.0.0.1",\n]'],
    ['unused columns of a spreadsheet', ',10.0.0.1,,\r\n,10.0.0.2,,\r\n,10.0.0.3,,\r\n'],
  ])('are not confused with %s', (_, hosts) => expect(emptyHostsIn(hosts)).toBeUndefined())

  it('are found in a list in the cluster file', () => {
    const file = parseClustersFile('f', "clusters: { a: { hosts: [10.0.0.1, '', ''] } }")
    expect(emptyHostsIn(file.clusters[0]!.values.get('hosts')!.text)).toBe('items 2 and 3 of 3 are empty')
  })

  it.each([
    ['10.0.0.1', ''],
    ['["10.0.0.1"]', ''],
    ['10.0.0.1', '@empty-file'],
  ])('are found in --hosts %j --hosts %j', (first, second) => {
    const commandLine = parseProgramArguments(['deploy', '--hosts', first, '--hosts', second])
    const { read } = collectInputTexts({ env: {}, commandLine, plugin: false, readFile: () => '' })
    expect(emptyHostsIn(read('hosts'))).toBe('item 2 of 2 is empty')
  })

  it('are reported together with the even number of hosts that they cause', () =>
    expect(problemsIn({ ...deploy, hosts: '10.0.0.1,,10.0.0.3' })).toEqual([
      expect.stringContaining('hosts has an even number of hosts'),
      `hosts is incomplete: item 2 of 3 is empty; ${ADVICE}`,
    ]))
})

describe('empty items in any list', () => {
  const EXAMPLES: Readonly<Record<string, readonly [item: string, others: Texts]>> = {
    hosts: ['10.0.0.1', deploy],
    endpoints: ['https://10.0.0.1:2379', healthByEndpoints],
    'ssh-jump': ['root@bastion', deploy],
    'archive-sha256': ['a'.repeat(64), { ...deploy, version: '3.5.30' }],
    'certificate-sans': ['etcd.example.com', deploy],
    'client-certificates': ['app=/run/app', deploy],
    'metrics-urls': ['http://0.0.0.0:9379', deploy],
    'etcd-args': ['--max-wals=5', deploy],
    'systemd-settings': ['Nice=-5', deploy],
    'snapshot-encrypt-to': [AGE, { ...deploy, operation: 'backup', 'snapshot-download': '/run/backups' }],
    'restore-keys': ['/app/', { ...deploy, operation: 'plan-restore', 'restore-from': 'latest' }],
    'fail-on': ['certificates', healthByEndpoints],
    'gone-members': ['etcd-4', { ...deploy, operation: 'plan-destroy' }],
  }

  it.each(LIST_INPUTS)('cause a warning in %s, and are skipped', (input) => {
    const [item, others] = EXAMPLES[input]!
    const { desired, warnings } = readWith({ ...others, [input]: JSON.stringify([item, '']) })
    expect(warnings).toContain(`${input}: item 2 of 2 is empty; ${ADVICE}`)
    expect({ ...desired, emptyHosts: undefined }).toEqual(readWith({ ...others, [input]: item }).desired)
  })

  it('are not detected between the commas of a key prefix', () =>
    expect(readWith({ ...EXAMPLES['restore-keys']![1], 'restore-keys': '["/a,,b/"]' }).warnings).toEqual([]))

  it.each([',', '[""]'])('do not turn off encryption if snapshot-encrypt-to is %j', (text) =>
    expect(problemsIn({ ...EXAMPLES['snapshot-encrypt-to']![1], 'snapshot-encrypt-to': text })).toEqual([
      expect.stringContaining('the copy would not be encrypted'),
    ]),
  )
})
