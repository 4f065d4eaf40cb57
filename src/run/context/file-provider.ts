/** Provides the certificates and release archives that the stages of a plan install on the hosts. */
import { stat } from 'node:fs/promises'
import { installerFor, type IssuingContext } from '../../apply/installer.js'
import type { ApplyContext, CertificatePair, FileProvider, ReleaseArchive } from '../../apply/context.js'
import { issuePairFiles } from '../../apply/member-setup.js'
import { issueFirstPair } from '../../apply/stages/tls-files.js'
import type { Member } from '../../cluster/member.js'
import { archOfMachine } from '../../etcd/releases/release.js'
import { Failure, NOTHING_CHANGED } from '../../failure.js'
import { type CertificateRequest, memberCertificateRequest } from '../../pki/issue.js'
import { createCa } from '../../pki/new-ca.js'
import { membersIn, type Stage } from '../../plan/stage.js'
import { membersWithNewCertificate } from '../../plan/stages/planners.js'
import { count } from '../../text.js'
import { issuePair } from '../certificates/issue.js'
import { obtainRelease } from '../release-archive.js'
import type { Run } from '../run.js'

/**
 * Has `ca-sign-command` sign all certificates for these stages before they run, because the command can fail
 * unpredictably. Does nothing with `ca-key`, which signs each certificate when it is needed. Throws Failure.
 */
export const signCertificatesInAdvance = async (
  run: Run,
  stages: readonly Stage[],
  context: IssuingContext & Pick<ApplyContext, 'hosts'>,
): Promise<void> => {
  const members = membersWithNewCertificate(stages)
  if (!run.inputs.issuer || members.length === 0) return
  await run.group(`Have the certificates of ${count(members.length, 'member')} signed`, async () => {
    const waiting = context.hosts.filter(({ member }) => members.includes(member.name))
    const outcomes = await Promise.allSettled(
      waiting.map((host) => {
        if (membersIn(stages, 'tls-files').includes(host.member.name)) return issueFirstPair(context, host)
        const installation =
          membersIn(stages, 'join').includes(host.member.name) && host.unit().adoptedSetup?.installation
        return installation
          ? issuePairFiles(context, host, installation)
          : installerFor(host.site).issueNewPairs(context, host.member)
      }),
    )
    const failed = outcomes.find((outcome) => outcome.status === 'rejected')
    if (!failed) return run.ci.info(`signed for ${members.join(', ')}`)
    const reason: unknown = failed.reason
    const state = run.progress.changed ? 'no certificate was sent' : NOTHING_CHANGED
    throw reason instanceof Failure ? reason.withState(state) : reason
  })
}

/** Makes each certificate and archive once, on first use. Only a temporary etcd's key pair is always new. */
export const createFileProvider = (run: Run): FileProvider => {
  const { desired } = run
  return {
    // In shared mode every member asks for the same certificate.
    certificateFor: memoize(
      (member: Member) => (desired.certificates.mode === 'shared' ? '' : member.name),
      (member) => certificateFor(run, member),
    ),
    issue: memoize(
      (member: Member, request: CertificateRequest) => JSON.stringify([member.name, request]),
      (member, request) => issuePair(run, { holder: { member: member.name }, request }),
    ),
    archiveFor: memoize(
      (machine: string, version: string) => `${machine} ${version}`,
      (machine, version) => archiveFor(run, machine, version),
    ),
    createScratchKeyPair: async () => {
      // etcd takes the user from a client's certificate. If authentication is on, the user root exists and
      // may read everything (server/auth/store.go, AuthEnable). Only the temporary etcd trusts this one.
      const { certificatePem, privateKeyPem } = await createCa(new Date(), 'root', 'ecdsa-p256')
      return () => certificatePem + privateKeyPem()
    },
  }
}

const memoize = <K extends readonly unknown[], T>(
  nameOf: (...key: K) => string,
  make: (...key: K) => Promise<T>,
): ((...key: K) => Promise<T>) => {
  const made = new Map<string, Promise<T>>()
  return (...key) => {
    const name = nameOf(...key)
    const value = made.get(name) ?? make(...key)
    made.set(name, value)
    return value
  }
}

const certificateFor = (run: Run, member: Member): Promise<CertificatePair> => {
  const { members, certificates } = run.desired
  const request = memberCertificateRequest({ member, members, certificates })
  return issuePair(run, { holder: { member: member.name }, request })
}

/** Returns the verified release archive for a `uname -m` architecture, fetching it if needed. */
const archiveFor = async (run: Run, machine: string, version: string): Promise<ReleaseArchive> => {
  const arch = archOfMachine(machine)
  const { path, sha256 } = await obtainRelease(run, { version, arch })
  return { path, sha256, arch, size: (await stat(path)).size }
}
