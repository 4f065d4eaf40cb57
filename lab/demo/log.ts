/** Formats the action's log for a terminal, which does not understand workflow commands. */
import { unescapeData } from '../runner.js'

const LABELS: Readonly<Record<string, string>> = { error: 'Error: ', warning: 'Warning: ', notice: '' }
const TABLE_FOOTER = /^(?:Cluster ID|Newest snapshot|Unknown \(\?\)| {15}) {2}/

/**
 * Returns a function that takes the log in chunks, and returns the complete lines to print. With a pattern, it hides
 * warnings, the member table's footer and the groups whose title does not match. Errors are always shown.
 */
export const logFormatter = (expand: RegExp | 'all'): ((chunk: string) => readonly string[]) => {
  let pending = ''
  let isCollapsed = false
  const format = (line: string): readonly string[] => {
    const [, command, data = ''] = /^::([\w-]+)(?: [^:]*)?::(.*)$/.exec(line) ?? []
    if (expand !== 'all' && TABLE_FOOTER.test(line)) return []
    if (command === undefined) return isCollapsed || line === '' ? [] : [line]
    if (command === 'group') {
      isCollapsed = expand !== 'all' && !expand.test(data)
      return expand === 'all' ? [`[${unescapeData(data)}]`] : []
    }
    if (command === 'endgroup') isCollapsed = false
    const label = LABELS[command]
    const isHidden = command === 'warning' ? expand !== 'all' : command === 'notice' && isCollapsed
    return label === undefined || isHidden ? [] : `${label}${unescapeData(data)}`.split('\n')
  }
  return (chunk) => {
    const lines = (pending + chunk).split('\n')
    pending = lines.pop() ?? ''
    return lines.flatMap(format)
  }
}
