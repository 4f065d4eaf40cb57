import type { Alias, Node, YAMLMap } from 'yaml'
import { yaml } from '../etcd/settings/yaml.js'
import { explainYamlErrors, type LineError, MAX_DEPTH, mergeConflictsIn } from './yaml-errors.js'

export type { LineError }

/** A YAML value as it was written. Every scalar is text, so that `3.10` or `0123e4` stays what it is. */
export type Tree = { readonly line: number } & (
  | { readonly kind: 'nothing' }
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly Tree[] }
  | { readonly kind: 'mapping'; readonly entries: readonly TreeEntry[] }
)

/** A key of a mapping, with the key's line. */
export interface TreeEntry {
  readonly key: string
  readonly line: number
  readonly value: Tree
}

/** The maximum size of a file with its aliases expanded, in characters. */
export const MAX_EXPANDED = 16 * 1024 * 1024

/** Added to the size for each value, so that a flood of empty values also reaches the limit. */
const COST_OF_VALUE = 16

const MAX_LENIENT_DEPTH = 100

/** `key: value` has three tokens, so this leaves 20 lines for each of 10,000 clusters. */
const MAX_TOKENS = 600_000

/**
 * Reads one YAML document with its aliases and `<<` resolved. The tree is undefined if the text is not YAML
 * or exceeds a limit. It takes linear time, unlike the library's own checks of keys and aliases. `isLenient`
 * is for other tools' files: tags are ignored, the last of repeated keys takes precedence, and values can be
 * nested more deeply.
 */
export const readYamlTree = (
  text: string,
  { isLenient = false } = {},
): { tree: Tree | undefined; errors: readonly LineError[] } => {
  const { LineCounter, parseDocument } = yaml()
  const lineCounter = new LineCounter()
  const options = { schema: 'failsafe', uniqueKeys: false, prettyErrors: false, lineCounter } as const
  const plain = text.replace(/^\ufeff+/, '').replace(/\r\n?/g, '\n')
  const conflicts = mergeConflictsIn(plain)
  if (conflicts.length > 0) return { tree: undefined, errors: conflicts }
  const maxDepth = isLenient ? MAX_LENIENT_DEPTH : MAX_DEPTH
  const excess = findExcess(plain, maxDepth)
  if (excess) return { tree: undefined, errors: [excess] }
  const document = parseDocument(plain, options)
  const lineAt = (offset: number): number => Math.max(1, lineCounter.linePos(offset).line)
  const tags = document.warnings.filter(({ code }) => code === 'TAG_RESOLVE_FAILED' && !isLenient)
  const yamlErrors = [...document.errors, ...tags]
  if (yamlErrors.length > 0) return { tree: undefined, errors: explainYamlErrors(plain, yamlErrors, lineAt) }
  const walk: Walk = { lineAt, isLenient, maxDepth, anchors: new Map(), errors: [], size: 0 }
  const tree = treeOfNode(document.contents, 1, 0, walk)
  if (walk.size <= MAX_EXPANDED) return { tree, errors: walk.errors }
  // The value that reaches the limit need not be an alias.
  const tooLarge = { line: 1, rule: 'begins a file that expands to more than 16 MiB, the limit' }
  return { tree: undefined, errors: walk.errors.length > 0 ? walk.errors : [tooLarge] }
}

/**
 * Returns the first place where a text has too many tokens, or where brackets or dashes are nested far too
 * deeply. The library's parser needs up to 1 KB for each token, whereas its lexer needs no memory.
 */
const findExcess = (text: string, maxDepth: number): LineError | undefined => {
  const { CST, Lexer } = yaml()
  let [line, tokens, brackets, dashes] = [1, 0, 0, 0]
  for (const token of new Lexer().lex(text)) {
    if (token === '[' || token === '{') brackets++
    else if (token === ']' || token === '}') brackets = Math.max(0, brackets - 1)
    else if (token === CST.FLOW_END) brackets = 0
    else if (brackets === 0 && (token === '-' || token === '?')) dashes++
    else if (token.includes('\n')) [line, dashes] = [line + token.split('\n').length - 1, 0]
    if (brackets + dashes > MAX_LENIENT_DEPTH) return { line, rule: `is nested more than ${maxDepth} deep` }
    if (token !== CST.SCALAR && token.trim() !== '' && ++tokens > MAX_TOKENS)
      return { line, rule: `exceeds the limit of ${MAX_TOKENS} keys, values and separators in a file` }
  }
  return undefined
}

