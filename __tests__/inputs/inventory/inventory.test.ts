import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { parseProgramArguments } from '../../../src/command-line/arguments.js'
import { readInputs } from '../../../src/inputs/read.js'
import { collectInputTexts, readTextFile, type Source } from '../../../src/inputs/source.js'
import { renderProblem } from '../../../src/inputs/table.js'
import { deploy, now, setIn, type Texts } from '../setting.js'
import { fixtureText, LOGINS, loginsIn } from './fixtures.js'

const PASSWORD = 'hunter2'

const sourceOf = (inputs: Texts, args: readonly string[] = []): Source =>
  collectInputTexts({
    env: Object.fromEntries(
      Object.entries(inputs).map(([name, text]) => [`INPUT_${name.toUpperCase()}`, text]),
    ),
    commandLine: parseProgramArguments(args),
    plugin: false,
    readFile: readTextFile,
    where: 'ci',
  })

/** Also checks that the password is in nothing that the rest of a run can see. */
const resultOf = (source: Source) => {
  const result = {
    hosts: source.read('hosts'),
    problems: source.problems.map(renderProblem),
    warnings: source.warnings,
  }
  expect(JSON.stringify(result)).not.toContain(PASSWORD)
  return result
}

const read = (hosts: string, inputs: Texts = {}) => resultOf(sourceOf({ ...inputs, hosts }))

