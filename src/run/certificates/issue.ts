import type { CertificatePair } from '../../apply/context.js'
import { Failure } from '../../failure.js'
import { generateKey, type CertificateRequest, signingRequest, issueForRequest } from '../../pki/issue.js'
import type { Issuer } from '../../pki/issuer.js'
import { readSignedCertificate } from '../../pki/review.js'
import { runSigner, signerFailure } from '../../runner/shell.js'
import type { Run } from '../run.js'

/** The time limit of `ca-sign-command`, which may have to ask a remote service. */
const SIGN_TIMEOUT_MS = 60_000

export interface PairRequest {
  readonly holder: { readonly member: string } | { readonly client: string }
  readonly request: CertificateRequest
}

/**
 * Generates a key and has `ca-sign-command` sign its certificate. The command never sees the key. Throws
 * Failure if the certificate does not match the request.
 */
export const signWithCommand = async (
  run: Run,
  issuer: Issuer,
  { holder, request }: PairRequest,
): Promise<CertificatePair> => {
  const { desired } = run
  const { commands } = run.inputs
  const { certificates } = desired
  const key = await generateKey(request.key)
  run.maskSecret(key.privateKeyPem())
  const printed = await runSigner(commands.caSign, {
    request: signingRequest(request, key),
    holder,
    days: certificates.days,
    timeoutMs: SIGN_TIMEOUT_MS,
    signal: run.signal,
  })
  const { publicKey, privateKeyPem } = key
  const { renewBeforeMs } = certificates
  const expected = { issuer, request, publicKey, renewBeforeMs, now: new Date() }
  const signed = readSignedCertificate(printed, expected)
  if ('certificatePem' in signed) return { certificatePem: signed.certificatePem, privateKeyPem }
  const next =
    'make it sign the request unchanged, or adjust certificate-subject, certificate-sans and renew-before; ' +
    'the CA that signs must be first in ca-cert'
  throw signerFailure('member' in holder ? holder.member : holder.client, signed.wrong.join('; '), next)
}

/** Generates a key and a certificate, signed with `ca-key` or by `ca-sign-command`. Throws Failure. */
export const issuePair = async (run: Run, { holder, request }: PairRequest): Promise<CertificatePair> => {
  const { desired } = run
  const { authority, issuer } = run.inputs
  if (issuer) return signWithCommand(run, issuer, { holder, request })
  if (!authority) {
    throw new Failure({
      what: 'cannot sign a certificate without the key of the CA',
      where: 'member' in holder ? holder.member : holder.client,
      next: 'set ca-key or ca-sign-command',
    })
  }
  const pair = await issueForRequest(authority, request, {
    days: desired.certificates.days,
    now: run.startedAt,
  })
  run.maskSecret(pair.privateKeyPem())
  return pair
}
