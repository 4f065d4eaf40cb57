/**
 * A cluster whose hosts differ in every supported way, to catch code that assumes that one member's facts
 * apply to all. They share the peer port, because the action tells clusters apart by it.
 */
import { dirname } from 'node:path'
import { stringify } from 'yaml'
import { type Pair, SERVER_AND_CLIENT } from './authority.js'
import {
  asVariables,
  type Entry,
  ETCD_USER,
  file,
  directory,
  type Form,
  type InstallContext,
  type Installation,
  memberNames,
  type MemberPathsAndPorts,
  memberSettings,
  newCluster,
  pairFiles,
  portTls,
  binaries,
  runBySystemd,
  type Settings,
  unit,
  USUAL_PORTS,
} from './form.js'

/** One way to run a member. */
interface Style {
  places(host: number): MemberPathsAndPorts
  install(context: InstallContext): Promise<Installation>
}

const nameOf = (host: number): string => `m${host}`

const commonSettings = (context: InstallContext): Settings => ({
  ...memberSettings(context, ({ number }) => nameOf(number)),
  ...newCluster('motley'),
})

const issuePair = ({ host, ca }: InstallContext, role: string): Promise<Pair> => {
  const name = `${role}-${nameOf(host.number)}`
  return ca.issue(name, `/CN=${name}`, SERVER_AND_CLIENT, memberNames(host))
}

/** Returns a folder with the CA's certificate and a pair for each stem. */
const tlsFiles = async (
  context: InstallContext,
  dir: string,
  stems: readonly string[],
  owner = 'root:root',
): Promise<Entry[]> => {
  const pairs = stems.map(async (stem) =>
    pairFiles(`${dir}/${stem}`, await issuePair(context, stem), '600', owner),
  )
  return [
    directory(dir, '755', owner),
    file(`${dir}/ca.crt`, context.ca.certificate, '644', owner),
    ...(await Promise.all(pairs)).flat(),
  ]
}

const addUser = (name: string): string => `useradd --system --user-group --shell /sbin/nologin ${name}`

const HEAD = ['Description=etcd', 'After=network.target']

/** A unit with the host's number in its name, flags, an absolute data directory, root, and port 443. */
const numbered: Style = {
  places: (host) => ({
    service: `etcd${host}`,
    dataDir: `/data/etcd${host}`,
    ports: { ...USUAL_PORTS, client: 443 },
  }),
  async install(context) {
    const { service = '', dataDir } = context
    const tls = '/etc/ssl/etcd'
    const flags = Object.entries({
      ...commonSettings(context),
      'data-dir': dataDir,
      ...portTls('', `${tls}/member`),
      ...portTls('peer-', `${tls}/member`),
    }).map(([name, value]) => `--${name}=${value}`)
    return {
      files: [
        ...binaries(context, '/usr/local/bin'),
        ...(await tlsFiles(context, tls, ['member'])),
        unit(service, HEAD, [
          'Type=notify',
          `ExecStart=/usr/local/bin/etcd ${flags.join(' \\\n  ')}`,
          'Restart=on-failure',
        ]),
      ],
      state: [directory(dataDir)],
      ...runBySystemd(service),
    }
  },
}

/** An instance of a template, an environment file, a relative data directory, and a pair for each port. */
const instance: Style = {
  places: (host) => ({
    service: `etcd@${nameOf(host)}`,
    dataDir: `/srv/etcd/${nameOf(host)}/data`,
    ports: { ...USUAL_PORTS, client: 12379 },
  }),
  async install(context) {
    const { host, service = '', dataDir } = context
    const [owner, tls] = ['keeper:keeper', '/opt/etcd/tls']
    const variables = asVariables({
      ...commonSettings(context),
      'data-dir': 'data',
      ...portTls('', `${tls}/server`),
      ...portTls('peer-', `${tls}/peer`),
    })
    return {
      prepare: addUser('keeper'),
      files: [
        ...binaries(context, '/opt/etcd/bin'),
        ...(await tlsFiles(context, tls, ['server', 'peer'], owner)),
        file(
          `/etc/etcd/${nameOf(host.number)}.env`,
          variables.filter((line) => !line.startsWith('ETCD_NAME=')),
        ),
        unit('etcd@', HEAD, [
          'Type=notify',
          'User=keeper',
          'WorkingDirectory=/srv/etcd/%i',
          'EnvironmentFile=/etc/etcd/%i.env',
          'ExecStart=/opt/etcd/bin/etcd --name %i',
          'Restart=always',
        ]),
      ],
      // force-new-cluster needs a data directory whose parents only root can write to.
      state: [directory(dirname(dataDir), '755'), directory(dataDir, '700', owner)],
      ...runBySystemd(service),
    }
  },
}

/** The action's default service, user and port, with a config file that leaves the data directory to etcd. */
const plain: Style = {
  places: (host) => ({ service: 'etcd', dataDir: `/var/lib/etcd/${nameOf(host)}.etcd`, ports: USUAL_PORTS }),
  async install(context) {
    const [owner, tls] = [ETCD_USER, '/etc/etcd/pki']
    const home = dirname(context.dataDir)
    const config = {
      ...commonSettings(context),
      'client-transport-security': portTls('', `${tls}/node`),
      'peer-transport-security': portTls('', `${tls}/node`),
    }
    return {
      prepare: addUser('etcd'),
      files: [
        ...binaries(context, '/opt/bin'),
        ...(await tlsFiles(context, tls, ['node'], owner)),
        file('/etc/etcd/etcd.yml', stringify(config, { lineWidth: 0 })),
        unit('etcd', HEAD, [
          'Type=notify',
          'User=etcd',
          `WorkingDirectory=${home}`,
          'ExecStart=/opt/bin/etcd --config-file /etc/etcd/etcd.yml',
          'Restart=on-failure',
        ]),
      ],
      state: [directory(home, '755', owner)],
      ...runBySystemd('etcd'),
    }
  },
}

const STYLES = [numbered, instance, plain]

const styleOn = (host: number): Style => STYLES[(host - 1) % STYLES.length]!

export const motley: Form = {
  summary: 'hosts that differ in service name, user, directories, client port and the source of settings',
  placesOn: (host) => styleOn(host).places(host),
  install: (context) => styleOn(context.host.number).install(context),
}
