import { shell } from '../advised-command.js'
import type { SshTarget } from '../cluster/member.js'
import { Failure } from '../failure.js'
import type { Inputs } from '../inputs/read.js'
import { startLocalCommand, environmentWithCredentials } from '../runner/shell.js'
import { lacksEd25519 } from '../ssh/connect-failure.js'
import { checkHostKey, knownHostsLine, knownHostsName, parseKnownHosts } from '../ssh/known-hosts.js'
import type { NewKeyType } from '../ssh/new-key.js'
import type { HostSession } from '../ssh/host-session.js'
import { openAllSessions } from '../ssh/session.js'
import { isSudoPasswordRequired } from '../ssh/sudo-failure.js'
import { createSudoLogins } from '../ssh/sudo-password.js'
import { type ConnectProblem, connectProblems } from '../ssh/failure-kinds.js'
import { askQuestion, type Dialog } from './dialog.js'
import type { InitEnvironment } from './request.js'

export interface LoggedIn {
  /** One session for each member, in the order of `hosts`. */
  readonly sessions: readonly HostSession[]
  /** The known_hosts lines of these hosts and their jump hosts, and of no others. */
  readonly knownHosts: string
  /** The type for a new SSH key that all of these hosts should accept. */
  readonly keyType: NewKeyType
  /** The input, or else what the user has typed. Empty if sudo needs none. */
  readonly sudoPassword: string
}

type UnknownKey = Extract<ConnectProblem, { kind: 'host-key' }>

/**
 * Logs in to every host, and returns the sessions and their known_hosts lines. At an unknown host key it
 * disconnects before the login, asks the user to confirm the fingerprint, and tries again. A changed or
 * revoked key cannot be confirmed. If sudo needs a password, it asks for one. Throws Failure.
 */
export const logInConfirmingHostKeys = async (
  { request, secrets, commands, keyring }: Inputs,
  { env, dialog, maskSecret }: Pick<InitEnvironment, 'env' | 'dialog' | 'maskSecret'>,
): Promise<LoggedIn> => {
  const { members, ssh } = request
  const auth = {
    privateKey: secrets.sshPrivateKey,
    passphrase: secrets.sshPassphrase,
    certificate: secrets.sshCertificate,
    agentSocket: env['SSH_AUTH_SOCK'],
    keyring,
  }
  const start = (line: string) => startLocalCommand(line, { env: environmentWithCredentials(env) })
  const proxy = commands.sshProxy === '' ? undefined : { command: commands.sshProxy, start }
  let { sudoPassword } = secrets
  // Created outside the loop, so that no host gets a wrong password twice.
  let sudoLogins = createSudoLogins(sudoPassword)
  let { knownHosts } = ssh
  let keyType: NewKeyType = 'ed25519'
  for (;;) {
    try {
      const sessions = await openAllSessions(members, {
        auth,
        sudoLogins,
        proxy,
        knownHosts,
        hostKeyChecking: 'strict',
        jumps: ssh.jumps,
        onGreeting: (greeting) => {
          if (lacksEd25519(greeting)) keyType = 'ecdsa'
        },
      })
      return {
        sessions,
        keyType,
        sudoPassword,
        knownHosts: knownHostsFor([...ssh.jumps, ...members.map((member) => member.ssh)], knownHosts),
      }
    } catch (error) {
      const keys = unknownKeysIn(error)
      if (keys.length > 0) {
        await confirmKeys(keys, dialog)
        knownHosts = [knownHosts, ...keys.map(({ line }) => line)].join('\n')
        continue
      }
      if (!isSudoPasswordRequired(error)) throw error
      sudoPassword = await askSudoPassword(dialog)
      if (sudoPassword === '') throw error
      maskSecret(sudoPassword)
      sudoLogins = createSudoLogins(sudoPassword)
    }
  }
}

/** Returns an empty password if there is no terminal. */
const askSudoPassword = (dialog: Dialog): Promise<string> =>
  askQuestion(dialog, {
    text: 'Password for sudo on the hosts (it is not stored)',
    kind: 'secret',
    suggested: '',
    check: () => undefined,
  })

const unknownKeysIn = (error: unknown): readonly UnknownKey[] =>
  connectProblems(error).flatMap((problem) =>
    problem.kind === 'host-key' && problem.verdict.kind === 'unknown' ? [problem] : [],
  )

const SHOW_FINGERPRINTS = shell`cat /etc/ssh/ssh_host_*_key.pub | ssh-keygen -lf -`

const confirmKeys = async (keys: readonly UnknownKey[], dialog: Dialog): Promise<void> => {
  dialog.print('These host keys are not known yet:')
  for (const { line, key } of keys) dialog.print(`  ${line.split(' ')[0]}  ${key.type}  ${key.fingerprint}`)
  dialog.print(`Compare them with what this prints on each host's own console:\n  ${SHOW_FINGERPRINTS}`)
  if (dialog.prompt === undefined) {
    dialog.print(['Their lines for known_hosts:', ...keys.map(({ line }) => line)].join('\n'))
    throw new Failure({
      what: 'host keys cannot be confirmed without a terminal',
      next: 'if the fingerprints match, add the lines above to a file, and pass it as --ssh-known-hosts @FILE',
    })
  }
  const answer = await askQuestion(dialog, {
    text: 'Do all of them match? (yes/no)',
    suggested: '',
    check: (text) => {
      if (!/^(?:y|yes|no?)$/i.test(text)) throw new Failure({ what: 'type yes or no' })
    },
  })
  if (!/^y/i.test(answer))
    throw new Failure({
      what: 'the host keys were not confirmed',
      next: 'check the addresses, and find out who answers there',
    })
}

/**
 * Returns known_hosts text with one unhashed line for each key that `knownHosts` trusts for one of the
 * targets.
 */
export const knownHostsFor = (targets: readonly SshTarget[], knownHosts: string): string => {
  const { entries } = parseKnownHosts(knownHosts)
  const lines = targets.flatMap(({ host, port }) => {
    const listed = entries.filter(
      ({ matches }) => matches(knownHostsName(host, port)) || matches(knownHostsName(host, 22)),
    )
    return listed
      .filter(({ blob }) => checkHostKey(listed, host, port, blob).kind === 'known')
      .map(({ blob }) => `${knownHostsLine(host, port, blob)}\n`)
  })
  return [...new Set(lines)].join('')
}
