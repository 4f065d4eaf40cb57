import { resolveMermaidModule } from '../../script/mermaid/resolve.js'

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

interface GanttTask {
  readonly task: string
  readonly section: string
  readonly startTime: Date
  readonly endTime: Date
}

/** The part of mermaid's API that is used here. Its own types are not installed when the project is checked. */
interface Mermaid {
  readonly parse: (text: string) => Promise<unknown>
  readonly mermaidAPI: {
    readonly getDiagramFromText: (text: string) => Promise<{
      readonly type: string
      readonly db: { readonly getTasks?: () => readonly GanttTask[] }
    }>
  }
}

let loading: Promise<Mermaid> | undefined

/**
 * Loads mermaid, whose label sanitizer needs a DOM at import time. The globals are removed afterwards,
 * because other libraries would assume a browser.
 */
const load = async (): Promise<Mermaid> => {
  const { Window } = (await import(resolveMermaidModule('happy-dom'))) as {
    Window: new () => { readonly document: unknown }
  }
  const window = new Window()
  Object.assign(globalThis, { window, document: window.document })
  try {
    return ((await import(resolveMermaidModule('mermaid'))) as { default: Mermaid }).default
  } finally {
    for (const name of ['window', 'document']) Reflect.deleteProperty(globalThis, name)
  }
}

/** Parses a diagram with mermaid, and throws if it is invalid. Only the `MERMAID_SHARDS` may call this. */
export const parseDiagram = async (text: string): Promise<Parsed> => {
  const mermaid = await (loading ??= load())
  await mermaid.parse(text)
  const { type, db } = await mermaid.mermaidAPI.getDiagramFromText(text)
  const tasks = db.getTasks?.() ?? []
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
