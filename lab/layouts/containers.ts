/**
 * The layouts in which etcd runs in a container. Hosts have no container runtime, so a script simulates one.
 */
import { randomBytes, randomUUID } from 'node:crypto'
import { stringify } from 'yaml'
import { SERVER_AND_CLIENT } from './authority.js'
import {
  asVariables,
  type Entry,
  file,
  directory,
  type Form,
  memberNames,
  memberSettings,
  newCluster,
  pairFiles,
  portTls,
  binaries,
  quote,
  url,
  USUAL_PORTS,
} from './form.js'

interface Container {
  readonly slice: string
  readonly scope: string
  /** The host's folder with the files of the image. */
  readonly image: string
  readonly binDir: string
  readonly user: number
  readonly mounts: readonly { readonly source: string; readonly target: string; readonly mode: 'ro' | 'rw' }[]
  readonly variables: readonly string[]
  readonly flags: readonly string[]
}

const LAUNCHER = '/var/lib/lab-container/launch'

const randomId = (): string => randomBytes(32).toString('hex')

/** Returns shell text that completes the image. Debian's build of etcd needs libc; upstream's is static. */
const completeImage = ({ image, binDir, mounts }: Container): string =>
  `mkdir -p ${['/proc', '/dev', ...mounts.map(({ target }) => target)].map((path) => image + path).join(' ')}
mkdir -m 1777 ${image}/tmp
ldd ${image}${binDir}/etcd | grep -o '/[^ ]*' | xargs -r cp -L --parents -t ${image}`

/**
 * Returns the script that becomes etcd in the new namespaces. It moves the image onto / because, after a mere
 * chroot, links in /proc would show the host's paths and `nsenter --mount` would find the host's files.
 */
const launcher = ({ image, binDir, user, mounts, variables, flags }: Container): Entry =>
  file(
    LAUNCHER,
    [
      '#!/bin/sh -e',
      `mount --bind ${image} ${image}`,
      ...mounts.map(({ source, target, mode }) => `mount --bind -o ${mode} ${source} ${image}${target}`),
      `mount -t proc proc ${image}/proc`,
      `mount --rbind /dev ${image}/dev`,
      `cd ${image}`,
      'mount --move . /',
      `exec env -i PATH=${binDir} ${variables.map(quote).join(' ')} \\`,
      `  /usr/sbin/chroot --userspec=${user}:0 . etcd ${flags.map(quote).join(' ')}`,
    ],
    '755',
  )

/** Returns shell text that starts the container and leaves etcd's process id in `$pid`. */
const startContainer = ({ slice, scope }: Container): string =>
  `systemctl -q is-active ${scope} || systemd-run -q --collect --unit=container-shim \\
  systemd-run -q --collect --scope --slice=${slice} --unit=${scope} unshare --mount --ipc --pid --fork ${LAUNCHER}
shim=$(systemctl show --value -p MainPID container-shim)
until pid=$(pgrep -x -P "$shim" etcd); do
  [ -d "/proc/$shim" ] || { journalctl -n 10 >&2; exit 1; }
  sleep 0.05
done`

const stopContainer = ({ scope }: Container): string =>
  `! systemctl -q is-active ${scope} || systemctl stop ${scope}`

export const staticPod: Form = {
  summary: "kubeadm's static pod: a manifest, host paths as volumes, programs only in the container",
  placesOn: () => ({ dataDir: '/var/lib/etcd', ports: USUAL_PORTS }),
  async install(context) {
    const { host, ca, version, dataDir } = context
    const pki = '/etc/kubernetes/pki/etcd'
    const name = `cp-${host.number}`
    const names = [...memberNames(host, name, 'localhost'), 'IP:::1']
    const server = await ca.issue(`server-${name}`, `/CN=${name}`, SERVER_AND_CLIENT, names, 365)
    const peer = await ca.issue(`peer-${name}`, `/CN=${name}`, SERVER_AND_CLIENT, names, 365)
    const probe = await ca.issue(`probe-${name}`, '/CN=kube-etcd-healthcheck-client', 'clientAuth', [], 365)
    const settings = {
      ...memberSettings(context, ({ number }) => `cp-${number}`),
      'data-dir': dataDir,
      'listen-client-urls': `https://127.0.0.1:2379,${url(host, 2379)}`,
      'listen-metrics-urls': 'http://127.0.0.1:2381',
      'snapshot-count': 10000,
      ...portTls('', `${pki}/server`),
      ...portTls('peer-', `${pki}/peer`),
    }
    const volumes = Object.entries({ 'etcd-data': dataDir, 'etcd-certs': pki })
    const container: Container = {
      slice: `kubepods-burstable-pod${randomUUID().replaceAll('-', '')}.slice`,
      scope: `cri-containerd-${randomId()}.scope`,
      image: '/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots/1/fs',
      binDir: '/usr/local/bin',
      user: 0,
      mounts: volumes.map(([, path]) => ({ source: path, target: path, mode: 'rw' })),
      variables: [],
      flags: Object.entries(settings)
        .map(([flag, value]) => `--${flag}=${value}`)
        .sort(),
    }
    const manifest = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: {
        annotations: { 'kubeadm.kubernetes.io/etcd.advertise-client-urls': url(host, 2379) },
        labels: { component: 'etcd', tier: 'control-plane' },
        name: 'etcd',
        namespace: 'kube-system',
      },
      spec: {
        containers: [
          {
            command: ['etcd', ...container.flags],
            image: `registry.k8s.io/etcd:${version}-0`,
            name: 'etcd',
            volumeMounts: volumes.map(([name, mountPath]) => ({ mountPath, name })),
          },
        ],
        hostNetwork: true,
        volumes: volumes.map(([name, path]) => ({ hostPath: { path, type: 'DirectoryOrCreate' }, name })),
      },
    }
    return {
      prepare: completeImage(container),
      files: [
        ...binaries(context, container.image + container.binDir),
        directory(pki, '755'),
        ...pairFiles(`${pki}/ca`, ca),
        ...pairFiles(`${pki}/server`, server),
        ...pairFiles(`${pki}/peer`, peer),
        ...pairFiles(`${pki}/healthcheck-client`, probe),
        file(
          '/etc/kubernetes/manifests/etcd.yaml',
          stringify(manifest, { indentSeq: false, lineWidth: 0 }),
          '600',
        ),
      ],
      alsoOwns: [container.image, '/etc/kubernetes/manifests'],
      state: [
        directory(dataDir),
        directory('/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs'),
        launcher(container),
      ],
      start: startContainer(container),
      stop: stopContainer(container),
    }
  },
}

