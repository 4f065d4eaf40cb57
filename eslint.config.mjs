import js from '@eslint/js'
import prettier from 'eslint-config-prettier'
import regexp from 'eslint-plugin-regexp'
import tseslint from 'typescript-eslint'

/** The modules of src/ that each module may import from, besides itself, `advised-command.ts`, `failure.ts`, `message.ts`, `text.ts` and `time/` (see docs/develop/architecture.md). */
const MODULES = {
  time: [],
  cluster: [],
  ci: [],
  forge: ['ci', 'runner'],
  etcd: ['cluster', 'pki'],
  pki: ['cluster'],
  ssh: ['cluster'],
  health: ['cluster', 'etcd', 'pki'],
  inputs: ['cluster', 'etcd', 'health', 'pki', 'ssh'],
  'command-line': ['cluster', 'inputs'],
  host: ['cluster', 'ssh'],
  runner: ['cluster', 'etcd'],
  plan: ['cluster', 'etcd', 'health', 'pki'],
  engine: ['cluster', 'etcd', 'health'],
  observe: ['cluster', 'etcd', 'health', 'host', 'ssh'],
  report: ['cluster', 'health', 'plan'],
  apply: ['cluster', 'engine', 'etcd', 'health', 'host', 'observe', 'plan', 'ssh'],
  init: [
    'cluster',
    'command-line',
    'etcd',
    'health',
    'host',
    'inputs',
    'pki',
    'plan',
    'report',
    'run',
    'runner',
    'ssh',
  ],
  terminal: [
    'ci',
    'cluster',
    'command-line',
    'etcd',
    'health',
    'host',
    'init',
    'inputs',
    'pki',
    'plan',
    'report',
    'run',
    'runner',
    'ssh',
  ],
  fleet: ['ci', 'cluster', 'command-line', 'health', 'inputs', 'plan', 'report', 'ssh'],
  run: [
    'apply',
    'ci',
    'cluster',
    'engine',
    'etcd',
    'forge',
    'health',
    'host',
    'inputs',
    'observe',
    'pki',
    'plan',
    'report',
    'runner',
    'ssh',
  ],
}

/** The directories of src/plan/, lowest first. Each may import only from those before it. */
const PLANNER_LAYERS = [
  'state',
  'other-etcds',
  'locate',
  'certificates',
  'differences',
  'unset-inputs',
  'guards',
  'checks',
  'release',
  'adopted',
  'stages',
  'steps',
  'warnings',
  'change',
  'bootstrap',
  'members',
  'recovery',
  'new-layout',
  'tls',
  'users',
  'data',
  'restart',
  'restore',
  'phases',
]

/** Packages that only some modules may use. */
const PACKAGES = {
  '@actions/core': ['ci'],
  '@actions/exec': ['runner'],
  '@actions/http-client': ['forge', 'runner'],
  '@bufbuild/protobuf/wire': ['etcd'],
  '@scure/base': ['inputs'],
  'age-encryption': ['runner'],
  'diff/lib/diff/array.js': ['plan'],
  fzstd: ['runner'],
  'ipaddr.js': ['pki'],
  'node-forge': ['pki'],
  'node-ssh': ['ssh'],
  ssh2: ['ssh'],
  'tar-stream': ['runner'],
  'xz-decompress': ['runner'],
  yaml: ['etcd', 'init', 'inputs'],
  yauzl: ['runner'],
}

/** Pure modules use no clock, files, processes or network. */
const PURE = ['cluster', 'engine', 'etcd', 'health', 'plan', 'report']
const EFFECTS = ['fs', 'fs/promises', 'child_process', 'net', 'tls', 'http', 'https', 'os', 'dns']
/** The exports of node:net that open no connection. */
const ADDRESSES = ['BlockList', 'isIP', 'isIPv4', 'isIPv6']

