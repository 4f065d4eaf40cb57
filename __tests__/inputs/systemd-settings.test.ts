import { describe, expect, it } from 'vitest'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'
import { deploy, problemsIn, readWith } from './setting.js'

const read = (text: string) => readWith({ ...deploy, 'systemd-settings': text }).desired.etcd
const problems = (text: string) => problemsIn({ ...deploy, 'systemd-settings': text })

const BOTH = ['Environment=GOMEMLIMIT=4GiB', 'Nice=-5']

describe('systemd-settings', () => {
  it.each([
    ['plain lines', 'Environment=GOMEMLIMIT=4GiB\nNice=-5'],
    ['another order', 'Nice=-5\nEnvironment=GOMEMLIMIT=4GiB'],
    ['CRLF, indentation and blanks around =', '  Nice = -5\r\n\r\n\tEnvironment=GOMEMLIMIT=4GiB\r\n'],
    ['a pasted drop-in', '[Service]\n# Why\nNice=-5\n;Nice=3\n  ; IOWeight=5\nEnvironment=GOMEMLIMIT=4GiB'],
    ['a header below a comment', '# io.conf\n[Service]\nNice=-5\nEnvironment=GOMEMLIMIT=4GiB'],
    ['comments after values', 'Nice=-5 # was Nice=3 \\\nEnvironment=GOMEMLIMIT=4GiB # "half"'],
    ['a YAML list as text', '- Nice=-5\n- "Environment=GOMEMLIMIT=4GiB" # half'],
    ['a JSON list', '["Nice=-5", "Environment=GOMEMLIMIT=4GiB"]'],
    ['a line that is repeated', 'Nice=-5\nEnvironment=GOMEMLIMIT=4GiB\nNice=-5'],
  ])('is read from %s', (_, text) => expect(read(text).systemdSettings).toEqual(BOTH))

  it.each([
    '[Nice=-5, Environment=GOMEMLIMIT=4GiB]',
    '\n      - Nice=-5\n      - Environment=GOMEMLIMIT=4GiB',
    '|\n      [Service]\n      Nice=-5\n      Environment=GOMEMLIMIT=4GiB',
  ])('is read from the cluster file as %j', (yaml) => {
    const { clusters } = parseClustersFile('f.yml', `clusters:\n  a:\n    systemd-settings: ${yaml}\n`)
    expect(read(clusters[0]!.values.get('systemd-settings')!.text).systemdSettings).toEqual(BOTH)
  })

  it('keeps the order of a repeated list, and its quotes', () => {
    const lines = ['Environment="B=x # y" C=$HOME', "Environment=A='50%% off'", 'ReadWritePaths=/b -/a/']
    expect(read(lines.join('\n')).systemdSettings).toEqual(lines)
  })

  it('is empty for none, and absent without a setting', () => {
    expect(read('None').systemdSettings).toEqual([])
    for (const text of ['', '# Nice=-5', '[Service]'])
      expect(read(text)).not.toHaveProperty('systemdSettings')
  })

  it.each([
    ['nice=5', 'did you mean Nice?'],
    ['IOSchedulingPriorty=0', 'did you mean IOSchedulingPriority?'],
    ['GOMEMLIMIT=4GiB', 'write Environment=GOMEMLIMIT=VALUE'],
    ['IPAddressDeny=any', 'put others into a drop-in'],
    ['Nice=-21', 'from -20 to 19'],
    ['Nice=010', 'from -20 to 19'],
    ['MemoryMax=4GB', 'a size such as 512M or 4G'],
    ['LimitNOFILE=2000:1000', 'the lower limit first'],
    ['LimitNOFILE=150', 'etcd needs more than 150 open files'],
    ['MemoryLimit=4G', 'is obsolete in systemd; use MemoryMax'],
    ['CPUShares=2048', 'use CPUWeight'],
    ['BlockIOWeight=1000', 'use IOWeight'],
    ['CPUAffinity=3-1', 'such as 0-3,8'],
    ['CPUSchedulingPriority=5', 'needs CPUSchedulingPolicy=fifo or rr'],
    ['ReadWritePaths=var/log', 'absolute paths'],
    ['ReadWritePaths=/var/../etc', 'absolute paths'],
    ['ReadWritePaths=%h', 'absolute paths'],
    ['Environment=GOMEMLIMIT=4G', 'such as 512MiB or 4GiB'],
    ['Environment=A=50%', 'write % as %%'],
    ['Environment="A=b', 'NAME=value'],
    ['Environment=A=b c', 'put a value with spaces in quotes'],
    ['Environment=', 'has no value'],
    ['Nice=1\nNice=2', '"Nice" is set more than once'],
    ['Environment=GOGC=50\nEnvironment=GOGC=60', '"GOGC" is set more than once'],
    ['Environment=GOGC=50 Nice=5', 'is followed by another setting'],
    ['Nice=5 # why Environment=GOGC=50', 'is part of a comment'],
    ['# why Nice=5', 'is part of a comment'],
    ['Environment=A=b\\\nNice=5', 'a backslash'],
    ['Environment=A=b\\nUser=root', 'a backslash'],
    ['Environment=A=b\u0000c', 'a control character'],
    ['Environment=A=b\u2028c', 'a control character'],
    ['Nice=5\n[Unit]', 'all settings go into [Service]'],
    ['Nice: 5', 'is not Name=value'],
    [`Environment=A=${'b'.repeat(9000)}`, 'is longer than'],
  ])('refuses invalid text %#', (text, rule) =>
    expect(problems(text)).toEqual([expect.stringContaining(rule)]),
  )

  it.each([
    ['ExecStart=/bin/etcd', 'etcd-args'],
    ['Environment=GOGC=50 "ETCD_SNAPSHOT_COUNT=5"', '--snapshot-count in etcd-args'],
    ['ETCD_SNAPSHOT_COUNT=5', 'etcd-args'],
    ['EnvironmentFile=/etc/etcd.env', 'Environment='],
    ['Environment=HTTPS_PROXY=http://proxy', 'keep-proxy'],
    ['User=root', 'service-user'],
    ['WorkingDirectory=/srv', 'data-dir'],
    ['ProtectSystem=no', 'hardening'],
    ['ExecStartPre=/bin/true', 'before-member'],
    ['Type=simple', 'health-timeout'],
    ['Restart=no', 'health-timeout'],
    ['TimeoutStartSec=5', 'health-timeout'],
    ['StandardError=null', '--log-outputs'],
  ])('refuses %s, and names %s', (text, input) =>
    expect(problems(text)).toEqual([expect.stringContaining(input)]),
  )

  it('reports all problems at once', () => expect(problems('Nice=99\nUser=a\nFoo=1')).toHaveLength(3))

  it.each([
    'Environment=A=hunter22%',
    'Environment=ETCD_X=hunter22',
    'environment=A=hunter22',
    'Nice=5 Environment=A=hunter22',
    'Environment=A=b \\\n  hunter22',
    'SetCredential=a:hunter22',
  ])('does not repeat the secret in %j', (text) => {
    expect(problems(text)).not.toEqual([])
    expect(problems(text).join()).not.toContain('hunter22')
  })
})
