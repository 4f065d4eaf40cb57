import { expect, it } from 'vitest'
import { releaseWarning } from '../../src/etcd/releases/release-warning.js'
import { projectFiles, textOf } from './pages.js'

/** Matches a value of `version` in YAML, in a command or in a sentence, and the name of an archive. */
const VERSION_TO_SET = /(?:\bversion: |--version |`version` to `?|\betcd-v)(3\.\d+\.\d+)/g

const MANUAL = /^(?:README[^/]*\.md|docs\/[^/]+\.md|docs\/examples\/.+|src\/command-line\/help\.ts)$/

it('the manual, the examples and the help set no etcd version that causes a warning', () => {
  const uses = projectFiles()
    .filter((path) => MANUAL.test(path))
    .flatMap((path) =>
      [...textOf(path).matchAll(VERSION_TO_SET)].map(([, version = '']) => ({ path, version })),
    )
  expect(uses).not.toEqual([])
  expect(uses.filter(({ version }) => releaseWarning(version) !== undefined)).toEqual([])
})
