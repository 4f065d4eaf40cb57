/** The workflow changes that a deploy applies to a running cluster. */
import type { Random } from './random.js'
import {
  hasOwnLayout,
  hasTls,
  OWN_SETTINGS,
  spareHosts,
  type Wanted,
  withInputs,
  withMembers,
} from './desired-state.js'

export interface Wish {
  /** The inputs that it may change. */
  readonly inputs: readonly string[]
  /** Absent if the change applies to every cluster. `releases` are those on the mirror, oldest first. */
  readonly fits?: (wanted: Wanted, releases: readonly string[]) => boolean
  /** True if restoring the earlier inputs cannot undo the change. */
  readonly isFinal?: true
  edit(wanted: Wanted, random: Random, releases: readonly string[]): Wanted
}

/** Returns a change that sets one of these inputs to another of its values. */
const oneOf = (values: Readonly<Record<string, readonly string[]>>, fits = hasOwnLayout): Wish => ({
  inputs: Object.keys(values),
  fits,
  edit: (wanted, random) => {
    const input = random.pick('input', Object.keys(values))
    const all = [OWN_SETTINGS[input] ?? [], values[input]!].flat()
    const others = all.filter((value) => value !== wanted.inputs[input])
    return withInputs(wanted, { [input]: random.pick('value', others) })
  },
})

/** Returns a change that adds and removes up to these numbers of members. */
const members = (added: number, removed: number): Wish => ({
  inputs: ['hosts'],
  fits: (wanted) => (added > 0 ? spareHosts(wanted).length > 0 : wanted.members.length > 1),
  edit: (wanted, random) => {
    const some = (hosts: readonly number[], most: number) =>
      random.shuffled('hosts', hosts).slice(0, Math.ceil(most * (1 - random.share('number'))))
    const leaving = some(wanted.members, Math.min(removed, wanted.members.length + added - 1))
    const staying = wanted.members.filter((host) => !leaving.includes(host))
    return withMembers(wanted, [...staying, ...some(spareHosts(wanted), added)])
  },
})

/** Returns a change that adds the hosts' IPv6 addresses to a host option, or sets it back to its default. */
const atIpv6 = (word: 'listen' | 'peer'): Wish => ({
  inputs: [],
  fits: hasOwnLayout,
  edit: (wanted) => ({ ...wanted, atIpv6: { ...wanted.atIpv6, [word]: !wanted.atIpv6?.[word] } }),
})

const minorOf = (version = ''): string => version.slice(0, version.lastIndexOf('.'))
const nextMinor = ({ inputs }: Wanted, releases: readonly string[]): string | undefined =>
  releases.find((release) => minorOf(release) > minorOf(inputs['version']))
/** The latest patch release of the previous minor version, for clusters on 3.6 or later. */
const minorBefore = ({ inputs }: Wanted, releases: readonly string[]): string | undefined =>
  releases.findLast((release) => minorOf(release) >= '3.5' && minorOf(release) < minorOf(inputs['version']))
const PATCHES = ['3.5.16', '3.5.30']

export const WISHES = {
  setting: oneOf(
    { 'etcd-args': ['--snapshot-count=20000', '--snapshot-count=500', '--max-txn-ops=256'] },
    () => true,
  ),
  renewal: oneOf(
    {
      'certificate-sans': ['one.example.com', 'two.example.com'],
      'certificate-key': ['rsa-2048', 'ecdsa-p384'],
    },
    hasTls,
  ),
  identity: oneOf({ 'certificate-mode': ['shared'], 'certificate-subject': ['O=second,CN=etcd'] }),
  'common-name': oneOf({ 'certificate-subject': ['O=first,CN=member'] }),
  unit: oneOf({
    hardening: ['false'],
    'local-http-listener': ['true'],
    'metrics-urls': ['http://{address}:2391'],
    'keep-proxy': ['true'],
  }),
  places: oneOf({
    'bin-dir': ['/opt/other/bin'],
    'ca-dir': ['/etc/other/pki'],
    'service-user': ['other'],
    'service-name': ['other'],
  }),
  ports: oneOf({ 'client-port': ['2479'], 'peer-port': ['2480'] }),
  address: {
    inputs: [],
    fits: hasOwnLayout,
    edit: (wanted, random) => {
      const [host, { moved = [] }] = [random.pick('host', wanted.members), wanted]
      return {
        ...wanted,
        moved: moved.includes(host) ? moved.filter((one) => one !== host) : [...moved, host],
      }
    },
  },
  listen: atIpv6('listen'),
  'peer-network': atIpv6('peer'),
  move: oneOf({ 'data-dir': ['/srv/data-a', '/srv/data-b'], 'wal-dir': ['/srv/log'] }),
  users: {
    inputs: ['users', 'user-passwords'],
    edit: (wanted, random) => {
      const prefix = random.pick('prefix', ['/a/', '/b/', '/c/'])
      // The members' common name is a user here, so the action refuses a password for a less privileged user.
      const users = {
        admin: { login: 'password', root: true },
        writer: { readwrite: prefix },
        reader: { read: prefix },
      }
      return withInputs(wanted, {
        users: JSON.stringify(users),
        'user-passwords': `admin=${random.pick('password', ['first-password', 'second-password'])}`,
      })
    },
  },
  authentication: {
    inputs: ['authentication'],
    // In adopted layouts each member may have its own common name, so a new member would first need a user.
    fits: ({ inputs }) => 'certificate-subject' in inputs,
    edit: (wanted) =>
      withInputs(wanted, { authentication: String(wanted.inputs['authentication'] !== 'true') }),
  },
  grow: members(2, 0),
  shrink: members(0, 2),
  exchange: members(1, 1),
  patch: {
    inputs: ['version'],
    fits: ({ inputs }) => PATCHES.includes(inputs['version']!),
    edit: (wanted) =>
      withInputs(wanted, { version: PATCHES.find((one) => one !== wanted.inputs['version'])! }),
  },
  upgrade: {
    inputs: ['version'],
    isFinal: true,
    fits: (wanted, releases) => nextMinor(wanted, releases) !== undefined,
    edit: (wanted, _, releases) => withInputs(wanted, { version: nextMinor(wanted, releases)! }),
  },
  // The confirmation is valid for one run, so each job takes it from the advice of its refusal.
  downgrade: {
    inputs: ['version'],
    fits: (wanted, releases) => minorBefore(wanted, releases) !== undefined,
    edit: (wanted, _, releases) => withInputs(wanted, { version: minorBefore(wanted, releases)! }),
  },
  tls: {
    inputs: ['tls'],
    isFinal: true,
    fits: ({ beganPlain, inputs }) => beganPlain === true && inputs['tls'] !== 'only',
    edit: (wanted, random) =>
      withInputs(wanted, { tls: hasTls(wanted) ? 'only' : random.pick('tls', ['both', 'both', 'only']) }),
  },
  'own-layout': {
    inputs: ['layout'],
    fits: (wanted) => !hasOwnLayout(wanted),
    isFinal: true,
    // The values that all layouts share. They are set explicitly, so that a later change can be undone.
    edit: (wanted) =>
      withInputs(wanted, {
        layout: 'own',
        ...(wanted.beganPlain && { tls: 'only' }),
        'service-name': 'etcd',
        'client-port': '2379',
        'peer-port': '2380',
      }),
  },
} as const satisfies Readonly<Record<string, Wish>>

export type WishName = keyof typeof WISHES
