import { describe, expect, it } from 'vitest'
import { inSequence, shell, splitAtCommands } from '../src/advised-command.js'
import { Failure, retryAfter } from '../src/failure.js'
import { layOutError } from '../src/report/error-layout.js'
import { makeRedactor } from '../src/report/redact.js'
import { combineHostFailures } from '../src/ssh/session.js'

const commandsOf = (message: string): readonly string[] =>
  splitAtCommands(message).flatMap(({ text, isCommand }) => (isCommand ? text : []))

const unwritable = (member: string): Failure =>
  new Failure({
    where: member,
    what: `cannot write to /data/${member}`,
    next: `run ${shell`chown -R ${'etcd'}: ${`/data/${member}`}`}`,
  })

describe('a shell command that an error message advises', () => {
  it('quotes each value as one argument, and each item of a list', () => {
    expect(shell`chown ${'CORP\\deploy'}: ${['/a b', '/c']} ${''} ${7}`).toBe(
      "chown 'CORP\\deploy': '/a b' /c '' 7",
    )
  })

  it('stays on one line if a value contains a line break', () => {
    expect(shell`rm ${'/a\nreboot'}`).toBe("rm '/a{U+000A}reboot'")
  })

  it('is recognized as one command if it joins several with &&', () => {
    const both = inSequence(shell`mkdir ${'/a'}`, shell`rmdir ${'/a'}`)
    expect(commandsOf(`run ${both} there`)).toEqual(['mkdir /a && rmdir /a'])
  })

  it('cannot be imitated by text from a host', () => {
    const ours = shell`rm ${'/var/marker'}`
    expect(commandsOf(`it printed: rm -rf / or \`rm /var/marker2\`; run ${ours}`)).toEqual([ours])
  })

  it('gets no full stop in the log or in the error output', () => {
    expect(layOutError(unwritable('n1'), String)).toMatch(/run chown -R etcd: \/data\/n1$/)
    expect(unwritable('n1').message).toMatch(/run chown -R etcd: \/data\/n1$/)
  })

  it('is followed by a semicolon, not a comma, before the next step', () => {
    expect(retryAfter(`run ${shell`rm ${'/a'}`}`).next).toBe('run rm /a; then run again')
  })

  it.each([
    ['', 'etcd'],
    ['etcd', '***'],
  ])("keeps each host's path when errors are merged and the secret %j is masked", (secret, user) => {
    const failure = combineHostFailures([unwritable('n1'), unwritable('n2')], 3)
    expect(commandsOf(layOutError(failure, makeRedactor([secret])))).toEqual([
      `chown -R ${user}: /data/n1`,
      `chown -R ${user}: /data/n2`,
    ])
  })

  it.each(["it's", 'a\nb', 'a b\\c'])('does not reveal the secret %j by quoting it', (secret) => {
    expect(makeRedactor([secret])(shell`rm ${`/${secret}`}`)).toBe("rm '/***'")
  })
})
