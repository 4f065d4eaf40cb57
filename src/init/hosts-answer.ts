import { errorSentence, Failure } from '../failure.js'
import { hostsAsList, type HostsPart, type HostsText } from '../inputs/hosts-text.js'
import { inputReaderFor, readTextFile } from '../inputs/source.js'
import { renderProblem } from '../inputs/table.js'
import type { InputTexts } from './types.js'

/**
 * Parses the answer to the prompt for `hosts`, which is a list, a pasted inventory or `@FILE`. Throws Failure
 * if the file or the inventory cannot be read.
 */
export const parseHostsAnswer = (
  answer: string,
  inputs: InputTexts,
  resolvePath: (typed: string) => string,
): HostsText => {
  const part = answer.startsWith('@') ? readHostsFile(resolvePath(answer.slice(1))) : { text: answer }
  const hosts = hostsAsList([part], { label: 'hosts', given: inputReaderFor(inputs), readFile: readTextFile })
  if (hosts.problems.length > 0) throw new Failure({ what: hosts.problems.map(renderProblem).join('\n  ') })
  return hosts
}

const readHostsFile = (path: string): HostsPart => {
  try {
    return { path, text: readTextFile(path) }
  } catch (error) {
    const { code = errorSentence(error) } = error as NodeJS.ErrnoException
    throw new Failure({ what: `cannot read ${path}`, why: code === 'ENOENT' ? 'it does not exist' : code })
  }
}
