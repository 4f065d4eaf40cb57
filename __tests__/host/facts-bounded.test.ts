import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { sh } from '../../src/host/scripts.js'
import { localSession } from './local-session.js'

it.each(['unit', 'ca', 'certificate', 'marker'])(
  'reading host facts truncates an oversized file: %s',
  async (label) => {
    const dir = mkdtempSync(join(tmpdir(), 'facts-'))
    try {
      mkdirSync(join(dir, 'state'))
      const files: Readonly<Record<string, string>> = {
        unit: join(dir, 'etcd.service'),
        ca: join(dir, 'ca.pem'),
        certificate: join(dir, 'etcd.pem'),
        marker: join(dir, 'state/marker'),
      }
      writeFileSync(files[label] ?? '', ' '.repeat(1 << 20))
      const places = [join(dir, 'bin'), dir, join(dir, 'data'), '', 'nobody', '1']
      const { code, stdout } = await localSession().run({
        label: 'read host facts',
        script: sh.facts,
        args: ['etcd', ...places, files['marker'] ?? '', dir, dir],
        timeoutMs: 60_000,
      })
      expect(code).toBe(0)
      const coded =
        stdout
          .split('\n')
          .find((line) => line.startsWith(`text\t${label}\t`))
          ?.split('\t')[2] ?? ''
      expect(Buffer.from(coded, 'base64')).toHaveLength(1 << 18)
    } finally {
      rmSync(dir, { recursive: true })
    }
  },
)
