import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readersIn, signsIn } from './readers.js'
import { PARSERS } from './registry.js'

const SRC = join(import.meta.dirname, '../../src')

/** Files that are seen to read text and are not in the registry, each with the reason. */
const EXCEPTIONS: Readonly<Record<string, string>> = {
  'apply/stages/change.ts': 'a serial number that node:crypto has read',
  'cluster/clients.ts': 'the name of a key, anchored, of which at most 200 characters are tried as a prefix',
  'cluster/member.ts': 'a host, anchored, numbers between dots',
  'cluster/snapshots.ts': 'the rest of an error of etcdutl, one run',
  'etcd/initial-check.ts': 'one word of a line in the journal, one run',
  'etcd/flag-catalogue.ts': 'the value of a flag, anchored, one run',
  'etcd/flags.ts': 'flags and addresses that the inputs have let pass',
  'pki/review.ts':
    'what a command of the user prints, of which 1 MiB is taken, by the readers of PEM and certificates',
  'host/history.ts': 'notes of our own making, which the scripts cut off after 64 KiB',
  'plan/members/copy-model.ts': 'the name of an owner and a line of our drop-in, each anchored, one run',
  'plan/members/model.ts': 'names, URLs and paths with which an etcd runs, each anchored, one run',
  'host/files.ts': 'paths of our own making',
  'host/lock.ts': 'who holds the lock: its script cuts that off after 4096 bytes',
  'host/network.ts': 'the first line of what timeout says: what stands between two colons is gone over once',
  'command-line/help.ts': 'our own action.yml',
  'init/workflows.ts': 'the labels of a runner, which have passed their check, one run',
  'init/repository.ts': 'a file of Git and a checked flag, at a terminal of their own, each anchored',
  'init/describe.ts': 'names, paths and URLs of a unit, each anchored, one run',
  'init/request.ts': 'answers that somebody types at a terminal of their own, each anchored',
  'init/workflow-questions.ts': 'answers that somebody types at a terminal of their own, each anchored',
  'plan/unset-inputs/origins.ts': 'the line number after the name of the cluster file, one run',
  'terminal/ssh-route.ts': 'a host name that the inputs have accepted, anchored, one run',
  'terminal/next-command.ts': "the user's own arguments, each anchored",
  'init/results.ts': 'a word of a command, anchored, one run',
  'ci/log.ts': 'lines of our own making, anchored, one run of blanks',
  'report/steps.ts': 'sentences of our own making, their names anchored, one run',
  'report/json.ts': 'a file that somebody names at a terminal of their own: it hangs nobody else',
  'plan/adopted/remarks.ts': 'comment lines of a unit, anchored, one run each',
  'plan/unset-inputs/kept-inputs.ts': 'the port of a URL that the inputs have let pass',
  'plan/other-etcds/neighbours.ts': 'the name of a unit, anchored, one run',
  'plan/new-layout/old-unit.ts': 'keys of a unit, anchored, one run',
  'plan/unset-inputs/present.ts': 'names of flags, anchored, one run',
  'plan/differences/differences.ts': 'a serial number that node:crypto has read',
  'plan/change/links.ts': 'the port of a peer URL: what stands between two colons is gone over once',
  'plan/other-etcds/advice.ts': 'a path, anchored, one run',
  'plan/checks/environment.ts': 'words of an argv, anchored, one run up to the first =',
  'runner/shell.ts': 'names of variables of the runner, each anchored',
  'runner/archive.ts': 'the first 64 bytes of a file',
  'ssh/tls.ts': 'a serial number that node:tls has read, and its own messages',
  'ssh/wrappers.ts': 'arguments of our own commands, each anchored',
}

/** Exported readers that the registry does not name, and those of it that go through them. */
const INSIDE: Readonly<Record<string, string>> = {
  'etcd/flags.ts readMetricsUrl': 'readEtcdInputs',
  'host/history.ts parseHostHistory': 'parseFacts',
  'inputs/source.ts readTextFile': 'decodeUtf8OrUtf16',
  'pki/review.ts readSignedCertificate': 'readCertificate',
}
/** One that runs a command on a host, and gives its answer as it is. */
const NO_READER = 'host/files.ts readPublicFile'

const READERS = readersIn(SRC)
const KNOWN = new Set(PARSERS.flatMap(({ files }) => files))

describe('the registry of readers', () => {
  it('has every file that reads text of any length', () => {
    const missing = READERS.filter(({ file }) => !KNOWN.has(file) && !Object.hasOwn(EXCEPTIONS, file))
    expect(missing).toEqual([])
  })

  it('names every exported reader, or one that goes through it', () => {
    const named = new Set(PARSERS.flatMap(({ name }) => name.split(', ')))
    const missing = READERS.flatMap(({ file, signs }) =>
      signs
        .filter((sign) => /^(?:parse|read)[A-Z]\w*$/.test(sign) && !named.has(sign))
        .map((sign) => `${file} ${sign}`),
    ).filter((reader) => reader !== NO_READER)
    const inside = Object.keys(INSIDE)
    expect(missing.filter((reader) => !inside.some((known) => reader.startsWith(known)))).toEqual([])
    expect(inside.filter((known) => !missing.some((reader) => reader.startsWith(known)))).toEqual([])
    expect(Object.values(INSIDE).filter((name) => !named.has(name))).toEqual([])
  })

  it('names no file that is not there, and excepts none that it has or that reads nothing', () => {
    const all = new Set(readersIn(SRC).map(({ file }) => file))
    expect(Object.keys(EXCEPTIONS).filter((file) => KNOWN.has(file) || !all.has(file))).toEqual([])
  })

  it('has each name once, with samples', () => {
    const names = PARSERS.map(({ name }) => name)
    expect(new Set(names).size).toBe(names.length)
    expect(PARSERS.filter(({ samples }) => samples.length === 0 || samples.includes(''))).toEqual([])
  })
})

describe('a reader is seen', () => {
  it.each([
    ['by a pattern that repeats', 'const x = (t: string) => /a+b/.test(t)', ['/a+b/']],
    ['by a pattern that is put together', 'new RegExp(x)', ['new RegExp(x)']],
    ['by JSON.parse', 'const y = JSON.parse(t)', ['JSON.parse']],
    ['by its name', 'export const parseThis = (text: string): string => text', ['parseThis']],
    ['and not where it looks at some characters alone', 'const x = /^[a*]b\\+c?d{1,3}$/.test(t)', []],
  ])('%s', (_, text, signs) => expect(signsIn(text)).toEqual(signs))
})
