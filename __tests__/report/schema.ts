import { Ajv } from 'ajv'
import { textOf } from '../workflows/workflow.js'

const validate = new Ajv({ allErrors: true, strict: true, allowUnionTypes: true }).compile(
  JSON.parse(textOf('docs/report.schema.json')) as object,
)

/** Returns one line for each violation of `docs/report.schema.json`. */
export const schemaFaults = (document: unknown): readonly string[] =>
  validate(document)
    ? []
    : (validate.errors ?? []).map(({ instancePath, message = '' }) => `${instancePath} ${message}`)
