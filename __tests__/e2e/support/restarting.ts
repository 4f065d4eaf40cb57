/** Support for tests of `restart` and `reboot`. */
import { X509Certificate } from 'node:crypto'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { underWrites } from './adopted.js'
import { runningCluster } from './running-cluster.js'
import { VERSION } from './lab.js'
import { expectReadableLog } from './readable-log.js'
import { etcdctl } from './roll-faults.js'
import { shownLog } from './shape.js'

type Texts = Readonly<Record<string, string>>

export const BOOT_ID = 'cat /proc/sys/kernel/random/boot_id'

/** Lists the marker files that a finished run must not leave. */
export const NOTES = 'cd /var/lib/etcd-deploy && ls -d */reboot* */restart* */dependents* 2>/dev/null; true'

/** Adds a service that only sleeps, and starts it. `more` are further lines of its unit. */
export const startService = (lab: Lab, host: number, name: string, ...more: readonly string[]) =>
  lab.on(
    host,
    `printf '%s\\n' '[Service]' 'ExecStart=/bin/sleep infinity' ${more.map((line) => `'${line}'`).join(' ')} >/etc/systemd/system/${name}.service
systemctl daemon-reload && systemctl start ${name} && { ! grep -q WantedBy /etc/systemd/system/${name}.service || systemctl enable -q ${name}; }`,
  )

export const AT_BOOT = ['[Install]', 'WantedBy=multi-user.target']

export type Restarting = Awaited<ReturnType<typeof clusterWithAuthentication>>

/** Deploys a cluster and enables its authentication. Its runs have only hosts and a login. */
export const clusterWithAuthentication = async (size: number) => {
  const cluster = await runningCluster(size, VERSION)
  const { lab, client, addresses } = cluster
  const ask = (...words: readonly string[]) => lab.on(1, `${etcdctl(lab, 1)} ${words.join(' ')}`)
  const certificates = [client.cert, await lab.on(1, 'cat /etc/kubernetes/ssl/etcd.pem')]
  const names = certificates.map((pem) => /CN=(.*)/.exec(new X509Certificate(pem).subject)![1]!)
  for (const name of new Set(['root', ...names])) {
    await ask('user add --no-password', name)
    await ask('user grant-role', name, 'root')
  }
  await ask('auth enable')
  const all = Object.entries(await cluster.inputs(VERSION))
  const login = Object.fromEntries(all.filter(([name]) => /^(?:hosts|ssh-|soak)/.test(name)))
  const written = {
    clientUrls: addresses.map((address) => `https://${address}:2379`),
    ca: { certificate: client.ca },
    client: { certificate: client.cert, key: client.key },
    form: {},
    etcdctl: ask,
  }
  return {
    ...cluster,
    login,
    operate: async (operation: string, more: Texts = {}): Promise<RunResult> => {
      const result = await run({ ...login, operation, ...more })
      if (process.env['E2E_SAY']) console.log(shownLog(result))
      expectReadableLog(result)
      return result
    },
    /** Does `work` while a client writes. No write may fail, and none may be lost. */
    underWrites: <T>(work: () => Promise<T>): Promise<T> => underWrites(written, work),
    /** Returns the leader's host. The gateway accepts no certificate while authentication is on. */
    leaderNow: async (): Promise<number> => {
      const rows = (await ask('endpoint status --cluster')).split('\n').map((row) => row.split(', '))
      const [url = ''] = rows.find((row) => row[4] === 'true') ?? []
      return addresses.indexOf(new URL(url).hostname) + 1
    },
  }
}
