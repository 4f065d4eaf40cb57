import type { Schema } from 'ts-json-schema-generator'
import { fieldsOf, type PublishedType } from '../../src/report/publish.js'
import { PUBLISHED_FIELDS } from '../../src/report/published-fields.js'

/**
 * Removes the internal fields from the schema of the report's types, and the definitions that only they use.
 * Throws if a published field no longer exists, or would publish an object whose fields are not listed.
 */
export const publishedSchema = ({ definitions = {}, ...report }: Schema): Schema => {
  const kept: Record<string, Schema> = {}
  const visited = new Set<string>()
  const found = new Set<string>()

  const prune = (node: Schema, type: PublishedType | undefined, path: string): Schema => {
    const { $ref, anyOf, items, properties, required, additionalProperties: entry } = node
    const inner = (schema: unknown): Schema => prune(schema as Schema, type, path)
    if ($ref) keepDefinition(decodeURIComponent($ref.slice('#/definitions/'.length)), type, path)
    if (anyOf) return { ...node, anyOf: anyOf.map(inner) }
    if (items) return { ...node, items: Array.isArray(items) ? items.map(inner) : inner(items) }
    if (type === undefined) {
      if (properties && path !== OPAQUE) throw new Error(`${path} is an object: give it a type in ${LIST}`)
      return entry ? { ...node, additionalProperties: inner(entry) } : node
    }
    const fields = fieldsOf(type)
    const isListed = (name: string): boolean => fields.has(name) || fields.has('*')
    const pruneField = (name: string, schema: unknown): Schema => {
      const key = fields.has(name) ? name : '*'
      found.add(`${type}.${key}`)
      return prune(schema as Schema, fields.get(key), `${type}.${key}`)
    }
    const listed = Object.entries(properties ?? {}).filter(([name]) => isListed(name))
    const stillRequired = required?.filter(isListed)
    return {
      ...node,
      ...(properties && {
        properties: Object.fromEntries(listed.map(([name, schema]) => [name, pruneField(name, schema)])),
      }),
      ...(required && { required: stillRequired?.length ? stillRequired : undefined }),
      ...(entry && { additionalProperties: pruneField('*', entry) }),
    } as Schema
  }

  const keepDefinition = (name: string, type: PublishedType | undefined, path: string): void => {
    if (visited.has(`${name} ${type}`)) return
    visited.add(`${name} ${type}`)
    // Reserves the position, so that a definition comes before those that it uses.
    kept[name] ??= {}
    kept[name] = prune(definitions[name] as Schema, type, path)
  }

  const schema = { ...prune(report, 'Report', 'Report'), definitions: kept }
  const lost = (Object.keys(PUBLISHED_FIELDS) as PublishedType[])
    .flatMap((type) => [...fieldsOf(type).keys()].map((name) => `${type}.${name}`))
    .filter((path) => !found.has(path))
  if (lost.length > 0) throw new Error(`the report's types lack fields of ${LIST}: ${lost.join(', ')}`)
  return schema
}

const LIST = 'src/report/published-fields.ts'
const OPAQUE = 'Recorded.replayData'
