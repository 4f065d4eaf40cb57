import type { Log } from './port.js'

interface Section {
  readonly title: string
  /** Resolves once the section is closed in the log; undefined while its heading is not printed. */
  shown?: Promise<void>
  readonly over: Promise<void>
}

/**
 * Wraps a log so that the heading of a section is printed before its first line or notice, and not at all if
 * it has none. Warnings and progress are understood without it. With debug output every heading is printed at
 * once.
 */
export const withLateHeadings = <L extends Log>(log: L): L => {
  const sections: Section[] = []
  const showHeading = (): void => {
    const section = sections.at(-1)
    if (section) section.shown ??= log.group(section.title, () => section.over)
  }
  const belowHeading =
    <T>(print: (line: T) => void) =>
    (line: T): void => {
      showHeading()
      print(line)
    }
  const group: Log['group'] = async (title, work) => {
    let end = (): void => {}
    const section: Section = { title, over: new Promise((resolve) => (end = resolve)) }
    sections.push(section)
    if (log.debugging) showHeading()
    try {
      return await work()
    } finally {
      sections.splice(sections.indexOf(section), 1)
      end()
      await section.shown
    }
  }
  return {
    ...log,
    group,
    showHeading,
    info: belowHeading(log.info),
    notice: belowHeading(log.notice),
    ...(log.toned && { toned: belowHeading(log.toned) }),
  }
}