const VOLUME = '/var/lib/docker/volumes/etcd_etcd_data/_data'

export const docker: Form = {
  summary: "Bitnami's image in Docker: variables, user 1001, a volume, other paths inside than on the host",
  placesOn: () => ({ dataDir: `${VOLUME}/data`, ports: USUAL_PORTS }),
  async install(context) {
    const { host, ca, version, dataDir } = context
    const id = randomId()
    const name = `etcd${host.number}`
    const certs = '/opt/bitnami/etcd/certs'
    const pair = await ca.issue(name, `/CN=${name}`, SERVER_AND_CLIENT, memberNames(host, name))
    const container: Container = {
      slice: 'system.slice',
      scope: `docker-${id}.scope`,
      image: `/var/lib/docker/overlay2/${randomId()}/diff`,
      binDir: '/opt/bitnami/etcd/bin',
      user: 1001,
      mounts: [
        { source: VOLUME, target: '/bitnami/etcd', mode: 'rw' },
        { source: '/srv/etcd/certs', target: certs, mode: 'ro' },
      ],
      variables: asVariables({
        ...memberSettings(context, ({ number }) => `etcd${number}`),
        'data-dir': '/bitnami/etcd/data',
        'listen-client-urls': 'https://0.0.0.0:2379',
        'listen-peer-urls': 'https://0.0.0.0:2380',
        ...newCluster('etcd-cluster'),
        ...portTls('', `${certs}/server`),
        ...portTls('peer-', `${certs}/server`),
      }),
      flags: [],
    }
    const service = {
      image: `bitnami/etcd:${version}`,
      network_mode: 'host',
      restart: 'always',
      volumes: ['etcd_data:/bitnami/etcd', `./certs:${certs}:ro`],
      environment: container.variables,
    }
    const recordFile = `/var/lib/docker/containers/${id}/config.v2.json`
    const record = {
      State: { Running: false, Pid: 0, ExitCode: 0 },
      ID: id,
      Path: '/opt/bitnami/scripts/etcd/entrypoint.sh',
      Args: ['/opt/bitnami/scripts/etcd/run.sh'],
      Config: { Hostname: host.name, User: '1001', Env: container.variables, Image: service.image },
      Name: '/etcd-etcd-1',
      MountPoints: Object.fromEntries(
        container.mounts.map(({ source, target, mode }) => [
          target,
          { Source: source, Destination: target, RW: mode === 'rw' },
        ]),
      ),
    }
    const recordState = (running: boolean, pid: string): string =>
      `sed -Ei 's/"Running":[a-z]+,"Pid":[0-9]+/"Running":${running},"Pid":'${pid}/ ${recordFile}`
    return {
      prepare: completeImage(container),
      files: [
        ...binaries(context, container.image + container.binDir),
        file('/srv/etcd/certs/ca.crt', ca.certificate),
        ...pairFiles('/srv/etcd/certs/server', pair, '644'),
        file(
          '/srv/etcd/docker-compose.yml',
          stringify({ services: { etcd: service }, volumes: { etcd_data: {} } }),
        ),
      ],
      alsoOwns: [container.image, '/srv/etcd'],
      state: [
        directory('/var/lib/docker', '710'),
        directory(VOLUME, '755', '1001:0'),
        directory(dataDir, '700', '1001:0'),
        file(recordFile, JSON.stringify(record), '600'),
        launcher(container),
      ],
      start: `${startContainer(container)}\n${recordState(true, '$pid')}`,
      stop: `${stopContainer(container)}\n${recordState(false, '0')}`,
    }
  },
}
