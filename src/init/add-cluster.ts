/** Adds a cluster or an input to the text of etcd-clusters.yml. Comments and formatting stay as they are. */
import { isDeepStrictEqual } from 'node:util'
import type { Pair, ParsedNode, YAMLMap } from 'yaml'
import { yaml } from '../etcd/settings/yaml.js'
import { Failure } from '../failure.js'
import { type ClusterEntry, parseClustersFile } from '../inputs/clusters-file.js'
import { inputFailure, type InputName } from '../inputs/table.js'
import type { InputTexts } from './types.js'

/** The inputs that are written as lists. Others with several lines, such as digests, are blocks of text. */
const LISTS: readonly string[] = ['hosts', 'etcd-args', 'systemd-settings', 'certificate-sans']

/**
 * Appends a cluster to `clusters`. Returns the new text, and the cluster as parsed from that text. Throws
 * Failure if the file has problems, or if the insertion would change the meaning of any cluster. `wave` is
 * the cluster's position in the order of `deploy --all`.
 */
export const addCluster = (
  file: { readonly path: string; readonly text: string },
  name: string,
  values: InputTexts,
  wave?: number,
): { readonly text: string; readonly cluster: ClusterEntry } => {
  const entry = Object.fromEntries(
    Object.entries(values).map(([key, text]) => {
      const lines = text.split('\n')
      return [key, LISTS.includes(key) && text !== '' && !lines.includes('') ? lines : text]
    }),
  )
  const before = parseClustersFile(file.path, file.text)
  const text = withEntry(file.text, name, { wave, ...entry })
  const after = parseClustersFile(file.path, text)
  // Problems that disappear are ignored: a file without clusters is invalid until the first one is added.
  if (after.problems.length > 0 && before.problems.length > 0) throw inputFailure(before.problems)
  const cluster = after.clusters.at(-1)
  const isSame =
    after.problems.length === 0 &&
    isDeepStrictEqual(after.clusters.slice(0, -1).map(comparable), before.clusters.map(comparable)) &&
    Object.entries(values).every(([key, value]) => cluster && comparable(cluster).texts[key] === value)
  if (cluster?.name === name && isSame) return { text, cluster }
  throw new Failure({
    what: `cannot add ${name} to ${file.path}`,
    why: 'the entry cannot be inserted without changing the meaning of the file',
    next: 'write another file with --config, and copy the cluster from there',
  })
}

/**
 * Returns the text with one input of a cluster set to a plain word. Throws Failure if that would change
 * anything else, such as another cluster that is an alias of this one.
 */
export const setClusterInput = (
  file: { readonly path: string; readonly text: string },
  name: string,
  input: InputName,
  word: string,
): string => {
  const expected = parseClustersFile(file.path, file.text)
    .clusters.map(comparable)
    .map((one) => (one.name === name ? { ...one, texts: { ...one.texts, [input]: word } } : one))
  const text = withInput(file.text, name, input, word) ?? ''
  const after = parseClustersFile(file.path, text)
  if (after.problems.length === 0 && isDeepStrictEqual(after.clusters.map(comparable), expected)) return text
  throw new Failure({ what: `${input} cannot be set for ${name} alone` })
}

const comparable = ({ name, wave, values }: ClusterEntry) => ({
  name,
  wave,
  texts: Object.fromEntries<string>([...values].map(([key, { text }]) => [key, text])),
})

type ParsedMap = YAMLMap.Parsed<ParsedNode, ParsedNode | null>

const pairIn = (map: ParsedNode | null | undefined, name: string) => {
  const { isMap, isScalar } = yaml()
  return isMap(map) ? map.items.find(({ key }) => isScalar(key) && key.value === name) : undefined
}

const lineStartIn = (text: string, offset: number): number => text.slice(0, offset).lastIndexOf('\n') + 1

const lineEndOf = (text: string): string => (text.includes('\r\n') ? '\r\n' : '\n')

