/** A value of the wrong kind gives one error, not one for each of its words or lines. */
import { expect, it } from 'vitest'
import {
  deploy,
  healthByEndpoints,
  knownHost,
  problemsIn,
  problemsOfStep,
  readWith,
  setIn,
} from './setting.js'

const NO_OUTPUTS = `╷
│ Warning: No outputs found
│
│ The state file either has no outputs defined, or all the defined outputs
│ are empty. Please define an output in your configuration with the \`output\`
│ keyword and run \`terraform refresh\` for it to become available.
╵`

const TERRAFORM_FORMS = [
  ['a map', '{\n  "a" = "192.0.2.1"\n  "b" = "192.0.2.2"\n}', 'values('],
  ['tomap() with a secret', 'tomap({\n  "a" = "192.0.2.1"\n  "token" = "hunter22"\n})', 'values('],
  ['a nested list', '[\n  [\n    "192.0.2.1",\n    "192.0.2.2",\n  ],\n]', 'flatten('],
  ['a nested tolist()', 'tolist([\n  tolist([\n    "192.0.2.1",\n  ]),\n])', 'flatten('],
  ['a list of objects', '[\n  {\n    "ip" = "192.0.2.1"\n  },\n]', '[*].'],
  ['all outputs', 'ips = [\n  "192.0.2.1",\n]\ntoken = "hunter22"', 'terraform output -json NAME'],
  ['a sensitive output', '<sensitive>', 'terraform output -json NAME'],
  ['no outputs', NO_OUTPUTS, 'terraform apply'],
  [
    'no outputs, in color',
    NO_OUTPUTS.replace('Warning: ', '\u001b[33mWarning: \u001b[0m\u001b[1m'),
    'terraform apply',
  ],
  [
    "the wrapper's lines",
    '[command]/opt/terraform-bin output -json ips\n["192.0.2.1"]\n::debug::Terraform exited with code 0.',
    'terraform_wrapper: false',
  ],
] as const

it.each(TERRAFORM_FORMS)('Terraform output with %s gives one error in hosts', (_, text, fix) => {
  for (const hosts of [text, text.replaceAll('\n', '\r\n')]) {
    const problems = problemsOfStep({ ...setIn(deploy), hosts })
    expect(problems).toEqual([expect.stringContaining(fix)])
    expect(problems.join()).not.toContain('hunter22')
  }
})

it.each(TERRAFORM_FORMS)('Terraform output with %s gives one error in other lists', (_, text, fix) => {
  const one = [expect.stringContaining(fix)]
  expect(problemsOfStep({ ...setIn(healthByEndpoints), endpoints: text })).toEqual(one)
  expect(problemsOfStep({ ...setIn(deploy), 'certificate-sans': text })).toEqual(one)
})

it('any other text in hosts gives one error if most of its items are invalid', () => {
  const page =
    '<html>\n<head><title>502 Bad Gateway</title></head>\n<body>\n<h1>502 Bad Gateway</h1>\n<hr>\n<p>Try again in a few minutes</p>\n</body>\n</html>'
  expect(problemsOfStep({ ...setIn(deploy), hosts: page })).toEqual([
    expect.stringMatching(/^hosts "<html>" .*; 8 of 8 items are invalid, so this may be the wrong value/),
  ])
})

it('a few mistakes in hosts are still reported one by one', () => {
  expect(problemsOfStep({ ...setIn(deploy), hosts: '10.0.0.256\n10.0.0.257\n10.0.0.258' })).toHaveLength(3)
})

const SHA256 = `SHA256:${'YTwA'.repeat(10)}abc`

it.each([
  ['ssh-keygen -l', `256 ${SHA256} 192.168.1.1 (ED25519)\n3072 ${SHA256} 192.168.1.1 (RSA)`],
  ['a bare fingerprint', SHA256],
  ['a host and a fingerprint', `192.168.1.1 ssh-ed25519 ${SHA256}`],
  ['MD5', `256 MD5:${'ab:'.repeat(15)}cd 192.168.1.1 (ED25519)`],
])('fingerprints in ssh-known-hosts give one error: %s', (_, text) => {
  expect(problemsIn({ ...deploy, 'ssh-known-hosts': text })).toEqual([
    expect.stringMatching(/^ssh-known-hosts contains fingerprints instead of keys; .*ssh-keyscan/),
  ])
})

it('a fingerprint in a comment of ssh-known-hosts is allowed', () => {
  expect(problemsIn({ ...deploy, 'ssh-known-hosts': `# ${SHA256}\n${knownHost('*')} ${SHA256}` })).toEqual([])
})

it('another file in ssh-known-hosts gives one error, which quotes none of its words', () => {
  const config = 'machine a login hunter22\nHost a\n  User ops\n  Port 22\n  IdentityFile key'
  expect(problemsIn({ ...deploy, 'ssh-known-hosts': config })).toEqual([
    expect.stringMatching(/^ssh-known-hosts has no host key in any of its 5 lines: a line has the form/),
  ])
})

it('hosts with more members than an inventory may have cause a warning', () => {
  const warningsFor = (length: number) =>
    readWith({ ...deploy, hosts: Array.from({ length }, (_, n) => `10.0.0.${n + 1}`).join('\n') }).warnings
  expect(warningsFor(99)).toEqual([])
  expect(warningsFor(101)).toEqual([expect.stringMatching(/^hosts has 101 members, /)])
})
