import type { Grant, Permission } from '../../cluster/auth/users.js'
import type { Item } from '../stage.js'
import type { StageDefinition } from './definition.js'

/** What is done to one user, through `member`. Permissions are granted before others are revoked. */
export interface UserChange extends Item {
  readonly user: string
  /**
   * `add`: it is added without a password. `add-with-password`: with one. `password`: it gets the one of the
   * inputs. `replace`: it is deleted and added with that one. Absent: it exists, and its password stays.
   */
  readonly account?: 'add' | 'add-with-password' | 'password' | 'replace'
  /** The action's role for this user is created. */
  readonly addsRole?: true
  /** What that role gets, and what it loses. */
  readonly grants: readonly Grant[]
  readonly revokes: readonly Permission[]
  /** The roles that the user gets, and those that it loses. */
  readonly gains: readonly string[]
  readonly loses: readonly string[]
}

export interface AuthenticationSwitch extends Item {
  readonly isOn: boolean
}

export interface UnprovenSwitch extends Item {
  /** The switch was made in another cluster than the one that the host has now. */
  readonly isOutdated: boolean
}

declare module '../stage.js' {
  interface StageItems {
    readonly 'revert-authentication': UnprovenSwitch
    readonly users: UserChange
    readonly authentication: AuthenticationSwitch
    readonly logins: Item
  }
}

/** The work on users and authentication. plan/users/ decides it. */
export interface UsersWork {
  readonly unverified?: readonly UnprovenSwitch[]
  readonly changes?: readonly UserChange[]
  readonly authSwitches?: readonly AuthenticationSwitch[]
  readonly logins?: readonly Item[]
}

declare module './planned-work.js' {
  interface PlannedWork {
    readonly usersWork?: UsersWork
  }
}

export const rollBackAuthentication: StageDefinition<'revert-authentication'> = {
  kind: 'revert-authentication',
  description: 'Disables authentication if an earlier run enabled it without verifying the logins.',
  label: {
    mark: '~',
    action: ({ isOutdated }) => (isOutdated ? 'remove a timer of an earlier run' : 'disable authentication'),
  },
  writes: true,
  plan: ({ usersWork }) => usersWork?.unverified ?? [],
}

export const users: StageDefinition<'users'> = {
  kind: 'users',
  description: 'Adds users and sets their passwords and permissions. Never deletes a user.',
  label: {
    mark: '~',
    action: ({ user, account }) => `${account?.startsWith('add') ? 'add' : 'change'} the user ${user}`,
  },
  writes: true,
  plan: ({ usersWork }) => usersWork?.changes ?? [],
}

export const authentication: StageDefinition<'authentication'> = {
  kind: 'authentication',
  description:
    'Enables or disables authentication. After enabling, a timer on a host disables it again unless the logins are verified.',
  label: { mark: '~', action: ({ isOn }) => `${isOn ? 'enable' : 'disable'} authentication` },
  writes: true,
  plan: ({ usersWork }) => usersWork?.authSwitches ?? [],
}

export const logins: StageDefinition<'logins'> = {
  kind: 'logins',
  description: 'Logs in as each declared user on each member and tests allowed and forbidden requests.',
  label: { mark: ' ', action: 'test the logins on', noun: 'member' },
  writes: false,
  finishesEarlierWork: true,
  digestCovers: 'nothing',
  plan: ({ usersWork }) => usersWork?.logins ?? [],
}
