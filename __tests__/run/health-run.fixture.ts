import type { Ci } from '../../src/ci/port.js'
import type { Inputs } from '../../src/inputs/read.js'
import { renderMessage } from '../../src/message.js'
import { type RunOptions, newRun, type Run } from '../../src/run/run.js'
import { deploy, now, readWith, type Texts } from '../inputs/setting.js'

/** Returns a run of `health` that passes each line of its log to `onLine`. */
export const healthRun = (texts: Texts, onLine: (line: string) => void = () => {}): Run => {
  const ci: Partial<Ci> = {
    info: onLine,
    warning: (message) => onLine(renderMessage(message)),
    progress: () => {},
    debug: () => {},
    saveState: () => {},
    group: (_, work) => work(),
  }
  const inputs: Inputs = readWith({ ...deploy, operation: 'health', 'ca-cert': '', 'ca-key': '', ...texts })
  return newRun({
    ci,
    inputs,
    environment: {},
    startedAt: now,
    signal: new AbortController().signal,
  } as RunOptions)
}
