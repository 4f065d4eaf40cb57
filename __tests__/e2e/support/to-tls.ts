/** Support for tests that move a cluster from plain HTTP to TLS. */
import type { Lab } from '../../../lab/lab.js'
import type { LaidOut } from '../../../lab/layouts/lay-out.js'

/** Returns the inputs for the lab's CA, which a plain HTTP layout lacks. */
export const caInputs = ({ ca }: LaidOut) => ({ 'ca-cert': ca.certificate, 'ca-key': ca.key })

/** Returns the cluster as a client with a certificate sees it. */
export const overTls = (cluster: LaidOut): LaidOut => {
  const { ca, client } = cluster
  const clientUrls = cluster.clientUrls.map((url) => url.replace('http:', 'https:'))
  const files = [`--cacert=${ca.certFile}`, `--cert=${client.certFile}`, `--key=${client.keyFile}`]
  const etcdctl = (...args: readonly string[]) =>
    cluster.etcdctl(`--endpoints=${clientUrls.join()}`, ...files, ...args)
  return { ...cluster, clientUrls, etcdctl }
}

/** Returns the schemes of the peer URL and the client URL of each member in the list: "https http". */
export const listedSchemes = async (cluster: LaidOut): Promise<readonly string[]> =>
  (await cluster.etcdctl('member', 'list'))
    .trim()
    .split('\n')
    .map((row) => row.match(/https?(?=:\/\/)/g)!.join(' '))
    .sort()

/** Returns the client URLs that answer without TLS. */
export const plainAnswers = async ({ clientUrls }: LaidOut): Promise<readonly string[]> => {
  const asked = clientUrls.map((url) =>
    fetch(`${url}/version`, { signal: AbortSignal.timeout(5000) }).then(
      ({ ok }) => (ok ? url : []),
      () => [],
    ),
  )
  return (await Promise.all(asked)).flat()
}

/** Does now what the timer of an unconfirmed change would do later, and waits until etcd is back. */
export const fireRollbackTimer = (lab: Lab, host: number): Promise<string> =>
  lab.on(
    host,
    `unit=etcd-deploy-revert-etcd
    ! systemctl is-active -q $unit.timer || systemctl start $unit.service
    systemctl start etcd`,
  )
