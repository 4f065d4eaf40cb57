/** Removes the fields that published-fields.ts does not list from the JSON report and outputs. */

import { PUBLISHED_FIELDS } from './published-fields.js'

export type PublishedType = keyof typeof PUBLISHED_FIELDS

/** The fields of one type. A field that maps to undefined is published whole. */
type Fields = ReadonlyMap<string, PublishedType | undefined>

const fieldsCache = new Map<PublishedType, Fields>()

export const fieldsOf = (type: PublishedType): Fields => {
  const fields =
    fieldsCache.get(type) ??
    new Map(
      PUBLISHED_FIELDS[type]
        .split(/\s+/)
        .map((field) => field.split(':') as [string, PublishedType | undefined]),
    )
  fieldsCache.set(type, fields)
  return fields
}

/** Returns a copy of an object, or of a list of objects, without its internal fields at any depth. */
export const withoutInternalFields = <T>(type: PublishedType, value: T): T => {
  if (!isObjectOrArray(value)) return value
  if (Array.isArray(value)) return value.map((item: unknown) => withoutInternalFields(type, item)) as T
  const fields = fieldsOf(type)
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, inner]) => {
      const key = fields.has(name) ? name : '*'
      const innerType = fields.get(key)
      return fields.has(key) ? [[name, innerType ? withoutInternalFields(innerType, inner) : inner]] : []
    }),
  ) as T
}

export const isObjectOrArray = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null
