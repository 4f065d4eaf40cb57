import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { variableForFlag } from '../../src/etcd/settings/environment.js'
import { execStart, resolveSettings } from '../../src/etcd/settings/settings.js'
import { parseExecStart } from '../../src/etcd/unit/parse-unit.js'

/** A command-line flag: its name, its value and its syntax. */
type Written = readonly [name: string, value: string, form: 'equals' | 'one dash' | 'two words']

const NAMES = ['name', 'data-dir', 'wal-dir', 'quota-backend-bytes', 'config-file']
const name = fc.constantFrom(...NAMES)
const value = fc.oneof(
  fc.constantFrom('', '/var/lib/etcd', 'a=b', 'x y', '"', '$HOME', '%n'),
  // How etcd parses `--name -value` depends on the flag's type.
  fc.string({ maxLength: 8 }).filter((text) => !text.startsWith('-') && !text.includes('\0')),
)
const written: fc.Arbitrary<Written> = fc.tuple(
  name,
  value,
  fc.constantFrom('equals', 'one dash', 'two words'),
)
const environment = fc.dictionary(name, value)

const toArguments = ([flag, text, form]: Written): readonly string[] =>
  form === 'two words' ? [`--${flag}`, text] : [`${form === 'equals' ? '--' : '-'}${flag}=${text}`]

/**
 * Models etcd's precedence: parse all flags, use a config file if there is one, and otherwise fill in unset
 * flags from variables.
 */
const etcd = (
  flags: readonly Written[],
  variables: Readonly<Record<string, string>>,
): ((name: string) => string | undefined) => {
  const set = new Map<string, string>()
  for (const [flag, text] of flags) set.set(flag, text)
  const configFile = set.get('config-file') || variables['config-file'] || ''
  if (configFile !== '') return () => undefined
  for (const flag of NAMES) {
    const text = variables[flag] ?? ''
    if (!set.has(flag) && text !== '') set.set(flag, text)
  }
  return (flag) => set.get(flag)
}

it('flags, variables and the config file are resolved with the same precedence as in etcd', async () => {
  await fc.assert(
    fc.property(fc.array(written, { maxLength: 6 }), environment, name, (flags, given, asked) => {
      const variables = Object.entries(given).map(([flag, text]) => ({
        name: variableForFlag(flag),
        value: text,
        source: flag,
      }))
      const argv = ['/opt/kube/bin/etcd', ...flags.flatMap(toArguments)]
      const setting = resolveSettings({ argv, variables }).get(asked)
      expect(setting.value).toBe(etcd(flags, given)(asked))
      expect(setting.value === undefined).toBe(setting.from === 'config file' || setting.from === 'default')
    }),
  )
})

it('flags that are rendered into ExecStart are read back unchanged', async () => {
  const text = fc.string({ unit: 'binary', maxLength: 12 }).filter((one) => !one.includes('\0'))
  await fc.assert(
    fc.property(fc.array(fc.record({ name, value: text }), { maxLength: 6 }), (flags) => {
      const argv = parseExecStart(`[Service]\n${execStart.render('/opt/kube/bin/etcd', flags)}\n`)!
      const given = execStart.read(argv, '')
      for (const asked of NAMES) {
        const dashed = execStart.nameOf(asked)
        const valuesIn = (all: readonly { name: string; value: string | undefined }[], called: string) =>
          all.filter((one) => one.name === called).map((one) => one.value)
        expect(valuesIn(given, dashed)).toEqual(valuesIn(flags, asked))
      }
    }),
  )
})
