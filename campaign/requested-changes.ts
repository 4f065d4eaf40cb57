/** The workflow changes that a deploy applies to a running cluster. */
import type { Random } from './random.js'
import {
  CA_DIRS,
  hasOwnLayout,
  hasTls,
  OWN_SETTINGS,
  spareHosts,
  SYSTEMD_SETTINGS,
  type DesiredState,
  withInputs,
  withMembers,
} from './desired-state.js'
import { VERSION_CHANGES } from './version-changes.js'

export interface RequestedChange {
  /** The inputs that it may change. */
  readonly inputs: readonly string[]
  /** Absent if the change applies to every cluster. `releases` are those on the mirror, oldest first. */
  readonly fits?: (desired: DesiredState, releases: readonly string[]) => boolean
  /** True if restoring the earlier inputs cannot undo the change. */
  readonly isFinal?: true
  edit(desired: DesiredState, random: Random, releases: readonly string[]): DesiredState
}

/** Returns a change that sets one of these inputs to another of its values. */
const inputChange = (
  values: Readonly<Record<string, readonly string[]>>,
  fits = hasOwnLayout,
): RequestedChange => ({
  inputs: Object.keys(values),
  fits,
  edit: (desired, random) => {
    const input = random.pick('input', Object.keys(values))
    const all = [OWN_SETTINGS[input] ?? [], values[input]!].flat()
    const others = all.filter((value) => value !== desired.inputs[input])
    return withInputs(desired, { [input]: random.pick('value', others) })
  },
})

/** Returns a change that adds and removes up to these numbers of members. */
const membershipChange = (added: number, removed: number): RequestedChange => ({
  inputs: ['hosts'],
  fits: (desired) => (added > 0 ? spareHosts(desired).length > 0 : desired.members.length > 1),
  edit: (desired, random) => {
    const some = (hosts: readonly number[], most: number) =>
      random.shuffled('hosts', hosts).slice(0, Math.ceil(most * (1 - random.fraction('number'))))
    const leaving = some(desired.members, Math.min(removed, desired.members.length + added - 1))
    const staying = desired.members.filter((host) => !leaving.includes(host))
    return withMembers(desired, [...staying, ...some(spareHosts(desired), added)])
  },
})

/** Returns a change that adds the hosts' IPv6 addresses to a host option, or sets it back to its default. */
const ipv6Change = (option: 'listen' | 'peer'): RequestedChange => ({
  inputs: [],
  fits: hasOwnLayout,
  edit: (desired) => ({ ...desired, atIpv6: { ...desired.atIpv6, [option]: !desired.atIpv6?.[option] } }),
})

export const CHANGES = {
  setting: inputChange(
    { 'etcd-args': ['--snapshot-count=20000', '--snapshot-count=500', '--max-txn-ops=256'] },
    () => true,
  ),
  renewal: inputChange(
    {
      'certificate-sans': ['one.example.com', 'two.example.com'],
      'certificate-key': ['rsa-2048', 'ecdsa-p384'],
    },
    hasTls,
  ),
  identity: inputChange({ 'certificate-mode': ['shared'], 'certificate-subject': ['O=second,CN=etcd'] }),
  'common-name': inputChange({ 'certificate-subject': ['O=first,CN=member'] }),
  unit: inputChange({
    hardening: ['false'],
    'local-http-listener': ['true'],
    'metrics-urls': ['http://{address}:2391'],
    'keep-proxy': ['true'],
  }),
  'systemd-settings': inputChange({ 'systemd-settings': Object.keys(SYSTEMD_SETTINGS) }, () => true),
  places: inputChange({
    'bin-dir': ['/opt/other/bin'],
    'ca-dir': [CA_DIRS[1]],
    'service-user': ['other'],
    'service-name': ['other'],
  }),
  ports: inputChange({ 'client-port': ['2479'], 'peer-port': ['2480'] }),
  address: {
    inputs: [],
    fits: hasOwnLayout,
    edit: (desired, random) => {
      const [host, { moved = [] }] = [random.pick('host', desired.members), desired]
      return {
        ...desired,
        moved: moved.includes(host) ? moved.filter((one) => one !== host) : [...moved, host],
      }
    },
  },
  listen: ipv6Change('listen'),
  'peer-network': ipv6Change('peer'),
  move: inputChange({ 'data-dir': ['/srv/data-a', '/srv/data-b'], 'wal-dir': ['/srv/log'] }),
  users: {
    inputs: ['users', 'user-passwords'],
    edit: (desired, random) => {
      const prefix = random.pick('prefix', ['/a/', '/b/', '/c/'])
      // The members' common name is a user here, so the action refuses a password for a less privileged user.
      const users = {
        admin: { login: 'password', root: true },
        writer: { readwrite: prefix },
        reader: { read: prefix },
      }
      return withInputs(desired, {
        users: JSON.stringify(users),
        'user-passwords': `admin=${random.pick('password', ['first-password', 'second-password'])}`,
      })
    },
  },
  authentication: {
    inputs: ['authentication'],
    // In adopted layouts each member may have its own common name, so a new member would first need a user.
    fits: ({ inputs }) => 'certificate-subject' in inputs,
    edit: (desired) =>
      withInputs(desired, { authentication: String(desired.inputs['authentication'] !== 'true') }),
  },
  grow: membershipChange(2, 0),
  shrink: membershipChange(0, 2),
  exchange: membershipChange(1, 1),
  ...VERSION_CHANGES,
  tls: {
    inputs: ['tls'],
    isFinal: true,
    fits: ({ beganPlain, inputs }) => beganPlain === true && inputs['tls'] !== 'only',
    edit: (desired, random) =>
      withInputs(desired, { tls: hasTls(desired) ? 'only' : random.pick('tls', ['both', 'both', 'only']) }),
  },
  'own-layout': {
    inputs: ['layout'],
    fits: (desired) => !hasOwnLayout(desired),
    isFinal: true,
    // The values that all layouts share. They are set explicitly, so that a later change can be undone.
    edit: (desired) =>
      withInputs(desired, {
        layout: 'own',
        ...(desired.beganPlain && { tls: 'only' }),
        'service-name': 'etcd',
        'client-port': '2379',
        'peer-port': '2380',
        'etcd-args': desired.inputs['etcd-args'] ?? 'none',
      }),
  },
} as const satisfies Readonly<Record<string, RequestedChange>>

export type ChangeName = keyof typeof CHANGES
