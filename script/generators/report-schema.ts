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
import { RELEASED_FIELD_NAMES, renameFields } from '../../src/report/released-names.js'
import { publishedSchema } from './published-schema.js'

/** The released names of the schema's definitions, for the types that were renamed since. */
const RELEASED_NAMES: Readonly<Record<string, string>> = {
  AdoptedPaths: 'AdoptedPlaces',
  AmbiguousLine: 'UnclearLine',
  AuthObserved: 'UsersSeen',
  DestroyRequest: 'DestroyAsked',
  DirectoryMove: 'FolderMove',
  FileAtPath: 'PlacedFile',
  GivenPaths: 'GivenPlaces',
  HostCapabilities: 'HostOffers',
  InaccessibleDirectory: 'ClosedFolder',
  KeepSetting: 'KeepGiven',
  MemberObserved: 'MemberSeen',
  MemberPaths: 'MemberHome',
  NonPersistentPath: 'FleetingPath',
  OperationName: 'OperationWord',
  PermissionType: 'Right',
  PreparationItem: 'Readying',
  RaftMembersObserved: 'RaftMembersSeen',
  RaftMismatch: 'AtOdds',
  RebootRequest: 'RebootAsked',
  RequestedClient: 'ClientAsked',
  RestartCause: 'Restarted',
  RestartMarker: 'TurnNote',
  RestoreRequest: 'RestoreAsked',
  RetainedInput: 'KeptInput',
  RollingItem: 'InTurn',
  RolloutPhase: 'RollPhase',
  RolloutProgress: 'RollProgress',
  RolloutSettings: 'RollSettings',
  UserObserved: 'UserSeen',
}

const releasedName = (type: string): string => RELEASED_NAMES[type] ?? type

/** A replacer for `JSON.stringify` that gives definitions and references their released names. */
const withReleasedNames = (key: string, value: unknown): unknown => {
  if (key === '$ref') return (value as string).replace(/[^/]+$/, releasedName)
  if (key !== 'definitions') return value
  return Object.fromEntries(Object.entries(value as object).map(([type, node]) => [releasedName(type), node]))
}

/** Renames the fields in the same objects as `toReleasedNames` does in a report. */
const withReleasedFields = (original: Schema): Schema => {
  const schema = structuredClone(original)
  const { Recorded, HostObserved } = schema.definitions as Record<string, Schema>
  const { desired, observed } = Recorded!.properties as Record<string, Schema>
  const recordedHost = (observed!.properties!['hosts'] as Schema).items as Schema
  for (const object of [desired!, observed!, recordedHost, HostObserved!]) {
    object.properties = renameFields(object.properties!, RELEASED_FIELD_NAMES)
    object.required = object.required!.map((name) => RELEASED_FIELD_NAMES[name] ?? name)
  }
  // The generator sorts this list for a type that extends another.
  recordedHost.required!.sort()
  return schema
}

const ANY_STAGE: Schema = {
  type: 'object',
  properties: { kind: { type: 'string' }, items: { type: 'array', items: {} } },
  required: ['kind', 'items'],
}

/** Makes the schema accept stages that later releases add. */
const withLaterStages = (original: Schema): Schema => {
  const schema = structuredClone(original)
  const stage = schema.definitions!['ReportedStage'] as Schema
  stage.anyOf!.push(ANY_STAGE)
  return schema
}

/** Returns docs/report.schema.json. It allows unknown fields, because later releases may add some. */
export const reportSchema = (): string =>
  `${JSON.stringify({ title: 'JSON report of etcd-deploy', ...withLaterStages(publishedSchema(withReleasedFields(schemaOfTypes()))) }, withReleasedNames, 2)}\n`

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
    return new ObjectType('StageItems', [], properties, false)
  },
})
