import { describe, expect, it } from 'vitest'
import { readSshCertificate } from '../../src/ssh/wire.js'
import { sshAuthority } from '../ssh/certificates-signed.js'
import { deploy, problemsIn, readWith, type Texts } from './setting.js'

describe('ssh-proxy-command', () => {
  const EXAMPLE = '(example: ssh -W %h:%p gateway.example.com)'
  const told = (texts: Texts): readonly string[] => problemsIn({ ...deploy, ...texts })

  it('stays out of plans and reports', () => {
    const command = 'cloudflared access ssh --hostname %h'
    const { commands, desired } = readWith({ ...deploy, 'ssh-proxy-command': command })
    expect(commands.sshProxy).toBe(command)
    expect(JSON.stringify(desired)).not.toContain('cloudflared')
  })

  it.each<[string, Texts, string[]]>([
    [
      'rejects an OpenSSH token that ProxyCommand does not support',
      { 'ssh-proxy-command': 'nc %d %p' },
      [
        `ssh-proxy-command "%d" is unknown: use %h (host), %p (port), %r (login), and %% for a percent sign ${EXAMPLE}`,
      ],
    ],
    [
      'rejects a command that is the same for all hosts',
      { 'ssh-proxy-command': 'nc gateway %p' },
      [
        'ssh-proxy-command "nc gateway %p" is the same for several of the 3 hosts, and would reach the wrong one: ' +
          `add %h, and %p if the ports differ ${EXAMPLE}`,
      ],
    ],
    [
      'rejects a login with shell syntax if the command uses %r',
      { 'ssh-proxy-command': 'nc %h %p %r', 'ssh-user': '$(id)' },
      [
        `ssh-proxy-command "$(id)" cannot be filled in: a shell could read it as more than one word ${EXAMPLE}`,
      ],
    ],
    [
      'accepts a login with shell syntax if the command does not use %r',
      { 'ssh-proxy-command': 'nc %h %p', 'ssh-user': '$(id)' },
      [],
    ],
    [
      'accepts a fixed command if all hosts use one jump host',
      { 'ssh-proxy-command': 'nc gateway 22', 'ssh-jump': 'bastion' },
      [],
    ],
  ])('%s', (_, texts, problems) => expect(told(texts)).toEqual(problems))
})

describe('ssh-certificate', () => {
  const ca = sshAuthority()
  const RANGE = ['-n', 'ops', '-V', '20200101000000Z:20210101000000Z']
  const ours = ca.sign('ed25519', ['-n', 'ops'])
  const EXAMPLE = '(example: ssh-ed25519-cert-v01@openssh.com AAAAIHNza...)'
  const told = (certificate: string, more: Texts = {}, env = {}): readonly string[] =>
    problemsIn(
      { ...deploy, 'ssh-private-key': ours.privateKey, 'ssh-certificate': certificate, ...more },
      env,
    )

  it.each<[string, string]>([
    ['as plain text', ours.certificate],
    ['as base64', Buffer.from(ours.certificate).toString('base64')],
    ['in quotes, with \\n', JSON.stringify(`${ours.certificate}\n`)],
  ])('is accepted %s with any principals, because hosts may map them to logins', (_, text) => {
    expect(told(text)).toEqual([])
    const texts = { ...deploy, 'ssh-private-key': ours.privateKey, 'ssh-certificate': text }
    expect(readSshCertificate(readWith(texts).secrets.sshCertificate)?.principals).toEqual(['ops'])
  })

  it.each<[string, string, string]>([
    [
      'a plain public key',
      ours.publicKey,
      'is a public key without a certificate; give the file that ends in "-cert.pub"',
    ],
    [
      'a file name',
      'cert.pub',
      'is not an OpenSSH certificate for an Ed25519, ECDSA or RSA key; use the contents of the file that ends in "-cert.pub"',
    ],
    [
      'the certificate of another key',
      ca.sign('ed25519').certificate,
      'does not match ssh-private-key; set a key and its own certificate',
    ],
  ])('is rejected if it is %s', (_, text, rule) =>
    expect(told(text)).toEqual([`ssh-certificate (secret) ${rule} ${EXAMPLE}`]),
  )

  it('is rejected if it has expired or is a host certificate, also with a key in the agent', () => {
    const agent = [{ 'ssh-private-key': '' }, { SSH_AUTH_SOCK: '/agent' }] as const
    expect(told(ca.sign('rsa', RANGE).certificate, ...agent)).toEqual([
      `ssh-certificate (secret) expired at 2021-01-01T00:00:00Z; have a new one signed ${EXAMPLE}`,
    ])
    expect(told(ca.sign('rsa', ['-h', '-n', 'a']).certificate, ...agent)[0]).toContain(
      'is a host certificate; a login needs a user certificate',
    )
  })
})
