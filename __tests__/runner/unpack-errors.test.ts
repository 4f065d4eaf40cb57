import { expect, it } from 'vitest'
import { explainUnpackError } from '../../src/runner/unpack-errors.js'

it.each(['age', 'gzip', 'zlib', 'xz', 'zstd', 'tar', 'zip'] as const)(
  'a bug or an unknown error while unpacking a %s file is not blamed on the file',
  (packing) => {
    for (const [error, why] of [
      [new TypeError('signature is undefined'), 'a bug in etcd-deploy (TypeError: signature is undefined)'],
      [new RangeError('Out of memory: wasm memory'), '(Out of memory: wasm memory)'],
    ] as const) {
      const problem = explainUnpackError(packing, error)
      expect(problem.why).toContain(why)
      expect(problem.next).toContain('the file may be intact')
    }
  },
)
