import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { openSshKey, parsed } from './keys.js'
import { failureOf, open } from './open.js'
import { startServer, type TestServer, type TestServerOptions, userKey } from './server.js'

let tempDir: string
let server: TestServer | undefined
beforeEach(() => {
  tempDir = mkdtempSync(join(tmpdir(), 'login-'))
})
afterEach(async () => {
  await server?.close()
  rmSync(tempDir, { recursive: true })
})

const serve = async (options: TestServerOptions, user = 'root'): Promise<TestServer> =>
  (server = await startServer({ users: { [user]: parsed(userKey) }, ...options }))

/** Returns options for a login shell or forced command that runs only this script. */
const runs = (script: string): TestServerOptions => {
  const path = join(tempDir, 'shell')
  writeFileSync(path, `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  return { loginShell: [path] }
}

describe('a login that cannot run commands', () => {
  it.each<[string, string, RegExp, RegExp]>([
    [
      'a cloud image that redirects to another user',
      `echo 'Please login as the user "ubuntu" rather than the user "root".'; echo; exit 142`,
      /^its session ended with exit status 142 and no result; the host printed: Please login as the user "ubuntu" rather than the user "root"$/,
      /^set ssh-user to ubuntu, .*~root\/\.ssh\/authorized_keys$/,
    ],
    [
      'a disabled account',
      'echo "This account is currently not available."; exit 1',
      /printed: This account is/,
      /usermod -s \/bin\/sh root/,
    ],
    [
      'an expired password',
      'echo "WARNING: Your password has expired." >&2; echo "Password change required but no TTY available." >&2; exit 1',
      /Your password has expired\. \/ Password change required/,
      /chage -M -1 -d 1 root/,
    ],
    [
      'an SFTP-only account',
      'echo "This service allows sftp connections only."; exit 1',
      /sftp connections only/,
      /internal-sftp/,
    ],
    [
      'a missing shell',
      'echo "sh: not found" >&2; exit 127',
      /exit status 127 and no result; .* sh: not found/,
      /ChrootDirectory/,
    ],
    [
      'a shell that exits silently',
      'exit 0',
      /exit status 0 and no result, and the host printed nothing/,
      /startup files/,
    ],
    [
      'an interactive menu',
      'echo "1) reboot"; echo "2) quit"; read choice; echo "no such choice"; exit 0',
      /printed: 1\) reboot \/ 2\) quit \/ no such choice/,
      /ForceCommand/,
    ],
    [
      'a shell that only echoes the command',
      'printf "%s\\n" "$2"',
      /no result; the host printed: timeout -k 5 17 env -i/,
      /ForceCommand/,
    ],
  ])("is explained with the host's output for %s", async (_name, script, why, next) => {
    const failure = await failureOf(open(await serve(runs(script))))
    expect(failure.facts).toMatchObject({
      what: 'the login works, but runs no commands',
      where: `etcd-a (root@127.0.0.1:${server?.port})`,
    })
    expect(failure.facts.why).toMatch(why)
    expect(failure.facts.next).toMatch(next)
    expect(server?.commands).toHaveLength(1)
  })

  it('is not mistaken for a sudo failure', async () => {
    const script = 'echo "Please login as the user "ops" rather than the user "admin"."; exit 142'
    const failure = await failureOf(open(await serve(runs(script), 'admin'), {}, 'admin'))
    expect(failure.facts.what).toBe('the login works, but runs no commands')
    expect(failure.facts.why).toContain('Please login as the user')
  })

  it('is reported if the server refuses the exec request', async () => {
    const failure = await failureOf(open(await serve({ refuseExec: true })))
    expect(failure.facts).toMatchObject({
      why: 'its SSH server refuses to run commands',
      state: 'it was not started',
    })
  })
})

describe('a sudo failure after a login banner', () => {
  it.each([
    [
      'sudo asks for a password',
      'echo "sudo: a password is required" >&2; exit 1',
      /^sudo asks for a password \(sudo: a password is required\)$/,
    ],
    ['sudo prints nothing', 'exit 1', /^sudo failed \(Welcome to this host/],
  ])('is explained if %s', async (_name, sudo, why) => {
    writeFileSync(join(tempDir, 'sudo'), `#!/bin/sh\n${sudo}\n`, { mode: 0o755 })
    writeFileSync(join(tempDir, 'id'), '#!/bin/sh\necho 0\n', { mode: 0o755 })
    const options = { path: tempDir, ...runs('echo "Welcome to this host"; shift; exec sh -c "$1"') }
    const failure = await failureOf(open(await serve(options, 'ops'), {}, 'ops'))
    expect(failure.facts.what).toBe('ops cannot become root with sudo')
    expect(failure.facts.why).toMatch(why)
  })
})

describe('a rejected login', () => {
  it.each(['ed25519', 'rsa'] as const)('reports a required second factor, with an %s key', async (type) => {
    const privateKey = openSshKey(type)
    const options = { users: { root: parsed(privateKey) }, secondFactor: ['keyboard-interactive'] as const }
    const failure = await failureOf(open(await serve(options), { auth: { privateKey } }))
    expect(failure.facts.why).toMatch(
      /the server accepted the key \(\S+ SHA256:\S+\), and the server also requires keyboard-interactive/,
    )
    expect(failure.facts.next).toContain('AuthenticationMethods publickey')
  })

  it.each([
    ['System is booting up. Unprivileged users are not permitted to log in yet.\n', /wait until/],
    ['Your account has expired; please contact your system administrator.\n', /chage -E -1 ops/],
    ['Kaputt\r\u001b[2J::error::\n', /check the log of sshd/],
  ])('reports the PAM message %j', async (farewell, next) => {
    const failure = await failureOf(
      open(await serve({ banner: 'Authorised use only. Passwords expire.', farewell }, 'ops'), {}, 'ops'),
    )
    expect(failure.facts.why).toMatch(
      /^login as ops was refused: the account may not log in now; the host printed: /,
    )
    // eslint-disable-next-line no-control-regex -- asserts that no control characters remain
    expect(failure.message).not.toMatch(/Authorised|[\r\u001b]/)
    expect(failure.facts.next).toMatch(next)
  })

  it("does not quote the server's general banner", async () => {
    const running = await serve({ banner: 'Accounts of leavers are locked and expired.' })
    const failure = await failureOf(open(running, { auth: { privateKey: openSshKey('ed25519') } }))
    expect(failure.message).not.toContain('leavers')
    expect(failure.facts.next).toContain('authorized_keys')
  })
})
