/** A real Gitea on loopback, offline and with an empty database. */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, openSync, readFileSync } from 'node:fs'
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { type AddressInfo, connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { promisify } from 'node:util'
import { expect, vi } from 'vitest'

/** Gitea refuses to run as root. */
const NOBODY = 65_534
const PASSWORD = 'only-for-this-test-1'

/** ada owns the repositories, bob can write to them, and eve can only read them. */
export type Account = 'ada' | 'bob' | 'eve'

const configuration = (home: string, url: string): string => `
RUN_USER = nobody
WORK_PATH = ${home}
[server]
PROTOCOL = http+unix
HTTP_ADDR = ${home}/socket
ROOT_URL = ${url}/
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = WAL
SQLITE_TIMEOUT = 30000
[security]
INSTALL_LOCK = true
PASSWORD_HASH_ALGO = pbkdf2$1000$50
[api]
; Every list of more than two items has several pages.
MAX_RESPONSE_ITEMS = 2
[cron.update_checker]
ENABLED = false
[mirror]
ENABLED = false
[actions]
DEFAULT_ACTIONS_URL = self
`

export const startGitea = async (binary: string) => {
  const home = await mkdtemp(join(tmpdir(), 'etcd-deploy-gitea-'))
  const [program, ini, socket, log] = ['gitea', 'app.ini', 'socket', 'log'].map((name) =>
    join(home, name),
  ) as [string, string, string, string]
  // Gitea must know its URL before it starts, so this process takes a free port and relays it.
  const relay = createServer((client) => pipeline(client, connect(socket), client, () => undefined))
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(relay.address() as AddressInfo).port}`
  // The directory of tools may be in root's home, which nobody cannot enter.
  await copyFile(binary, program)
  await writeFile(ini, configuration(home, url))
  await promisify(execFile)('chown', ['-R', `${NOBODY}:${NOBODY}`, home])
  const options = {
    uid: NOBODY,
    gid: NOBODY,
    cwd: home,
    env: { PATH: '/usr/bin:/bin', USER: 'nobody', HOME: home },
  }
  const gitea = (...args: string[]) => promisify(execFile)(program, ['--config', ini, ...args], options)
  await gitea('migrate')
  for (const name of ['ada', 'bob', 'eve']) {
    const account = ['--username', name, '--password', PASSWORD, '--email', `${name}@example.invalid`]
    await gitea('admin', 'user', 'create', ...account, '--must-change-password=false')
  }
  const output = openSync(log, 'a')
  const server = spawn(program, ['--config', ini, 'web'], { ...options, stdio: ['ignore', output, output] })
  const exited = once(server, 'exit')
  const stop = async (): Promise<void> => {
    server.kill('SIGKILL')
    await exited
    relay.close()
    await rm(home, { recursive: true, force: true, maxRetries: 5 })
  }
  await vi
    .waitFor(() => expect(existsSync(socket), readFileSync(log, 'utf8')).toBe(true), { timeout: 120_000 })
    .catch(async (error: unknown) => {
      await stop()
      throw error
    })

  /** Calls the API as a person. Throws unless the call succeeds. */
  const call = async <T>(account: Account, method: string, path: string, body?: object): Promise<T> => {
    const response = await fetch(`${url}/api/v1/${path}`, {
      method,
      headers: {
        authorization: `Basic ${btoa(`${account}:${PASSWORD}`)}`,
        'content-type': 'application/json',
      },
      ...(body && { body: JSON.stringify(body) }),
    })
    const text = await response.text()
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`)
    return JSON.parse(text || 'null') as T
  }

  /** Selects a button of the web interface, for what the API lacks. Throws unless the server accepts it. */
  const select = async (account: Account, path: string): Promise<void> => {
    const cookies = new Map<string, string>()
    const visit = async (page: string, form?: Record<string, string>): Promise<void> => {
      const response = await fetch(`${url}/${page}`, {
        redirect: 'manual',
        headers: { cookie: [...cookies].map((pair) => pair.join('=')).join('; ') },
        ...(form && { method: 'POST', body: new URLSearchParams(form) }),
      })
      const text = await response.text()
      if (response.status >= 400) throw new Error(`${page}: ${response.status} ${text}`)
      for (const cookie of response.headers.getSetCookie()) {
        const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(cookie) ?? []
        cookies.set(name, value)
      }
    }
    await visit('user/login', { user_name: account, password: PASSWORD })
    await visit('user/settings')
    await visit(path, { _csrf: decodeURIComponent(cookies.get('_csrf') ?? '') })
  }
  return { url, call, select, stop }
}

export type Gitea = Awaited<ReturnType<typeof startGitea>>
