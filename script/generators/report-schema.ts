import {
  AnnotatedType,
  createFormatter,
  createParser,
  createProgram,
  DEFAULT_CONFIG,
  type ChainNodeParser,
  ObjectProperty,
  ObjectType,
  type Schema,
  SchemaGenerator,
  type SubNodeParser,
  ts,
} from 'ts-json-schema-generator'
import { STAGES } from '../../src/plan/stages/planners.js'
import { publishedSchema } from './published-schema.js'

/** Returns docs/report.schema.json. It allows unknown fields, because later releases may add some. */
export const reportSchema = (): string =>
  `${JSON.stringify({ title: 'JSON report of etcd-deploy', ...publishedSchema(schemaOfTypes()) }, undefined, 2)}\n`

/** Returns the schema of `ReportDocument`, which still includes the internal fields. */
const schemaOfTypes = (): Schema => {
  const config = {
    ...DEFAULT_CONFIG,
    path: 'src/report/json.ts',
    type: 'ReportDocument',
    tsconfig: 'tsconfig.json',
    topRef: false,
    additionalProperties: true,
    skipTypeCheck: true,
  }
  const program = createProgram(config)
  const parser = createParser(program, config, (chain) =>
    chain.addNodeParser(stageItemsParser(program.getTypeChecker(), chain as ChainNodeParser)),
  )
  return new SchemaGenerator(program, parser, createFormatter(config), config).createSchema(config.type)
}

/**
 * Returns a parser that reads `StageItems` from all files that add to it: the generator reads only the first
 * declaration of an interface. Each item gets the description from the record of its stage.
 */
const stageItemsParser = (checker: ts.TypeChecker, parser: ChainNodeParser): SubNodeParser => ({
  supportsNode: (node) => ts.isInterfaceDeclaration(node) && node.name.text === 'StageItems',
  createType: (node, context) => {
    const merged = checker.getTypeAtLocation(node)
    const properties = Object.values(STAGES).map(({ kind, description }) => {
      const declaration = merged.getProperty(kind)!.valueDeclaration as ts.PropertySignature
      const item = parser.createType(declaration.type!, context)
      return new ObjectProperty(kind, new AnnotatedType(item, { description }, false), true)
    })
    // The type is open, so that the schema also accepts stages that later releases add.
    return new ObjectType('StageItems', [], properties, true)
  },
})
