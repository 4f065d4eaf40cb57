import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Each fixture's SSH logins, in order. `slow/ansible-inventory.test.ts` checks them against Ansible. */
export const LOGINS: Readonly<Record<string, readonly string[]>> = {
  'ranges.ini': [
    'again@10.0.1.8',
    '10.0.1.9',
    '10.0.2.8',
    '10.0.2.9',
    'db08.example.com:2201',
    'db09.example.com:2201',
    'db10.example.com:2201',
    'rack-y:2202',
    'rack-z:2202',
    'rack-a:2202',
    'rack-b:2202',
    'step0',
    'step4',
    'step8',
    'fd00::1',
    'fd00::2',
    '[fd00::9]:2203',
    'ungrouped@early.example.com',
  ],
  'precedence.ini': [
    'of-etcd@10.0.0.1:2205',
    'of-host@10.0.0.2:2206',
    'of-b@10.0.0.3:2200',
    'old@10.0.0.4:2204',
    'of-deep@10.0.0.5:2205',
  ],
  'quoting.ini': [
    'admin@10.0.0.1:2200',
    'quoted@10.0.0.2:2200',
    'admin@10.0.0.3:2200',
    'CORP\\ops@10.0.0.4:2204',
    'ops@corp.example@10.0.0.5:2200',
  ],
  nested: [
    'admin@db01.example.com:2202',
    'admin@db02.example.com:2202',
    'control@10.0.0.2:2201',
    'old@10.0.0.1:2201',
    'spare@single.example.com',
  ],
  'flow.json': ['10.0.0.1', '[fd00::2]:2202'],
}

export const fixturePath = (name: string): string => join(import.meta.dirname, 'fixtures', name)

export const fixtureText = (name: string): string => readFileSync(fixturePath(name), 'utf8')

export const loginsIn = (hosts: string): readonly string[] =>
  hosts.split('\n').map((line) => / ssh=(\S+)/.exec(line)?.[1] ?? line)
