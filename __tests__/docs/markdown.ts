/** The parts of a Markdown page that the documentation tests check. */
export interface Page {
  /** Link targets: the IDs that GitHub gives to headings, and HTML anchors. */
  readonly anchors: ReadonlySet<string>
  /** The targets of links and images outside code, as written. */
  readonly links: readonly string[]
  readonly blocks: readonly CodeBlock[]
}

export interface CodeBlock {
  /** The language after the opening fence, such as `yaml` or `sh`. May be empty. */
  readonly language: string
  readonly text: string
}

const FENCE = /^( *)```([^\n`]*)\n([\s\S]*?)\n?^\1```$/gm

export const readPage = (text: string): Page => {
  const blocks = [...text.matchAll(FENCE)].map(([, , language = '', body = '']) => ({
    language: language.trim(),
    text: body,
  }))
  const prose = text.replace(FENCE, '').replace(/<!--[\s\S]*?-->/g, '')
  return { anchors: anchorsOf(prose), links: linksOf(prose.replace(/`[^`\n]*`/g, '')), blocks }
}

const anchorsOf = (prose: string): ReadonlySet<string> => {
  const anchors = new Set<string>()
  for (const [, heading = ''] of prose.matchAll(/^#{1,6} +(.+?) *#*$/gm)) {
    const slug = slugOf(heading)
    let name = slug
    for (let count = 1; anchors.has(name); count++) name = `${slug}-${count}`
    anchors.add(name)
  }
  for (const [, id = ''] of prose.matchAll(/<a [^>]*(?:id|name)="([^"]+)"/g)) anchors.add(id)
  return anchors
}

/** GitHub's slug: lower case, no punctuation, a hyphen for each space. Letters of all scripts are kept. */
export const slugOf = (heading: string): string =>
  heading
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}\p{Pc}\- ]/gu, '')
    .replaceAll(' ', '-')

const linksOf = (prose: string): readonly string[] => [
  ...[...prose.matchAll(/\]\(<?([^)\s>]+)>?(?: "[^"]*")?\)/g)].map(([, target = '']) => target),
  ...[...prose.matchAll(/^\[[^\]]+\]: *<?([^\s>]+)>?/gm)].map(([, target = '']) => target),
  ...[...prose.matchAll(/<(?:a|img|source) [^>]*(?:href|src|srcset)="([^"]+)"/g)].map(
    ([, target = '']) => target,
  ),
]