/** The state of one pass through a document. */
interface Walk {
  readonly lineAt: (offset: number) => number
  readonly isLenient: boolean
  readonly maxDepth: number
  /** The anchors so far, each with the size that an alias of it adds. */
  readonly anchors: Map<string, { readonly tree: Tree; readonly size: number }>
  readonly errors: LineError[]
  size: number
}

/** Converts a node, and remembers its anchor. `lineAbove` is the line of a value that is left out. */
const treeOfNode = (node: Node | null, lineAbove: number, depth: number, walk: Walk): Tree => {
  const { isAlias, isMap, isSeq } = yaml()
  const line = node?.range ? walk.lineAt(node.range[0]) : lineAbove
  if (node === null || walk.size > MAX_EXPANDED) return { kind: 'nothing', line }
  if (isAlias(node)) return treeOfAlias(node, line, walk)
  const sizeBefore = walk.size
  walk.size += COST_OF_VALUE
  let tree: Tree = { kind: 'nothing', line }
  if (depth > walk.maxDepth) {
    walk.errors.push({ line, rule: `is nested more than ${walk.maxDepth} deep` })
  } else if (isMap(node)) {
    tree = { kind: 'mapping', line, entries: entriesOfMap(node, line, depth, walk) }
  } else if (isSeq(node)) {
    const items = node.items.map((item) => treeOfNode(item as Node | null, line, depth + 1, walk))
    tree = { kind: 'list', line, items }
  } else {
    const text = String(node.value ?? '')
    walk.size += text.length
    if (node.type !== 'PLAIN' || !/^(?:~|null|Null|NULL|)$/.test(text)) tree = { kind: 'text', line, text }
  }
  if (node.anchor) walk.anchors.set(node.anchor, { tree, size: walk.size - sizeBefore })
  return tree
}

const treeOfAlias = ({ source }: Alias, line: number, walk: Walk): Tree => {
  const anchor = walk.anchors.get(source)
  walk.size += anchor?.size ?? 0
  if (anchor === undefined) {
    walk.errors.push({ line, rule: 'has an alias without an anchor above it; put a value with * in quotes' })
  } else if (walk.size > MAX_EXPANDED) {
    walk.errors.push({
      line,
      rule: 'has an alias that expands the file to more than 16 MiB, the limit',
    })
  }
  return anchor?.tree ?? { kind: 'text', line, text: '' }
}

/** Returns a mapping's own entries, then those merged in with `<<`. Reports repeated keys. */
const entriesOfMap = (map: YAMLMap, lineAbove: number, depth: number, walk: Walk): readonly TreeEntry[] => {
  const entries = new Map<string, TreeEntry>()
  const merged: Tree[] = []
  for (const pair of map.items) {
    const key = treeOfNode(pair.key as Node | null, lineAbove, depth + 1, walk)
    const { line } = key
    const value = treeOfNode(pair.value as Node | null, line, depth + 1, walk)
    const earlier = key.kind === 'text' && !walk.isLenient ? entries.get(key.text) : undefined
    if (key.kind !== 'text') {
      if (walk.size <= MAX_EXPANDED) walk.errors.push({ line, rule: 'has a key that is not a string' })
    } else if (key.text === '<<') merged.push(...(value.kind === 'list' ? value.items : [value]))
    else if (earlier) walk.errors.push({ line, rule: `repeats the key of line ${earlier.line}; keep one` })
    else entries.set(key.text, { key: key.text, line, value })
  }
  for (const source of merged) {
    if (source.kind === 'mapping') {
      for (const entry of source.entries) if (!entries.has(entry.key)) entries.set(entry.key, entry)
    } else if (walk.size <= MAX_EXPANDED) {
      walk.errors.push({ line: source.line, rule: 'is given to <<, which takes only mappings' })
    }
  }
  return [...entries.values()]
}
