import { describe, expect, it } from 'vitest'
import { redactUnitLines, redactValue, redactText } from '../../src/etcd/settings/redact.js'

const SECRET = 'hunter2'

describe('redacting a hand-written unit', () => {
  it.each([
    ['Environment=PASSWORD=hunter2', 'Environment=(not shown)'],
    ['  Environment = "A=1" "PASSWORD=hunter2"', '  Environment = (not shown)'],
    [
      'Environment="A=1" \\\n  "PASSWORD=hunter2" \\\n# why\n  B=hunter2\nUser=etcd',
      'Environment=(not shown)\n  (not shown)\n# why\n  (not shown)\nUser=etcd',
    ],
    ['#Environment=PASSWORD=hunter2', '#Environment=(not shown)'],
    ['; Environment=A=1 \\\n;  B=hunter2\nUser=etcd', '; Environment=(not shown)\n;  (not shown)\nUser=etcd'],
    ['SetCredential=pw:hunter2', 'SetCredential=(not shown)'],
    ['SetCredentialEncrypted=pw: \\\n  hunter2', 'SetCredentialEncrypted=(not shown)\n  (not shown)'],
    ['ExecStartPre=-/usr/bin/curl -u me:hunter2 https://x', 'ExecStartPre=-/usr/bin/curl (not shown)'],
    ['ExecStop=/bin/x \\\n  hunter2', 'ExecStop=/bin/x (not shown)\n  (not shown)'],
    [
      'ExecStart=/usr/bin/etcd --name=a --discovery-password=hunter2',
      'ExecStart=/usr/bin/etcd --name=a --discovery-password=(not shown)',
    ],
    [
      'ExecStart=/usr/bin/etcd \\\n  --discovery-user root:hunter2 \\\n  --name=a',
      'ExecStart=/usr/bin/etcd \\\n  --discovery-user (not shown) \\\n  --name=a',
    ],
    [
      'ExecStart=/usr/bin/env DB_PASSWORD=hunter2 /usr/bin/etcd',
      'ExecStart=/usr/bin/env DB_PASSWORD=(not shown) /usr/bin/etcd',
    ],
    [
      'ExecStart=/usr/bin/etcd --discovery-proxy=http://me:hunter2@proxy',
      'ExecStart=/usr/bin/etcd --discovery-proxy=http://(not shown)@proxy',
    ],
    ['Documentation=https://me:hunter2@wiki/etcd', 'Documentation=https://(not shown)@wiki/etcd'],
  ])('hides the secret in %j', (text, shown) => {
    const lines = redactUnitLines(text.split('\n'))
    expect(lines).toHaveLength(text.split('\n').length)
    expect(lines.join('\n')).toBe(shown)
    expect(lines.join('\n')).not.toContain(SECRET)
  })

  it.each([
    'EnvironmentFile=-/etc/default/etcd',
    'ExecStart=/usr/bin/etcd --initial-cluster=a=https://a:2380,b=https://b:2380 --initial-cluster-token=t',
    '# Written by etcd-deploy, which replaces changes made here: change its inputs instead.',
    'UnsetEnvironment=HTTP_PROXY',
    '[Service]',
    'Environment=',
    'RestartSec=15',
  ])('leaves %j unchanged', (line) => expect(redactUnitLines([line])).toEqual([line]))

  it('hides the values of sensitive settings and flags', () => {
    expect(redactValue('Environment', SECRET)).toBe('(not shown)')
    expect(redactValue('[Mount] Environment', SECRET)).toBe('(not shown)')
    expect(redactValue('--discovery-token', SECRET)).toBe('(not shown)')
    expect(redactValue('--c', `PASSWORD=${SECRET} exec etcd`)).toBe('PASSWORD=(not shown) exec etcd')
    expect(redactValue('--wal-dir', '')).toBe('')
    expect(redactValue('User', 'etcd')).toBe('etcd')
  })

  it('hides secrets in the command line of systemctl status', () =>
    expect(redactText(`  |  └─42 /usr/bin/etcd --discovery-password ${SECRET} --name=a`)).toBe(
      '  |  └─42 /usr/bin/etcd --discovery-password (not shown) --name=a',
    ))
})
