import type { Log } from './port.js'

interface Section {
  readonly title: string
  /** Resolves once the section is closed in the log. Undefined until its heading is printed. */
  closed?: Promise<void>
  /** Resolves when the section's work ends. */
  readonly ended: Promise<void>
}

/**
 * Wraps a log so that a section's heading is printed just before its first line or notice, and never for an
 * empty section. Warnings and progress need no heading. With debug output, headings are printed immediately.
 */
export const withLazyHeadings = <L extends Log>(log: L): L => {
  const sections: Section[] = []
  const showHeading = (): void => {
    const section = sections.at(-1)
    if (section) section.closed ??= log.group(section.title, () => section.ended)
  }
  const belowHeading =
    <T>(print: (line: T) => void) =>
    (line: T): void => {
      showHeading()
      print(line)
    }
  const group: Log['group'] = async (title, work) => {
    let end = (): void => {}
    const section: Section = { title, ended: new Promise((resolve) => (end = resolve)) }
    sections.push(section)
    if (log.debugging) showHeading()
    try {
      return await work()
    } finally {
      sections.splice(sections.indexOf(section), 1)
      end()
      await section.closed
    }
  }
  return {
    ...log,
    group,
    showHeading,
    info: belowHeading(log.info),
    notice: belowHeading(log.notice),
    ...(log.styled && { styled: belowHeading(log.styled) }),
  }
}
