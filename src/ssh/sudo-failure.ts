/** The messages for a login that cannot become root with sudo. */
import { shell } from '../advised-command.js'
import { errorChain, Failure, type FailureFacts } from '../failure.js'
import { visibleLine } from '../text.js'

type SudoFacts = Required<Pick<FailureFacts, 'why' | 'next'>> & Pick<FailureFacts, 'cause'>

export const sudoFailure = (user: string, where: string, facts: SudoFacts): Failure =>
  new Failure({ what: `${user} cannot become root with sudo`, where, ...facts })

class PasswordRejected extends Error {}

/** `account` is not the login's user if sudoers has `targetpw` or `rootpw`, as on SLES. */
export const rejectedPasswordFailure = (user: string, where: string, account = user): Failure =>
  sudoFailure(user, where, {
    why: 'sudo rejected sudo-password, which was tried only once to avoid locking the account',
    next:
      `set sudo-password to the password of ${account}${account === user ? '' : ', which sudo asks for on this host'}; ` +
      'if it is correct, check that it has not expired, that sudo needs no second factor, and that the ' +
      `account is not locked: ${shell`faillock --user ${account}`}`,
    cause: new PasswordRejected(),
  })

export const isSudoPasswordRejected = (error: unknown): boolean =>
  errorChain(error).some((cause) => cause instanceof PasswordRejected)

class PasswordRequired extends Error {}

/** Checks whether a failure, or any of its causes, is sudo's request for a password that was not set. */
export const isSudoPasswordRequired = (error: unknown): boolean =>
  errorChain(error).some((cause) => cause instanceof PasswordRequired)

export const stalledSudoFailure = (user: string, where: string, why: string, output: string): Failure =>
  sudoFailure(user, where, {
    why: `${why} (${visibleLine(output) || 'no message'})`,
    next: `log in as ${user}, and check that "${shell`sudo -k true`}" asks for nothing but the password`,
  })

export const isDeniedBySudoers = (output: string): boolean =>
  /not in the sudoers|not allowed|may not run|afraid I can't do that/i.test(output)

/** No message of sudo is longer than this. */
const MAX_SUDO_OUTPUT = 4096

/**
 * Returns the reason and the advice for a failed sudo, from its output. For output that is not recognised,
 * such as another language, the advice is the usual sudoers line.
 */
export const explainSudo = (output: string, user: string, hasPassword = false): SudoFacts => {
  const text = output.slice(0, MAX_SUDO_OUTPUT)
  const quoted = visibleLine(sudoLines(text)) || 'no message'
  const rule = `${user} ALL=(root) ${hasPassword ? '' : 'NOPASSWD: '}ALL`
  const addRule = `put "${rule}" in /etc/sudoers.d/${user.replace(/[^\w-]/g, '_')} there`
  if (/sudo:? (command )?not found|no such file/i.test(text) || zshSaysSudoNotFound(text)) {
    return {
      why: `sudo is not installed there (${quoted})`,
      next: `install sudo and ${addRule}, or log in as root`,
    }
  }
  if (/must have a tty|askpass|terminal is required/i.test(text) && !/password/i.test(text)) {
    return {
      why: `sudo requires a terminal (${quoted})`,
      next: `add "Defaults:${user} !requiretty" to sudoers there`,
    }
  }
  if (isDeniedBySudoers(text)) {
    return { why: `sudo does not allow it (${quoted})`, next: addRule }
  }
  if (hasPassword) {
    return {
      why: `sudo failed (${quoted})`,
      next: `check sudo-password, and that ${user} can run "${shell`sudo -k true`}" there`,
    }
  }
  if (/password|interactive authentication is required/i.test(text)) {
    return {
      why: `sudo asks for a password (${quoted})`,
      next: `set sudo-password, or ${addRule}`,
      cause: new PasswordRequired(),
    }
  }
  return {
    why: `sudo failed (${quoted})`,
    next: `set sudo-password if sudo asks for one, or ${addRule}, or log in as root`,
  }
}

/** Checks for zsh's wording, "command not found: sudo". */
const zshSaysSudoNotFound = (output: string): boolean =>
  output
    .toLowerCase()
    .split('\n')
    .some((line) => line.includes('not found') && line.lastIndexOf('sudo') > line.indexOf('not found'))

/** Returns the lines that mention sudo, without the login's own output. Returns all lines if none does. */
const sudoLines = (output: string): string => {
  const lines = output.split('\n')
  const sudoOnly = lines.filter((line) => /\bsudo(ers)?\b/.test(line))
  return (sudoOnly.length > 0 ? sudoOnly : lines).join('\n')
}
