import { describe, expect, it } from 'vitest'
import { shellScript } from '../../script/generators/shell-json.js'
import { nextStartVariables } from '../../src/etcd/settings/environment.js'
import { parseEnvironment } from '../../src/host/parse-facts.js'
import { localSession, SHELLS } from './local-session.js'

describe.each(SHELLS)('etcd environment variables with TOKEN in their name, under $name', ({ argv }) => {
  const JWT = 'jwt,pub-key=/etc/etcd/jwt.pub,priv-key=/etc/etcd/jwt.key,sign-method=RS256,ttl=1h30m'
  it.each([
    ['ETCD_AUTH_TOKEN', JWT, JWT],
    ['ETCD_AUTH_TOKEN', 'simple', 'simple'],
    ['ETCD_AUTH_TOKEN_TTL', '300', '300'],
    ['ETCD_AUTH_TOKEN', 'hush', undefined],
    ['ETCD_AUTH_TOKEN', 'jwt,priv-key=hush,sign-method=HS256', undefined],
    ['ETCD_AUTH_TOKEN', `${JWT},secret=hush`, undefined],
    ['ETCD_AUTH_TOKEN', `${JWT} hush`, undefined],
    ['ETCD_AUTH_TOKEN_TTL', 'hush', undefined],
    ['ETCD_DISCOVERY_TOKEN', 'simple', undefined],
  ])('are read from the host only if they hold no secret: %s=%s', async (name, value, expected) => {
    for (const args of [
      ['file', `${name}="${value}"`],
      ['unit', `"${name}=${value}"`],
    ]) {
      const { stdout } = await localSession(argv).run({
        label: 'environment',
        script: shellScript('. lib/environment-rows.sh\nenv_redacted_row "$1" /etc/a 1 /etc/a "$2"'),
        args,
        timeoutMs: 30_000,
      })
      const environment = parseEnvironment([stdout.trimEnd().split('\t').slice(1)])
      expect(nextStartVariables(environment)).toMatchObject([{ name, value: expected }])
      expect(stdout).not.toContain('hush')
    }
  })
})
