import type { DormantEtcdFact, ForeignEtcdFact, UnexplainedData } from '../../../src/cluster/facts/etcds.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'

type Found = Partial<Pick<HostObserved, 'otherRunningEtcds' | 'otherStoppedEtcds' | 'foundData'>>

const process = (argv: readonly string[], more: Partial<ForeignEtcdFact> = {}): Found => ({
  otherRunningEtcds: [
    { pid: 99, unit: 'etcd-main.service', argv: ['/usr/local/bin/etcd', ...argv], ...more },
  ],
})
const unit = (exec: string, more: Partial<DormantEtcdFact> = {}): Found => ({
  otherStoppedEtcds: [
    {
      kind: 'unit',
      name: 'etcd-main.service',
      state: 'inactive',
      enabled: true,
      dataIn: [],
      argv: [],
      unitText: `[Service]\nExecStart=${exec}\n`,
      ...more,
    },
  ],
})
const data = (dir: string, holder?: UnexplainedData['holder']): Found => ({
  foundData: [{ dir, ...(holder === undefined ? {} : { holder }) }],
})
/** The flags of the events cluster that kubespray sets up on the same hosts. */
export const EVENTS = [
  '--data-dir=/var/lib/etcd-events',
  '--initial-advertise-peer-urls=https://10.0.0.1:2382',
  '--listen-peer-urls=https://10.0.0.1:2382',
  '--listen-client-urls=https://10.0.0.1:2383,https://127.0.0.1:2383',
]
const AT_OURS = ['--data-dir=/srv/etcd', '--initial-advertise-peer-urls=https://10.0.0.1:2380']
const config = {
  path: '/etc/etcd/etcd.yml',
  lines: 'data-dir: /srv/etcd\ninitial-advertise-peer-urls: https://10.0.0.1:2380\n',
}
const STATIC_POD: DormantEtcdFact = {
  kind: 'manifest',
  name: '/etc/kubernetes/manifests/etcd.yaml',
  state: '',
  enabled: true,
  dataIn: ['/var/lib/etcd-k8s'],
  argv: ['etcd', '--data-dir=/var/lib/etcd-k8s', AT_OURS[1]!],
}

export interface FoundCase {
  readonly name: string
  readonly found: Found
  /** Facts that the finding reports on the bare host 10.0.0.1; undefined if it does not conflict. */
  readonly facts: readonly string[] | undefined
  /** Whether one of its processes runs or has its data open. */
  readonly lives: boolean
}

const running = (name: string, found: Found, facts: FoundCase['facts']): FoundCase => ({
  name,
  found,
  facts,
  lives: true,
})
const atRest = (name: string, found: Found, facts: FoundCase['facts']): FoundCase => ({
  name,
  found,
  facts,
  lives: false,
})

/** What other tools leave on hosts, as observed or documented. */
export const FOUND: readonly FoundCase[] = [
  running('our member in another unit', process(AT_OURS), ['pid 99', 'etcd-main.service', '/srv/etcd']),
  running(
    'our member, configured by a config file',
    process(['--config-file=/etc/etcd/etcd.yml'], { config }),
    ['/srv/etcd', '/etc/etcd/etcd.yml'],
  ),
  running(
    'our member with an IPv4 address and plain http',
    process(['--data-dir=/srv/etcd', '--listen-peer-urls=http://10.0.0.1:2380']),
    ["member's address"],
  ),
  running(
    "kubeadm's static pod",
    {
      ...process(AT_OURS, { unit: '', container: 'kubepods/cri-containerd-abc.scope' }),
      otherStoppedEtcds: [{ ...STATIC_POD, argv: ['etcd', ...AT_OURS] }],
    },
    ['pid 99', 'kubepods/cri-containerd-abc.scope'],
  ),
  running('an etcd that was started by hand', process(AT_OURS, { unit: 'cron.service', byHand: true }), [
    'pid 99',
    'cron.service',
  ]),
  running(
    "Debian's package, with no address configured",
    process([], { unit: 'etcd2.service', variables: { ETCD_DATA_DIR: '/var/lib/etcd/default' } }),
    ['etcd2.service', '/var/lib/etcd/default'],
  ),
  running(
    'an etcd that uses one of our ports',
    process([
      '--data-dir=/x',
      '--listen-client-urls=http://127.0.0.1:2379',
      '--listen-peer-urls=http://127.0.0.1:1',
    ]),
    ['another etcd', '/x'],
  ),
  running(
    'an etcd at our address with other ports',
    process([
      '--data-dir=/srv/etcd',
      '--initial-advertise-peer-urls=https://10.0.0.1:12380',
      '--advertise-client-urls=https://10.0.0.1:12379',
    ]),
    ["member's address", '/srv/etcd'],
  ),
  atRest(
    'a stopped container',
    {
      otherStoppedEtcds: [
        {
          kind: 'container',
          name: 'etcd1',
          state: '',
          enabled: false,
          dataIn: ['/srv/kv'],
          argv: ['etcd', '--data-dir=/srv/kv'],
        },
      ],
    },
    ['etcd1', '/srv/kv'],
  ),
  running('the cluster for events', process(EVENTS, { unit: 'etcd-events.service' }), undefined),
  running(
    'an etcd in a container with other ports',
    process(EVENTS, { unit: '', container: 'docker-abc.scope' }),
    undefined,
  ),
  atRest(
    'a stopped cluster by a file',
    unit('/usr/local/bin/etcd --config-file=/etc/etcd/etcd.yml', { config, dataIn: ['/srv/etcd'] }),
    ['etcd-main.service', 'inactive', '/srv/etcd'],
  ),
  atRest(
    'a failed cluster from another tool',
    unit(`/usr/bin/etcd ${AT_OURS.join(' ')}`, { state: 'failed', enabled: false, dataIn: ['/srv/etcd'] }),
    ['etcd-main.service', 'failed'],
  ),
  atRest(
    'a stopped distribution package that starts etcd through a shell',
    unit('/bin/bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd"', {
      variables: { ETCD_DATA_DIR: '/var/lib/etcd/default.etcd' },
      dataIn: ['/var/lib/etcd/default.etcd'],
    }),
    ['another etcd', '/var/lib/etcd/default.etcd'],
  ),
  atRest('a unit whose disk is missing', unit(`/usr/bin/etcd ${AT_OURS.join(' ')}`), ['/srv/etcd']),
  atRest('a static pod while the kubelet is stopped', { otherStoppedEtcds: [STATIC_POD] }, [
    '/etc/kubernetes/manifests/etcd.yaml',
  ]),
  atRest('data without a unit or process', data('/srv/etcd'), ['/srv/etcd']),
  {
    ...running(
      'data that k3s has open',
      data('/var/lib/rancher/k3s/server/db/etcd', { pid: 7, command: 'k3s-server' }),
      ['RKE2', 'k3s-server', 'pid 7'],
    ),
  },
  atRest('a package that was never started', unit('/usr/bin/etcd', { enabled: false }), undefined),
  atRest(
    'a stopped cluster for events',
    unit(`/usr/bin/etcd ${EVENTS.join(' ')}`, { dataIn: ['/var/lib/etcd-events'] }),
    undefined,
  ),
  atRest('a unit that only backs up', unit('/usr/bin/tar -cf /x.tar /var/lib/etcd'), undefined),
]
