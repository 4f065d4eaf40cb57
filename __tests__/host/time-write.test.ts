import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { timeWriteOnHost } from '../../src/observe/health/time-write.js'
import { localSession, SHELLS } from './local-session.js'
import { siteOf } from './site.js'

const PROMPTS = 'echo a; read -r _; echo b; read -r request; read -r _; echo c; read -r _'

describe.each(SHELLS)('timing a write with etcdctl on a host under $name', ({ argv }) => {
  const withEtcdctl = (script: string) => {
    const binDir = mkdtempSync(join(tmpdir(), 'time-write-'))
    onTestFinished(() => rmSync(binDir, { recursive: true }))
    writeFileSync(join(binDir, 'etcdctl'), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
    const site = { ...siteOf(localSession(argv), { binDir }), login: { user: 'root', password: () => 'a b' } }
    return { binDir, timed: timeWriteOnHost(site, { endpoint: 'http://127.0.0.1:1' }, 'key', 'ab') }
  }

  it("passes the password and the request, and excludes etcdctl's startup time", async () => {
    const began = performance.now()
    const { binDir, timed } = withEtcdctl(
      `sleep 0.3; ${PROMPTS}; echo "$ETCDCTL_PASSWORD: $request" >"$0.log"; sleep 0.2; echo SUCCESS`,
    )
    expect(await timed).toBeLessThan(performance.now() - began - 300)
    expect(readFileSync(join(binDir, 'etcdctl.log'), 'utf8')).toBe('a b: put --lease=ab key x\n')
  })

  it.each([
    ['before', ':'],
    ['after', PROMPTS],
  ])('reports an error of etcdctl %s its prompts', async (_, start) => {
    await expect(withEtcdctl(`${start}; echo 'Error: no leader' >&2; exit 1`).timed).rejects.toThrow(
      'no leader',
    )
  })
})
