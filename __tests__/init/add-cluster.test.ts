import { describe, expect, it } from 'vitest'
import { addCluster } from '../../src/init/add-cluster.js'

const add = (text: string, name = 'b', values = { hosts: '10.0.0.2' }): string =>
  addCluster({ path: 'f.yml', text }, name, values).text

/** Existing files in various styles. `^` marks where the new cluster is inserted. Nothing else may change. */
const FILES: readonly (readonly [what: string, file: string, inserted: string])[] = [
  ['nothing', '^', 'clusters:\n  b:\n    hosts:\n      - 10.0.0.2\n'],
  ['only defaults', 'defaults:\n  soak: 1s\n^', 'clusters:\n  b:\n    hosts:\n      - 10.0.0.2\n'],
  ['no cluster yet', 'clusters: # none\n^defaults: {}\n', '  b:\n    hosts:\n      - 10.0.0.2\n'],
  [
    'comments, anchors and defaults at the end',
    '# ours\nx-h: &h [10.0.0.1]   # odd  \nclusters:\n  a: &a\n    hosts: *h\n    # soak: 1s\n^\n# for all\ndefaults:\n  version: 3.6\n',
    '  b:\n    hosts:\n      - 10.0.0.2\n',
  ],
  [
    'a block scalar at the end',
    'clusters:\n  a:\n    hosts: |\n      10.0.0.1\n\n      # gone\n^\n',
    '  b:\n    hosts:\n      - 10.0.0.2\n',
  ],
  [
    'an indentation of four spaces',
    'clusters:\n    a:\n        soak: 1s\n^',
    '    b:\n        hosts:\n            - 10.0.0.2\n',
  ],
  [
    'an indented top level',
    '  clusters:\n    a: { soak: 1s }\n^',
    '    b:\n      hosts:\n        - 10.0.0.2\n',
  ],
  ['document markers', '---\nclusters:\n  a: {}\n^...\n', '  b:\n    hosts:\n      - 10.0.0.2\n'],
  ['no final line break', 'clusters:\n  a: {}^', '\n  b:\n    hosts:\n      - 10.0.0.2\n'],
  ['braces', 'clusters: { a: { soak: 1s }^, } # all\n', ', "b":{"hosts":["10.0.0.2"]}'],
  ['empty braces', 'clusters: {^}\n', '"b":{"hosts":["10.0.0.2"]}'],
  ['JSON', '{\n  "clusters": {\n    "a": {}^\n  }\n}\n', ', "b":{"hosts":["10.0.0.2"]}'],
  ['JSON without clusters', '{ "defaults": {}^ }\n', ', "clusters":{"b":{"hosts":["10.0.0.2"]}}'],
]

describe.each([
  ['as plain UTF-8', (text: string) => text],
  ['with a byte order mark', (text: string) => `\uFEFF${text}`],
  ['with CRLF', (text: string) => (text.includes('^clusters') ? text : text.replaceAll('\n', '\r\n'))],
])('adding a cluster to a cluster file saved %s', (_, saved) => {
  it.each(FILES)(
    'inserts the cluster and changes nothing else in a file with %s',
    (_what, file, inserted) => {
      const text = saved(file)
      const lines = text.includes('\r') ? inserted.replaceAll('\n', '\r\n') : inserted
      expect(add(text.replace('^', ''))).toBe(text.replace('^', lines))
    },
  )
})

describe('adding a cluster to the cluster file', () => {
  it.each(['123', '1e3', 'null', 'true', '0x1f', '3.10'])(
    'keeps %s a YAML string, both as a name and as a value',
    (word) => {
      const { cluster } = addCluster({ path: 'f.yml', text: '' }, word, { 'expect-cluster-id': word })
      expect([cluster.name, cluster.values.get('expect-cluster-id')?.text]).toEqual([word, word])
    },
  )

  it('preserves values that contain YAML syntax', () => {
    const values = {
      hosts: '::1 ssh=[::1]:22\nfd00::2',
      'etcd-args': "--a=b: c #d\n--e='*f'",
      'archive-sha256': '3.5.1 aa\n\n3.6.1 bb',
      'bin-dir': '',
    }
    const { cluster } = addCluster({ path: 'f.yml', text: '' }, 'a', values)
    expect(Object.fromEntries([...cluster.values].map(([key, { text }]) => [key, text]))).toEqual(values)
  })

  it.each([
    ['a name that already exists', 'clusters:\n  b: {}\n', 'cannot add b'],
    ['a file whose clusters key is an alias', 'x-a: &a { a: {} }\nclusters: *a\n', 'cannot add b'],
    ['an invalid file, with the line number', 'clusters:\n  a:\n    host: x\n', 'f.yml:3: host'],
    ['broken YAML', 'clusters: [\n', 'f.yml:'],
  ])('refuses %s', (_, text, message) => {
    expect(() => add(text)).toThrow(message)
  })
})
