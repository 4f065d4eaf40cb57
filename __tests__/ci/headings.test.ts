import { describe, expect, it } from 'vitest'
import { withLazyHeadings } from '../../src/ci/headings.js'
import { plainLog } from '../../src/ci/log.js'
import type { Log } from '../../src/ci/port.js'

const open = (debugging = false) => {
  const lines: string[] = []
  const plain = plainLog({ print: (line) => void lines.push(line), redact: String, debugging })
  const group: Log['group'] = (title, work) => plain.group(title, work).finally(() => lines.push('end'))
  return { lines, log: withLazyHeadings<Log>({ ...plain, group }) }
}

describe('the heading of a log section', () => {
  it('is printed once, before the first line, and the section ends before later lines', async () => {
    const { lines, log } = open()
    const result = await log.group('Plan', async () => {
      await Promise.resolve()
      expect(lines).toEqual([])
      log.notice('one')
      log.info('two')
      return 7
    })
    log.info('after')
    expect([result, ...lines]).toEqual([7, '== Plan', 'note: one', 'two', 'end', 'after'])
  })

  it('is omitted if the section has only debug lines and warnings', async () => {
    const { lines, log } = open()
    await log.group('Connect', async () => {
      log.debug('logged in')
      log.warning('careful')
    })
    log.info('after')
    expect(lines).toEqual(['Warning: careful', 'after'])
  })

  it('is printed immediately with debug output, or on request', async () => {
    const [debugged, asked] = [open(true), open()]
    await debugged.log.group('Connect', () => Promise.resolve())
    await asked.log.group('Roll', async () => asked.log.showHeading?.())
    expect([...debugged.lines, ...asked.lines]).toEqual(['== Connect', 'end', '== Roll', 'end'])
  })

  it('is closed if the work fails', async () => {
    const { lines, log } = open()
    const failing = log.group('Roll', async () => {
      log.info('one')
      throw new Error('no')
    })
    await expect(failing).rejects.toThrow('no')
    expect(lines).toEqual(['== Roll', 'one', 'end'])
  })
})
