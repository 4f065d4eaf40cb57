import { describe, expect, it } from 'vitest'
import { COLOURS, gitlabLog, plainLog, throttleLines, terminalLog } from '../../src/ci/log.js'
import type { Log } from '../../src/ci/port.js'

/** Captures the output of a log, and redacts one secret. */
const capture = () => {
  let text = ''
  return {
    text: () => text,
    write: (more: string) => void (text += more),
    print: (line: string) => void (text += `${line}\n`),
    redact: (line: string) => line.replaceAll('hunter22', '***'),
  }
}

/** Calls every log method once, each with the secret in its text. */
const speak = async (log: Log): Promise<void> => {
  await log.group('Plan hunter22', () => {
    log.info('one hunter22')
    log.progress('going hunter22')
    log.debug('deep hunter22')
    return Promise.resolve()
  })
  log.notice('chosen hunter22')
  log.warning('odd hunter22')
}

describe('a plain log', () => {
  it('prints one line for each message, with the secret redacted', async () => {
    const out = capture()
    await speak(plainLog({ ...out, debugging: true }))
    expect(out.text()).toBe(
      '== Plan ***\none ***\ngoing ***\ndebug: deep ***\nnote: chosen ***\nWarning: odd ***\n',
    )
  })

  it('redacts the secret in errors and in styled text too', () => {
    const out = capture()
    const log = plainLog({ ...out, debugging: false })
    log.error('no hunter22\nsee hunter22')
    log.styled?.([{ text: 'a hunter22', tone: 'bad' }])
    expect(out.text()).toBe('Error: no ***\nsee ***\na ***\n')
  })

  it('omits debug lines unless debugging is enabled', () => {
    const out = capture()
    plainLog({ ...out, debugging: false }).debug('deep')
    expect(out.text()).toBe('')
  })
})

describe("GitLab's log", () => {
  it('makes each group a uniquely named section, and closes it even if the work fails', async () => {
    const out = capture()
    const log = gitlabLog({ ...out, debugging: false }, () => 1_700_000_000_999)
    await speak(log)
    await expect(log.group('Next', () => Promise.reject(new Error('no')))).rejects.toThrow('no')
    expect(out.text()).toBe(
      '\x1b[0Ksection_start:1700000000:etcd_deploy_1\r\x1b[0KPlan ***\n' +
        'one ***\ngoing ***\n' +
        '\x1b[0Ksection_end:1700000000:etcd_deploy_1\r\x1b[0K\n' +
        'note: chosen ***\nWarning: odd ***\n' +
        '\x1b[0Ksection_start:1700000000:etcd_deploy_2\r\x1b[0KNext\n' +
        '\x1b[0Ksection_end:1700000000:etcd_deploy_2\r\x1b[0K\n',
    )
  })
})

describe("a terminal's log", () => {
  const terminal = (width: number) => {
    const out = capture()
    return { out, log: terminalLog({ ...out, debugging: false, width: () => width }) }
  }

  it('overwrites the progress line, and clears it before other output', () => {
    const { out, log } = terminal(80)
    log.progress('1 of 3 hunter22')
    log.progress('2 of 3')
    log.info('done')
    log.info('more')
    expect(out.text()).toBe('\r\x1b[2K1 of 3 ***\r\x1b[2K2 of 3\r\x1b[2Kdone\nmore\n')
  })

  it('truncates progress to one line of the terminal', () => {
    const { out, log } = terminal(5)
    log.progress('123456789')
    log.progress('one\ntwo')
    expect(out.text()).toBe('\r\x1b[2K1234\r\x1b[2Kone')
  })
})

describe('a log in color', () => {
  it('shows additions in green, removals in red and changes in yellow', () => {
    const out = capture()
    const log = plainLog({ ...out, style: COLOURS, debugging: false })
    for (const line of ['  + new', '    -old', '  ~ other', '    same', '- a list']) log.info(line)
    expect(out.text()).toBe(
      '\x1b[32m  + new\x1b[39m\n\x1b[31m    -old\x1b[39m\n\x1b[33m  ~ other\x1b[39m\n    same\n- a list\n',
    )
  })
})

describe('control sequences and CI commands in text from a host', () => {
  const host =
    'a\r::stop-commands::x\u001b[2J\n::error::b\n##vso[task]c\u202e\u2028\nsection_end:1:x\r\u001b[0K'
  const steers = (text: string): boolean =>
    text.split(/[\r\n\u2028]/).some((line) => /^\s*::|##\w*\[/.test(line)) ||
    ['\u001b[2J', '\u202e'].some((sequence) => text.includes(sequence))

  const kinds: readonly [name: string, logOf: (out: ReturnType<typeof capture>) => Log][] = [
    ['a plain log', (out) => plainLog({ ...out, debugging: true })],
    ["GitLab's log", (out) => gitlabLog({ ...out, debugging: true }, () => 0)],
    ["a terminal's log", (out) => terminalLog({ ...out, debugging: true, width: () => 400 })],
  ]
  it.each(kinds)('are neutralized in %s', async (_name, logOf) => {
    expect(steers(host)).toBe(true)
    for (const verb of ['info', 'debug', 'notice', 'warning', 'progress'] as const) {
      const out = capture()
      logOf(out)[verb](host)
      // The terminal log itself prints this sequence to erase a progress line.
      expect(steers(out.text().replaceAll('\r\u001b[2K', ''))).toBe(false)
      expect(out.text()).toContain('{U+001B}[2J')
    }
    const out = capture()
    await logOf(out).group(host, () => Promise.resolve())
    expect(out.text()).not.toContain('\u001b[2J')
    expect(out.text()).not.toMatch(/\r::|\n::/)
  })
})

describe('throttling progress lines', () => {
  it('passes on the first line and then one every ten seconds', () => {
    let at = 0
    const written: string[] = []
    const write = throttleLines(
      (line) => void written.push(line),
      () => at,
    )
    for (at = 0; at <= 21_000; at += 500) write(String(at))
    expect(written).toEqual(['0', '10000', '20000'])
  })

  it('drops lines about work that has only just begun', () => {
    const written: string[] = []
    const write = throttleLines((line) => void written.push(line))
    for (const ms of [1000, 9000, 10_000]) write(String(ms), ms)
    expect(written).toEqual(['10000'])
  })
})
