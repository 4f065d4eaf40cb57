import { FILE_KEYS, MAX_CLUSTERS, MAX_WAVE } from '../../src/inputs/clusters-file.js'
import { choicesOf, CLUSTER_NAME, type InputName, specOf } from '../../src/inputs/table.js'
import { MAX_PREFIXES, MAX_USERS } from '../../src/inputs/users.js'
import { type Described, readAction } from './action-tables.js'

/** docs/clusters.schema.json: what an editor needs to complete and check etcd-clusters.yml. */
export const clustersSchema = (yaml: string): string => {
  const { inputs } = readAction(yaml)
  const section = { $ref: '#/definitions/inputs' }
  const schema = {
    $schema: 'http://json-schema.org/draft-07/schema#',
    $comment: 'Made from action.yml by script/generate.',
    title: 'etcd-clusters.yml',
    description:
      'The clusters that etcd-deploy operates. The keys of a cluster are the inputs of the action.',
    type: 'object',
    required: ['clusters'],
    properties: {
      defaults: {
        description: 'Default inputs for all clusters. A cluster can override them.',
        allOf: [section],
      },
      clusters: {
        description: 'The clusters, keyed by name.',
        type: 'object',
        minProperties: 1,
        maxProperties: MAX_CLUSTERS,
        propertyNames: { pattern: CLUSTER_NAME.source },
        additionalProperties: section,
      },
    },
    patternProperties: { '^x-': { description: 'Ignored. Use it to define YAML anchors.' } },
    additionalProperties: false,
    definitions: {
      // An editor reads `3.6` or `2379` as a number. The program reads every value as it was written.
      value: { type: ['string', 'number', 'boolean', 'array'], items: { $ref: '#/definitions/value' } },
      inputs: {
        type: 'object',
        properties: {
          wave: {
            description: 'Rollout order for changes to all clusters. Lower numbers go first.',
            type: 'integer',
            minimum: 1,
            maximum: MAX_WAVE,
            default: 1,
          },
          ...Object.fromEntries(FILE_KEYS.map((name) => [name, schemaOfInput(name, inputs[name]!)])),
        },
        additionalProperties: false,
      },
    },
  }
  return `${JSON.stringify(schema, undefined, 2)}\n`
}

const PREFIXES = {
  type: ['string', 'array'],
  items: { type: ['string', 'number'], minLength: 1 },
  minItems: 1,
  maxItems: MAX_PREFIXES,
}

/** A mapping, or a string with either inline YAML or `@FILE`. */
const USERS = {
  type: ['object', 'string'],
  maxProperties: MAX_USERS,
  additionalProperties: {
    type: 'object',
    minProperties: 1,
    properties: {
      read: { description: "Key prefixes that the user can read; '*' for all keys.", ...PREFIXES },
      write: { description: 'Key prefixes that the user can write.', ...PREFIXES },
      readwrite: { description: 'Key prefixes that the user can read and write.', ...PREFIXES },
      root: {
        description: 'Grants the root role, which has every permission.',
        enum: [true, false, 'true', 'false'],
      },
      login: {
        description: 'How the user authenticates.',
        enum: ['certificate', 'password'],
        default: 'certificate',
      },
    },
    additionalProperties: false,
  },
}

/** An empty string is always allowed, because it clears the value inherited from `defaults`. */
const schemaOfInput = (name: InputName, { description, default: text }: Described): object => {
  if (name === 'users') return { description, ...USERS }
  const isSwitch = specOf(name).type === 'boolean'
  const words = isSwitch ? [true, false, 'true', 'false'] : choicesOf(name)
  return {
    description,
    ...(words ? { enum: [...words, ''] } : { allOf: [{ $ref: '#/definitions/value' }] }),
    ...(text !== undefined && { default: isSwitch ? text === 'true' : text }),
  }
}