const directoryWith = (files: Texts): string => {
  const directory = mkdtempSync(join(tmpdir(), 'etcd-deploy-inventory-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true })
    writeFileSync(join(directory, path), text)
  }
  return directory
}

const lines = (length: number, line: (index: number) => string): string =>
  Array.from({ length }, (_, index) => line(index)).join('\n')

describe('an Ansible inventory', () => {
  it.each(Object.entries(LOGINS))(
    'in the file %s gives the same SSH logins as in Ansible',
    (name, logins) => {
      const text = fixtureText(name)
      for (const saved of [
        text,
        ['```yaml', text, '```'].join('\n'),
        `\ufeff${text.replaceAll('\n', '\r\n')}`,
      ])
        expect(loginsIn(read(saved).hosts)).toEqual(logins)
    },
  )

  it.each([
    ['10.0.0.1', '10.0.0.1'],
    ['10.0.0.1 NODE_NAME=etcd1', '10.0.0.1 name=etcd1'],
    ['10.0.0.1 ansible_host=192.0.2.1', '10.0.0.1 ssh=192.0.2.1'],
    ['node_1 ansible_host=192.0.2.1 etcd_member_name=""', '192.0.2.1'],
    ['a ansible_host=192.0.2.1 ip=10.0.0.1 etcd_member_name=etcd1', '10.0.0.1 name=etcd1 ssh=192.0.2.1'],
    ['a ip=10.0.0.1 access_ip=10.0.0.1 ip6=fd00::1', '10.0.0.1 ssh=a'],
    ['a ip=10.0.0.1 access_ip=192.0.2.1', '192.0.2.1 ssh=a listen=10.0.0.1'],
    [
      'a ip="{{ unused }}" etcd_access_address=10.1.0.1 etcd_address=0.0.0.0',
      '10.1.0.1 ssh=a listen=0.0.0.0',
    ],
    ['a ip=10.0.0.1 ip6=fd00::1 ipv4_stack=False', 'fd00::1 ssh=a'],
  ])('has its entry "%s" converted to a line of the hosts input', (entry, hosts) =>
    expect(read(`[etcd]\n${entry}`)).toEqual({ hosts, problems: [], warnings: [] }),
  )

  it.each([
    ['192.0.2.1 bind_address=10.0.0.1', '192.0.2.1', 'sets bind_address, which is ignored; '],
    ['a etcd_bind_address="{{ private }}"', 'a', 'sets etcd_bind_address, which is ignored; '],
    ['a ip=10.0.0.1 etcd_address=10.9.0.1', '10.0.0.1 ssh=a listen=10.9.0.1', 'sets etcd_address, which '],
    ['a etcd_address=10.9.0.1', 'a listen=10.9.0.1', 'sets etcd_address, which '],
  ])('warns that the member %s may get another address than in Ansible', (entry, hosts, warning) =>
    expect(read(`[etcd]\n${entry}`)).toEqual({
      hosts,
      problems: [],
      warnings: [expect.stringContaining(`hosts (Ansible inventory, line 2) ${warning}`)],
    }),
  )

  it.each([
    '10.0.0.1 bind_address=10.0.0.1',
    '192.0.2.1 bind_address=10.0.0.1 ip=10.0.0.1',
    'a ip=10.0.0.1 etcd_address=10.0.0.1',
    'a ip=10.0.0.1 etcd_address=0.0.0.0',
    'a access_ip=192.0.2.1 etcd_address=10.9.0.1',
  ])('does not warn about the unambiguous address of %s', (entry) =>
    expect(read(`[etcd]\n${entry}`).warnings).toEqual([]),
  )

  it.each([
    `"all":\n "children":\n  "etcd":\n   "hosts":\n    "a":\n     "api_key": "${PASSWORD}"`,
    `'etcd':\n 'hosts':\n  'a':\n   'api_key': '${PASSWORD}'`,
    `etcd :\n hosts :\n  a :\n   api_key : ${PASSWORD}`,
  ])('is recognized with quotes or spaces around its YAML keys (%#)', (text) =>
    expect(read(text)).toEqual({ hosts: 'a', problems: [], warnings: [] }),
  )

  it("has the member names of kubespray's events cluster", () =>
    expect(read('[etcd]\na etcd_member_name=etcd1\nb', { 'service-name': 'etcd-events' }).hosts).toBe(
      'a name=etcd1-events\nb',
    ))

  it('ignores templates that are overridden, replaced by an input, or on other hosts', () => {
    const text =
      '[etcd]\na ansible_port=23\n[web]\nb ansible_host={{b}}\n[all:vars]\nansible_port={{p}}\nansible_user={{u}}'
    expect(read(text, { 'ssh-user': 'ops' })).toEqual({ hosts: 'a ssh=a:23', problems: [], warnings: [] })
  })

  it('is read from the cluster file, inline or from a file', () => {
    const directory = directoryWith({
      'c.yml': "clusters:\n  a:\n    hosts: '@hosts'\n  b:\n    hosts: |\n      [etcd]\n      b[1:2]\n",
      hosts: '[etcd]\na ip={{x}}',
    })
    const config = join(directory, 'c.yml')
    expect(resultOf(sourceOf({ config, cluster: 'b' })).hosts).toBe('b1\nb2')
    expect(resultOf(sourceOf({ config, cluster: 'a' })).problems).toEqual([
      `${config}:3: hosts (${directory}/hosts, line 2) sets ip to a template, which etcd-deploy does not evaluate; write the plain value`,
    ])
  })

  it('can be combined with a list', () => {
    const directory = directoryWith({ hosts: '[etcd]\na\n[web]\nb' })
    expect(sourceOf({}, [`--hosts=@${directory}/hosts`, '--hosts=c leave']).read('hosts')).toBe('a\nc leave')
  })

  it('can nest as many groups as the group limit allows', () =>
    expect(read(`[etcd:children]\n${lines(9998, (n) => `g${n}\n[g${n}:children]`)}\nz\n[z]\na`).hosts).toBe(
      'a',
    ))
})

describe('an invalid inventory', () => {
  const bomb = `all:\n vars:\n  a0: &a0 [x]\n${lines(30, (n) => `  a${n + 1}: &a${n + 1} [*a${n}, *a${n}]`)}`

  it.each([
    [
      'has no group etcd, only web, etcd_cluster; add a group etcd with etcd_cluster as',
      '[web]\na\n[etcd_cluster]\nb',
    ],
    ['g19 and 5 more', lines(25, (n) => `[g${n}]\na`)],
    ['has no groups', `a ansible_ssh_pass=${PASSWORD}`],
    ['has no groups', `a db_password=${PASSWORD}`],
    ['line 1) has no hosts in the group etcd', '[etcd]\n[web]\na'],
    ['line 2) refers to a group that has no', '[etcd:children]\nmisspelled'],
    ['line 1) is not [GROUP]', `[etcd:var]\nx=${PASSWORD}`],
    ['line 1) is not [GROUP]', `[etcd\na x=${PASSWORD}`],
    ['line 1) is not [GROUP]', `etcd]\na x=${PASSWORD}`],
    ['line 1) has no hosts in the group etcd', `etcd:\n a:\n  x: ${PASSWORD}`],
    ['line 1) has a ; comment', '[etcd] ; members\na'],
    ['line 2) has a ; comment', `[etcd]\na ansible_user=ops ;was ${PASSWORD}`],
    ['line 2) has a space next to =', `[etcd]\na x = ${PASSWORD}`],
    ['line 2) has a space next to =', `[etcd]\na x= ${PASSWORD}`],
    [
      'line 4) sets ansible_user to a value that includes a comment',
      '[etcd]\na\n[all:vars]\nansible_user=b # c',
    ],
    [
      'line 4) sets ansible_port to a value that includes a comment',
      '[etcd]\na\n[all:vars]\nansible_port=2 ; c',
    ],
    ['line 3) has a template without quotes', `etcd:\n vars:\n  x: {{ ${PASSWORD} }}`],
    ['line 2) has a template without quotes', `[etcd]\na x={{ ${PASSWORD} }}`],
    ['line 3) has a host whose name is a template', 'etcd:\n hosts:\n  "{{ first }}":'],
    ['line 2) has an unclosed quote', `[etcd]\na x="${PASSWORD}`],
    ['line 2) must be one host', `[etcd]\na x=my ${PASSWORD}`],
    ['line 2) has a variable where a host belongs', `[etcd]\nx=${PASSWORD}`],
    ['line 2) must be NAME=VALUE', `[all:vars]\nx: ${PASSWORD}`],
    ['line 2) has a host whose name is not', `[etcd]\nroot:${PASSWORD}@a`],
    ['sets ansible_user to a value that is not a login', `[etcd]\na ansible_user="root"x=${PASSWORD}`],
    ['sets ansible_host to a value that is not', '[etcd]\na ansible_host="b leave"'],
    ['sets ansible_port to a value that is not', 'etcd: {hosts: {a: {ansible_port: [22]}}}'],
    [
      'line 4) sets ansible_user to a template',
      `[etcd]\na[1:3]\n[all:vars]\nansible_user={{ '${PASSWORD}' }}`,
    ],
    [
      'line 4) sets ip to a vault value',
      'etcd:\n hosts:\n  a:\n   ip: !vault |\n    $ANSIBLE_VAULT;1.1\n    30',
    ],
    ['line 4) must be a mapping', `etcd:\n hosts:\n  a:\n  x: ${PASSWORD}`],
    ['line 2) must be a mapping', 'etcd:\n hosts:\n  - a'],
    ['line 3) is not valid YAML', `all:\n vars:\n  x: |${PASSWORD}`],
    ['is encrypted with Ansible Vault', '$ANSIBLE_VAULT;1.1;AES256\n3031'],
    ['is a dynamic inventory', `plugin: aws_ec2\nkey: ${PASSWORD}`],
    ['is a dynamic inventory', '{"_meta": {"hostvars": {}}, "etcd": {"hosts": ["a"]}}'],
    ['is a script', `#!/bin/sh\nlist ${PASSWORD}`],
    ...['[3:1]', '[01:100]', '[1:3:0]', '[1-3]', '[a:3]'].map((range) => [
      'invalid range',
      `[etcd]\na${range}`,
    ]),
    ['the group a contains itself', '[etcd]\nh\n[a:children]\nb\netcd\n[b:children]\na'],
    ['contains itself', 'etcd:\n children:\n  all:'],
    ['exceeds the limit of 100000 host entries', '[etcd]\na[0:99999999999999999999]\nb'],
    ['exceeds the limit of 100000 host entries', '[web]\n10.[0:255].[0:255].[0:255]'],
    ['line 102) exceeds the limit of 100000 host entries', `[web]\n${lines(200, () => 'a[1:1000]')}`],
    ['exceeds the limit of 10000 groups', lines(10_005, (n) => `[g${n}]\na`)],
    ['has 101 hosts in the group etcd, and the limit is 100', '[etcd]\na[0:100]'],
    ['more than 255 characters', `[etcd]\n${'a'.repeat(256)}`],
    ['is larger than 1 MiB', `[etcd]\na\n#${'x'.repeat(1024 * 1024)}`],
    ['more than 16 MiB', bomb],
    ['line 2) is nested more than 100 deep', `all:\n ${'['.repeat(500_000)}`],
    ['line 2) is nested more than 100 deep', `all:\n ${'- '.repeat(250_000)}`],
  ])('is reported with "%s" (%#)', (message, text) =>
    expect(read(text).problems).toEqual([expect.stringContaining(message)]),
  )

  it('lists only its first problems', () => {
    const { problems } = read(`[etcd]\n${lines(99, () => 'a b')}`)
    expect(problems.slice(20)).toEqual(['hosts (Ansible inventory) has more problems than these 20'])
  })

  it.each(['deploy', 'health'])('is reported once with the other problems of %s', (operation) => {
    const source = sourceOf({ ...setIn(deploy), operation, hosts: '[web]\na', 'ssh-port': 'x' })
    expect(() => readInputs(source.read, {}, now, source)).toThrow(
      /2 invalid inputs[^]*no group etcd[^]*ssh-port/,
    )
  })
})

describe('an inventory warning', () => {
  it.each([
    ['ansible_ssh_pass', PASSWORD, 'ssh-private-key'],
    ['ansible_ssh_private_key_file', '~/key', 'ssh-private-key'],
    ['ansible_ssh_common_args', `'-o ProxyCommand="sshpass -p ${PASSWORD} ssh b"'`, 'ssh-proxy-command'],
    ['ansible_ssh_extra_args', '-J b', 'ssh-jump'],
    ['ansible_connection', 'aws_ssm', 'ssh-proxy-command'],
  ])('reports the ignored variable %s unless the equivalent input is set', (name, value, input) => {
    const text = `[etcd]\na[1:3]\n[all:vars]\n${name}=${value}`
    expect(read(text).warnings).toEqual([expect.stringContaining(`line 4) sets ${name}, which is ignored`)])
    expect(read(text, { [input]: 'x' }).warnings).toEqual([])
  })

  it.each([
    ['takes precedence over ssh-user', '[etcd]\na ansible_user=root'],
    ['set sudo-password', `[etcd]\na ansible_become_pass=${PASSWORD}`],
    ['has a bastion host', 'bastion\n[etcd]\na'],
    ['line 4) lists a group as a host', '[control]\na\n[etcd]\ncontrol'],
    ['line 4) is ignored', 'etcd:\n hosts:\n  a:\n b:'],
  ])('is given for a setting that is ignored or may surprise: "%s"', (message, text) =>
    expect(read(text, { 'ssh-user': 'ops' }).warnings).toEqual([expect.stringContaining(message)]),
  )

  it.each(['[etcd]\netcd', '[db]\ndb\n[etcd]\ndb', '[db]\na\n[etcd]\ndb ansible_host=b'])(
    'is not given for a real host that is named like a group: %j',
    (text) => expect(read(text).warnings).toEqual([]),
  )

  it("lists only the variable files that affect a member's address or login", () => {
    const directory = directoryWith({
      hosts: '[etcd]\na ansible_connection=ssh ansible_ssh_common_args=-C\n[web]\nb ansible_password=x',
      'group_vars/all/login.yml': `ansible_user: ops\nansible_password: ${PASSWORD}`,
      'group_vars/etcd.yml': '# ip: 10.0.0.1\nother:\n  ip: 10.0.0.1',
      'group_vars/web.yml': 'ansible_user: web',
      'host_vars/a.json': '{"ip": "10.0.0.1"}',
    })
    expect(resultOf(sourceOf({}, [`--hosts=@${directory}/hosts`])).warnings).toEqual([
      expect.stringContaining('group_vars/all/login.yml, which sets ansible_user, ansible_password;'),
      expect.stringContaining('host_vars/a.json, which sets ip;'),
    ])
  })
})

describe('a plain list of hosts', () => {
  it.each([
    '[etcd]',
    '[etcd]\n[db]',
    '[etcd\n, db]',
    '[fd00::1]\n[fd00::2] name=b',
    '---\n- a\n- b',
    'a # ansible_host=b\nc',
    'a ssh=ansible_user@b',
    'hosts:\n- 10.0.0.1',
    'etcd:\n- 10.0.0.1\n- fd00::',
    '[fd00::1]\nnot valid',
  ])('is not mistaken for an inventory: %j', (hosts) =>
    expect(read(hosts)).toEqual({ hosts, problems: [], warnings: [] }),
  )

  it.each(['\n', ','])('is dropped before validation if it has too many items (%j)', (separator) => {
    expect(read(`a${separator}`.repeat(10_000)).problems).toEqual([])
    const { hosts, problems } = read(`a${separator}`.repeat(10_001))
    expect(problems).toEqual(['hosts has more than 10000 items, the limit for a list'])
    expect(hosts.length).toBeLessThan(100)
  })
})
