import { fetchBinaries, type Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { resetHosts } from '../support/lab.js'
import { clientCertificate } from '../support/openssl.js'
import { makeToolCache, passed } from '../support/shape.js'
import { newPassword } from '../support/users.js'

export const MEMBER_HOSTS = [1, 2, 3]
export const CHECK_MODES = ['hosts', 'endpoints'] as const

type Texts = Readonly<Record<string, string>>

export interface LoginCluster {
  readonly check: (mode: (typeof CHECK_MODES)[number], more?: Texts) => Promise<RunResult>
  readonly cleanUp: () => Promise<void>
}

/** Deploys three members, with or without authentication by password. */
export const deployForChecks = async (
  lab: Lab,
  version: string,
  hasPassword: boolean,
): Promise<LoginCluster> => {
  const cache = await makeToolCache()
  await resetHosts(lab, MEMBER_HOSTS)
  const password = newPassword()
  const hosts: Texts = {
    ...(await lab.inputs(MEMBER_HOSTS, version)),
    ...(hasPassword && { 'etcd-user': 'root', 'etcd-password': password }),
  }
  passed(await run({ ...hosts, ...(hasPassword && { authentication: 'true' }) }, cache.options))
  const endpoints = {
    ...Object.fromEntries(Object.entries(hosts).filter(([name]) => !/^(hosts|ssh-)/.test(name))),
    ...(await clientCertificate(lab)),
    endpoints: MEMBER_HOSTS.map((host) => `https://${lab.hosts[host - 1]!.address}:2379`).join('\n'),
  }
  const env = { ...cache.options.env, PATH: `${fetchBinaries(version)}:${process.env['PATH']}` }
  return {
    check: (mode, more) =>
      run({ ...{ hosts, endpoints }[mode], 'ca-key': '', operation: 'health', ...more }, { env }),
    cleanUp: () => cache.remove(),
  }
}
