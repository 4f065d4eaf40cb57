import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { DeclaredUser } from '../../src/cluster/auth/users.js'
import { testLogins, tlsOfPairs } from '../../src/observe/logins.js'
import { localSession } from '../host/local-session.js'
import { siteOf } from '../host/site.js'
import { memberAt } from '../pki/members.js'
import { hostWith } from './host.fixture.js'

const user: DeclaredUser = {
  name: 'app',
  usesPassword: true,
  isRoot: false,
  grants: [{ right: 'readwrite', prefix: '' }],
}

it.each([true, undefined])(
  "the login check detects whether the gateway gives callers the member's identity: %s",
  async (lends) => {
    const binDir = mkdtempSync(join(tmpdir(), 'logins-'))
    onTestFinished(() => rmSync(binDir, { recursive: true }))
    writeFileSync(join(binDir, 'etcdctl'), `#!/bin/sh\necho '{"header":{},"enabled":true}'\n`, {
      mode: 0o755,
    })
    const { openTcp } = await hostWith(
      createServer(({ url, headers: { accept, authorization } }, response) => {
        const isServed = url === '/v3/auth/authenticate' || authorization === 'good' || (lends && !accept)
        if (isServed) response.end('{"token":"good"}')
        else response.writeHead(400).end('{"message":"etcdserver: user name is empty"}')
      }),
    )
    const site = siteOf({ ...localSession(), openTcp }, { binDir })
    const member = { ...memberAt('127.0.0.1'), clientUrl: 'http://127.0.0.1:2379' }
    expect(await testLogins({ member, site }, [{ user, password: () => 'word' }], tlsOfPairs([]))).toEqual({
      problems: [],
      servesWithoutLogin: lends,
    })
  },
)
