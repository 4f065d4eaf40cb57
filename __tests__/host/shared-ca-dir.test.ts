import { rmSync, writeFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { readFacts } from '../../src/host/facts.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

it("reports the certificates of Kubernetes in ca-dir, but not the files of etcd's CA or clients", async () => {
  const caDir = privateDirectory('ssl ')
  onTestFinished(() => rmSync(caDir, { recursive: true, force: true }))
  const ofKubernetes = [
    'apiserver.pem',
    'kube-apiserver.pem',
    'kube-proxy.pem',
    'kubelet.crt',
    'kubelet.pem',
    'kubernetes.pem',
  ]
  for (const name of [...ofKubernetes, 'ca.pem', 'ca-key.pem', 'etcd.csr', 'client.pem'])
    writeFileSync(join(caDir, name), '')
  const layout = {
    binDir: join(caDir, 'bin'),
    caDir,
    dataDir: join(caDir, 'data'),
    walDir: '',
    serviceName: 'no-such-service-here',
    serviceUser: userInfo().username,
  }
  const { host } = await readFacts(siteOf(localSession(SHELLS[0]!.argv), layout), { ports: [] })
  expect(host.kubernetesCertificates?.toSorted()).toEqual(ofKubernetes.map((name) => join(caDir, name)))
})