const rulesOf = (module, files = `src/${module}/**/*.ts`, morePatterns = []) => {
  const forbiddenModules = Object.keys(MODULES).filter(
    (other) => other !== module && other !== 'time' && !MODULES[module].includes(other),
  )
  const forbiddenPackages = Object.keys(PACKAGES).filter((name) => !PACKAGES[name].includes(module))
  const effects = PURE.includes(module) ? EFFECTS.flatMap((name) => [name, `node:${name}`]) : []
  return {
    files: [files],
    rules: {
      'no-restricted-imports': [
        'error',
        {
          paths: [...forbiddenPackages, ...effects].map((name) => ({
            name,
            message: `src/${module}/ must not import ${name}.`,
            ...(name === 'node:net' ? { allowImportNames: ADDRESSES } : {}),
          })),
          patterns: [
            ...forbiddenModules.map((other) => ({
              group: [`../${other}/*`, `../../${other}/*`, `../../../${other}/*`],
              message: `src/${module}/ must not import from src/${other}/.`,
            })),
            {
              group: ['../main*', '../job.js', '../job-*', '../index*', '../post*'],
              message: 'Modules must not import the entry points.',
            },
            ...morePatterns,
          ],
        },
      ],
    },
  }
}

const rulesOfLayer = (layer, index) =>
  rulesOf(
    'plan',
    `src/plan/${layer}/*.ts`,
    PLANNER_LAYERS.slice(index + 1).map((higher) => ({
      group: [`../${higher}/*`],
      message: `src/plan/${layer}/ must not import from src/plan/${higher}/, which is a higher layer.`,
    })),
  )

const NESTED_LITERAL = {
  selector:
    ':matches(ObjectExpression, ArrayExpression) > SpreadElement > :matches(ObjectExpression, ArrayExpression)',
  message: 'Write the members of this literal into the one around it.',
}

const restrictSyntax = (...more) => ({ 'no-restricted-syntax': ['error', NESTED_LITERAL, ...more] })

/** Words that mean nothing at a terminal. Text without a space is a name or a path, and not a message. */
const CI_WORDS = String.raw`/^(?=.* ).*\b(?:jobs?|workflows?|runners?|pipelines?|(?:the|a) secret(?! key))\b/is`

const CI_WORDS_IN_MESSAGE = {
  selector: `Literal[value=${CI_WORDS}], TemplateElement[value.cooked=${CI_WORDS}]`,
  message: 'The CLI can print this message too. Do not mention jobs, workflows, runners or secrets.',
}

const PROGRAMS =
  'systemctl|journalctl|chmod|chown|chage|usermod|useradd|groupadd|passwd|fuser|rm|mv|cp|mkdir|ssh-(?:add|keygen|keyscan)|' +
  'etcdctl (?:member|user|role|snapshot|lease)'

/** Text that ends inside a command: after a well-known program, or after any program and an option. */
const OPEN_COMMAND = String.raw`/(?:^|[ ("])(?:(?:${PROGRAMS})(?: [\w+=-]+){0,3} [^ )]*|[a-z]+ --?[a-zA-Z][\w-]* )$/`

const HANDWRITTEN_COMMAND = {
  selector: `:not(TaggedTemplateExpression) > TemplateLiteral > TemplateElement[tail=false][value.cooked=${OPEN_COMMAND}]`,
  message: 'Build the command with the shell tag of src/advised-command.ts, which quotes its values.',
}

const ADOPTED = ':matches([name=/^adopted(Layouts)?$/], [property.name=/^adopted(Layouts)?$/])'

const ADOPTION_TEST = {
  selector: [
    `:matches(IfStatement, ConditionalExpression, LogicalExpression, UnaryExpression, BinaryExpression) > ${ADOPTED}`,
    `:matches(ArrowFunctionExpression, ChainExpression, CallExpression[callee.name=/^(when|Boolean)$/]) > ${ADOPTED}`,
    `MemberExpression[optional=true] > ${ADOPTED}.object`,
    'Identifier[name="isAdopted"]',
  ].join(),
  message: 'Do not test whether a member is adopted here. Read installationOn(host), or its layout policy.',
}

