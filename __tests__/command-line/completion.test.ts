import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { completionScript } from '../../src/command-line/completion.js'

const home = mkdtempSync(join(tmpdir(), 'completion-'))
afterAll(() => rmSync(home, { recursive: true }))
mkdirSync(join(home, 'production'))
for (const file of ['production/ca.pem', 'report.json', 'my key']) writeFileSync(join(home, file), '')
writeFileSync(
  join(home, '.bashrc'),
  `${completionScript('bash')}
etcd-deploy() { if [ "$*" = 'completion clusters' ]; then echo staging production; else printf '%s\\n' "$@"; fi; }`,
)

/** Types a line into an interactive bash, so that readline splits and replaces the words itself. */
const argumentsAfterTyping = (setting: string, keys: string): readonly string[] =>
  // setsid keeps bash away from the terminal that the tests run in.
  execFileSync('setsid', ['-w', 'bash', '--norc', '-i'], {
    input: `. ~/.bashrc; ${setting}\netcd-deploy ${keys}\n`,
    cwd: home,
    env: { PATH: process.env['PATH'], HOME: home, TERM: 'dumb', INPUTRC: '/dev/null' },
    encoding: 'utf8',
    stdio: 'pipe',
  })
    .trimEnd()
    .split('\n')

// Plain bash breaks words at @. The bash-completion package disables that.
describe.each(['shopt -s hostcomplete', 'shopt -u hostcomplete'])('bash completion after %s', (setting) => {
  it.each([
    ['i\t', ['init']],
    ['hea\ts\t--ho\t', ['health', 'staging', '--hosts']],
    ['plan --json --cluster p\t', ['plan', '--json', '--cluster', 'production']],
    ['lo\ts\t--fol\t', ['logs', 'staging', '--follow']],
    ['help soa\t', ['help', 'soak']],
    ['completion z\t', ['completion', 'zsh']],
    ['replay rep\t', ['replay', 'report.json']],
    ['init --keys\tprod\t', ['init', '--keys-dir', 'production/']],
    ['deploy --no-cana\t', ['deploy', '--no-canary']],
    ['deploy --ca-key @prod\t\t', ['deploy', '--ca-key', '@production/ca.pem']],
    ['deploy --ca-key=@prod\t\t', ['deploy', '--ca-key=@production/ca.pem']],
    ['deploy --ca-key prod\t\t', ['deploy', '--ca-key', '@production/ca.pem']],
    ['deploy --ca-key @~/prod\t\t', ['deploy', '--ca-key', '@~/production/ca.pem']],
    ['deploy --ca-key @my\\ k\t', ['deploy', '--ca-key', '@my key']],
    ['deploy --hosts @my\t', ['deploy', '--hosts', '@my key']],
    ['deploy --config "my k\t', ['deploy', '--config', 'my key']],
    ['deploy --layout \t', ['deploy', '--layout', 'own']],
    ['deploy --soak rep\t', ['deploy', '--soak', 'rep']],
    ['backup --snapshot-verify re\t', ['backup', '--snapshot-verify', 'restore']],
    ['backup --snapshot-verify=d\t', ['backup', '--snapshot-verify=digest']],
  ])('completes the keystrokes %j to the expected arguments', (keys, expected) =>
    expect(argumentsAfterTyping(setting, keys)).toEqual(expected),
  )
})
