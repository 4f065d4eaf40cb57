import { formatByteProgress } from './format.js'

const EVERY_MS = 1000

/** The current activities of a run, reported repeatedly so that it never seems to hang. */
export interface ActivityReporter {
  /** Sets the text of an activity. `key` distinguishes parallel ones. The clock starts at the first call. */
  set(text: string, key?: string): void
  clear(key?: string): void
  /** Returns all current activities as one text; empty if there is none. */
  describe(): string
  /** Runs `work` and reports its activities every second, or `title` while it has set none. */
  during<T>(title: string, work: () => Promise<T>): Promise<T>
}

interface Entry {
  text: string
  readonly since: number
}

/**
 * While `during` runs, calls `report` every `everyMs` with the current activities (or else the title) and
 * their duration. When `during` ends, all activities are cleared. Only the innermost call reports.
 */
export const makeActivityReporter = (
  report: (text: string, ms: number) => void,
  { now = () => performance.now(), everyMs = EVERY_MS } = {},
): ActivityReporter => {
  const entries = new Map<string, Entry>()
  const running: { began: number }[] = []
  const describe = (): string => [...entries.values()].map(({ text }) => text).join('; ')
  return {
    describe,
    set: (text, key = '') => {
      const known = entries.get(key)
      if (known) known.text = text
      else entries.set(key, { text, since: now() })
    },
    clear: (key = '') => void entries.delete(key),
    during: async (title, work) => {
      const scope = { began: now() }
      running.push(scope)
      const timer = setInterval(() => {
        if (running.at(-1) !== scope) return
        const since = Math.min(...[...entries.values()].map((entry) => entry.since), now())
        if (entries.size === 0) report(title, now() - scope.began)
        else report(describe(), now() - since)
      }, everyMs)
      timer.unref()
      try {
        return await work()
      } finally {
        clearInterval(timer)
        entries.clear()
        running.splice(running.indexOf(scope), 1)
        for (const outer of running) outer.began = now()
      }
    },
  }
}

/** The timing of one part of a run, in milliseconds. */
export interface Phase {
  readonly label: string
  /** The start, by `performance.now()`. */
  readonly from: number
  readonly ms: number
  /** True if it did not throw. */
  readonly ok: boolean
}

/** Times the parts of a run, including those that fail. */
export class Phases {
  readonly #done: Phase[] = []

  async time<T>(label: string, work: () => Promise<T>, report: (ms: number) => void): Promise<T> {
    const from = Math.round(performance.now())
    let ok = false
    try {
      const result = await work()
      ok = true
      return result
    } finally {
      const ms = Math.round(performance.now()) - from
      this.#done.push({ label, from, ms, ok })
      report(ms)
    }
  }

  /** The finished parts, in the order they ended. */
  get done(): readonly Phase[] {
    return this.#done
  }
}

const PROGRESS_EVERY_MS = 5000

export const makeDownloadLogger = (
  fileName: string,
  write: (line: string) => void,
  now: () => number = Date.now,
): ((bytes: number, total: number | undefined) => void) => {
  let last = now()
  return (bytes, total) => {
    if (now() - last < PROGRESS_EVERY_MS) return
    last = now()
    write(`${fileName}: ${formatByteProgress(bytes, total)}`)
  }
}