/** Replaces the input's value, or adds it below the cluster's name. Undefined if the entry is no mapping. */
const withInput = (text: string, name: string, input: string, word: string): string | undefined => {
  const { isMap, parseDocument } = yaml()
  const top = parseDocument(text, { schema: 'failsafe' }).contents
  const { key, value: entry } = pairIn(pairIn(top, 'clusters')?.value, name) ?? {}
  if (key === undefined || !isMap(entry)) return undefined
  const old = pairIn(entry, input)?.value?.range
  if (old) return `${text.slice(0, old[0])}${word}${text.slice(old[1])}`
  if (entry.flow) return insertIntoFlowMap(text, entry, { [input]: word })
  const [firstKey] = entry.items[0]!.key.range
  const indent = ' '.repeat(firstKey - lineStartIn(text, firstKey))
  const at = text.indexOf('\n', key.range[1]) + 1
  return `${text.slice(0, at)}${indent}${input}: ${word}${lineEndOf(text)}${text.slice(at)}`
}

/** Inserts an entry in the file's own style: block or flow, indentation and line endings. */
const withEntry = (text: string, name: string, entry: object): string => {
  const { isMap, isScalar, parseDocument, stringify } = yaml()
  const top = parseDocument(text).contents
  const pairs: readonly Pair<ParsedNode, ParsedNode | null>[] = isMap(top) ? top.items : []
  const index = pairs.findIndex(({ key }) => isScalar(key) && key.value === 'clusters')
  const clusters = pairs[index]?.value
  if (isMap(clusters) && clusters.flow) return insertIntoFlowMap(text, clusters, { [name]: entry })
  if (isMap(top) && top.flow) return insertIntoFlowMap(text, top, { clusters: { [name]: entry } })

  const columnOf = ({ range: [start] }: ParsedNode): number =>
    text.slice(lineStartIn(text, start), start).replace('\uFEFF', '').length
  const margin = pairs[0] ? columnOf(pairs[0].key) : 0
  const firstCluster = isMap(clusters) ? clusters.items[0] : undefined
  const indent = firstCluster ? columnOf(firstCluster.key) - margin : 2
  const nextPair = index < 0 ? undefined : pairs[index + 1]
  const sectionEnd = nextPair
    ? lineStartIn(text, nextPair.key.range[0])
    : (/^\.\.\.(?=\s|$)/m.exec(text)?.index ?? text.length)
  const head =
    index < 0
      ? text.slice(0, sectionEnd)
      : withoutTrailingComments(text.slice(0, sectionEnd), margin + indent)
  const lineEnd = lineEndOf(text)
  const lines = stringify({ clusters: { [name]: entry } }, { indent, lineWidth: 0, singleQuote: true })
    .split('\n')
    .slice(index < 0 ? 0 : 1, -1)
    .map((line) => `${' '.repeat(margin)}${line}${lineEnd}`)
  const gap = /^\uFEFF?$/.test(head) || head.endsWith('\n') ? '' : lineEnd
  return `${head}${gap}${lines.join('')}${text.slice(head.length)}`
}

/**
 * Removes trailing blank lines, and trailing comments that are indented no further than `column`. Comments
 * that are indented further belong to the last cluster.
 */
const withoutTrailingComments = (text: string, column: number): string => {
  const lines = text.split(/(?<=\n)/)
  const last = lines.findLastIndex((line) => {
    const content = line.trimStart()
    return content !== '' && !(content.startsWith('#') && line.length - content.length <= column)
  })
  return lines.slice(0, last + 1).join('')
}

/** `addition` must have exactly one pair. The inserted text is also valid JSON. */
const insertIntoFlowMap = (text: string, map: ParsedMap, addition: object): string => {
  const last = map.items.at(-1)
  const at = last ? (last.value ?? last.key).range[1] : map.range[0] + 1
  return `${text.slice(0, at)}${last ? ', ' : ''}${JSON.stringify(addition).slice(1, -1)}${text.slice(at)}`
}
