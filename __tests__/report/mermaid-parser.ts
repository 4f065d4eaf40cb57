import { Window } from 'happy-dom'
import type { Mermaid } from 'mermaid'

export interface Task {
  readonly section: string
  readonly name: string
  readonly ms: number
}

export interface Parsed {
  readonly kind: string
  /** The tasks of a Gantt chart. */
  readonly tasks: readonly Task[]
}

let loading: Promise<Mermaid> | undefined

/**
 * Loads mermaid, whose label sanitizer needs a DOM at import time. The globals are removed afterwards,
 * because other libraries would assume a browser.
 */
const load = async (): Promise<Mermaid> => {
  const window = new Window()
  Object.assign(globalThis, { window, document: window.document })
  try {
    return (await import('mermaid')).default
  } finally {
    for (const name of ['window', 'document']) Reflect.deleteProperty(globalThis, name)
  }
}

interface GanttTask {
  readonly task: string
  readonly section: string
  readonly startTime: Date
  readonly endTime: Date
}

/** Parses a diagram with mermaid, and throws if it is invalid. */
export const parseDiagram = async (text: string): Promise<Parsed> => {
  const mermaid = await (loading ??= load())
  await mermaid.parse(text)
  const { type, db } = await mermaid.mermaidAPI.getDiagramFromText(text)
  const tasks = 'getTasks' in db ? (db.getTasks as () => readonly GanttTask[])() : []
  return {
    kind: type,
    tasks: tasks.map(({ task, section, startTime, endTime }) => ({
      section,
      name: task.trim(),
      ms: endTime.getTime() - startTime.getTime(),
    })),
  }
}

export const diagramsIn = (page: string): readonly string[] =>
  [...page.matchAll(/^(`{3,})mermaid\n(.*?)^\1$/gms)].map(([, , text = '']) => text)
