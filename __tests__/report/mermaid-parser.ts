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

/** A task's start and end are the text of the diagram, such as `2026-01-01 00:00:08.230`. */
interface GanttModel {
  readonly sections: readonly { readonly text: string }[]
  readonly tasks: readonly { text: string; section: number; start: string; end: string }[]
}

/** The part of mermaid's API that is used here. Its own types are not installed when the project is checked. */
interface Mermaid {
  readonly prepare: (text: string) => Promise<{ diagramType: string; parse: { model: GanttModel } }>
}

/** Parses a Gantt chart with mermaid, and throws if it is invalid. Only the `MERMAID_SHARDS` may call this. */
export const parseDiagram = async (text: string): Promise<Parsed> => {
  const { prepare } = (await import(resolveMermaidModule('mermaid'))) as Mermaid
  const { diagramType, parse } = await prepare(text)
  const { sections, tasks } = parse.model
  return {
    kind: diagramType,
    tasks: tasks.map((task) => ({
      section: sections[task.section]!.text,
      name: task.text.trim(),
      ms: Date.parse(`${task.end}Z`) - Date.parse(`${task.start}Z`),
    })),
  }
}

export const diagramsIn = (page: string): readonly string[] =>
  [...page.matchAll(/^(`{3,})mermaid\n(.*?)^\1$/gms)].map(([, , text = '']) => text)
