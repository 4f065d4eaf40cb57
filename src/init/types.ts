import type { SshTarget } from '../cluster/member.js'
import type { InputName } from '../inputs/table.js'
import type { Keyring } from '../ssh/keyring.js'

/** Texts of inputs, by name. An input that is absent has its default. */
export type InputTexts = Readonly<Partial<Record<InputName, string>>>

/** A jump host or a member's host, as ~/.ssh/config describes it. */
export interface SshHop {
  readonly alias: string
  readonly target: SshTarget
  readonly identityFiles: readonly string[]
}

/** How the user chose the SSH key for `init`. */
export interface KeyChoice {
  /** True if `ssh-private-key` decides, even if it is empty. */
  readonly isGiven: boolean
  /** The file that the user entered at the prompt. */
  readonly file?: string | undefined
}

export interface SshLogin {
  /** The jump hosts in order, then the members' hosts. */
  readonly hops: readonly SshHop[]
  readonly keyring: Keyring | undefined
}

/** The settings of `init`, from flags, variables and answers. Paths are absolute. */
export interface InitRequest {
  readonly givenInputs: InputTexts
  /** The files that inputs were read from, if later commands can read them again. */
  readonly inputFilePaths: InputTexts
  readonly login?: SshLogin | undefined
  readonly cluster: string
  /** The inputs that the new cluster inherits from `defaults` in the cluster file. */
  readonly inherited: InputTexts
  readonly cwd: string
  readonly home: string
  /** The root of the repository, or the current directory if there is no repository. */
  readonly root: string
  /** The branches whose pushes deploy. */
  readonly branches: readonly string[]
  readonly configPath: string
  /** The cluster's position in the order of `deploy --all`. Undefined leaves it out of the cluster file. */
  readonly wave: number | undefined
  /** Which workflows to write: with approval by an environment, by a pull request review, or none. */
  readonly ci: 'github' | 'github-review' | 'none'
  /** Where the workflows run. `enterprise` is GitHub Enterprise Server, and `gitea` includes Forgejo. */
  readonly server: 'github.com' | 'enterprise' | 'gitea'
  /** The workflow that deploys. The others are named after it. */
  readonly workflowPath: string
  readonly keysDir: string
  /** The file with the age identity for `snapshot-encrypt-to`, if `init` has created one. */
  readonly backupKey?: string
  /** On Gitea, which has no environments, this is the prefix of the secrets' names. */
  readonly environment: string
  readonly runsOn: string
  /** The workflows' `uses:` for this action, such as OWNER/REPO@REF. */
  readonly actionRef: string
}