/** The only files that may test whether a member is adopted (see docs/develop/architecture.md). */
const MAY_TEST_ADOPTION = [
  // They discover and describe a member.
  'cluster/{desired,layout-policy,paths}',
  'etcd/settings/settings',
  'observe/discovered',
  'plan/locate/adopted-layout',
  'plan/state/{added-tls,adopted,installation}',
  'run/locate/for-changes',
  // They plan, check, predict, write or verify either a unit or a drop-in.
  'apply/installer',
  'etcd/flags/flags',
  'host/staged-files',
  'plan/change/member',
  'plan/checks/{edits,needs}',
  'plan/recovery/start-release',
  'plan/restore/{adopted-release,hosts}',
  'plan/steps/forecast',
  'run/deploy/verify-settings',
  // They select the members for work that only adopted members need.
  'plan/adopted/{differences,hidden-edits,unmanaged}',
  'plan/members/{adopted,adopted-limits,model}',
  'plan/new-layout/new-layout',
  'plan/tls/steps',
].map((files) => `src/${files}.ts`)

/** What takes the types of the whole project is in .oxlintrc.json: that takes six seconds there, and a minute and a half here. */
export default tseslint.config(
  { ignores: ['dist/', 'node_modules/', 'coverage/', '.cache/'] },
  js.configs.recommended,
  ...tseslint.configs.recommended,
  {
    files: ['**/*.ts', '**/*.mts'],
    rules: {
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-unused-vars': ['error', { ignoreRestSiblings: true }],
      'max-lines': ['error', { max: 450 }],
      ...restrictSyntax(),
    },
  },
  { files: ['src/**/*.ts'], rules: restrictSyntax(HANDWRITTEN_COMMAND, CI_WORDS_IN_MESSAGE, ADOPTION_TEST) },
  { files: MAY_TEST_ADOPTION, rules: restrictSyntax(HANDWRITTEN_COMMAND, CI_WORDS_IN_MESSAGE) },
  // These write workflows, or run only on GitHub.
  {
    files: ['src/init/**/*.ts', 'src/ci/rerun.ts', 'src/forge/*.ts'],
    rules: restrictSyntax(HANDWRITTEN_COMMAND, ADOPTION_TEST),
  },
  // These build scripts to run, not advice.
  { files: ['src/ssh/shell.ts'], rules: restrictSyntax(CI_WORDS_IN_MESSAGE) },
  { files: ['src/init/workflow-steps.ts'], rules: restrictSyntax() },
  {
    // Text of hosts goes through these patterns: none may take more time than in proportion to it. What these rules do not see,
    // __tests__/slow/growth.test.ts does.
    files: ['src/**/*.ts'],
    plugins: { regexp },
    rules: {
      'regexp/no-super-linear-backtracking': ['error', { report: 'potential' }],
      'regexp/no-super-linear-move': ['error', { report: 'potential', ignoreSticky: true }],
    },
  },
  {
    files: ['__tests__/**/*.ts'],
    rules: {
      'no-restricted-properties': [
        'error',
        {
          object: 'vi',
          property: 'mock',
          message:
            'Test files share their modules, so a mock misses those that are already loaded. Use vi.spyOn',
        },
      ],
    },
  },
  {
    files: ['**/*.mjs'],
    languageOptions: {
      globals: Object.fromEntries(
        [
          'Buffer',
          'URL',
          'clearInterval',
          'clearTimeout',
          'console',
          'process',
          'setInterval',
          'setTimeout',
        ].map((name) => [name, 'readonly']),
      ),
    },
  },
  ...Object.keys(MODULES).map((module) => rulesOf(module)),
  ...PLANNER_LAYERS.map(rulesOfLayer),
  prettier,
  // The formatter wraps code, but not comments.
  { files: ['src/**/*.ts'], rules: { 'max-len': ['error', { code: 1000, comments: 110 }] } },
)
