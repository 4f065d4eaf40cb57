import type { Lab } from '../../../lab/lab.js'
import { VERSION } from '../support/lab.js'
import { foreignCertificate } from '../support/openssl.js'
import { HOSTS } from '../support/roll-faults.js'

/** The position of the failing member in a rolling change. */
export type Position = 'first' | 'middle' | 'last'

/** A reason for a member to fail at its start, although the preflight checks passed. */
export interface Cause {
  readonly name: string
  /** The inputs to change, starting from the cluster that the previous cause left. */
  readonly change: Readonly<Record<string, string>>
  /** What the failure message must match. */
  readonly says: Readonly<Record<Position, RegExp>>
  /** The problem persists after the rollback. */
  readonly stays?: true
  /** Runs on each host before the problem is introduced. */
  readonly prepare?: (lab: Lab, host: number) => Promise<unknown>
  /** Shell command that introduces the problem just before the member's turn. */
  readonly breaks: (place: Position) => string
  /** Shell command that removes the problem. */
  readonly cure: string
}

/**
 * Runs `line` once as root at etcd's next start. That is after all checks, so none of them can detect the
 * problem.
 */
const atNextStart = (line: string): string => {
  const dir = '/run/systemd/system/etcd.service.d'
  const script = Buffer.from(`rm ${dir}/lab.conf\n${line}\n`).toString('base64')
  return (
    `echo ${script} | base64 -d >/run/at-start; mkdir -p ${dir}; ` +
    `printf "[Service]\\nExecStartPre=+/bin/sh -e /run/at-start\\n" >${dir}/lab.conf`
  )
}

const replaceBinary = (script: string): string =>
  atNextStart(
    `cd /opt/kube/bin/.etcd/v${VERSION}-*\nprintf '%s\\n' '#!/bin/sh' '${script}' >etcd.new\nchmod 755 etcd.new\nmv etcd.new etcd`,
  )

const putForeign = async (lab: Lab, host: number): Promise<void> => {
  const { certificate, key } = await foreignCertificate(lab.hosts[host - 1]!.address)
  await lab.on(
    host,
    `cat >/run/foreign.pem <<PEM\n${certificate}PEM\ncat >/run/foreign-key.pem <<PEM\n${key}PEM\n`,
  )
}
const PKI = '/etc/kubernetes/ssl'
const FOREIGN_KEY = `install -m 600 -o etcd /run/foreign-key.pem ${PKI}/etcd-key.pem`

const everywhere = (says: RegExp): Cause['says'] => ({ first: says, middle: says, last: says })

/** The order matters: each cause starts from the state that the previous one left. */
export const CAUSES: readonly Cause[] = [
  {
    name: 'its binary is broken',
    change: { version: VERSION },
    says: {
      first: /^etcd exited with status 3 \(no such instruction\)$/,
      middle: /^etcd was killed by SIGSEGV$/,
      last: /^etcd exited with status 0 before it was ready$/,
    },
    breaks: (place) =>
      replaceBinary(
        { first: 'echo no such instruction >&2; exit 3', middle: 'kill -SEGV $$', last: 'exit 0' }[place],
      ),
    cure: 'true',
  },
  {
    name: 'a flag refers to a missing file',
    change: {
      'etcd-args':
        '--auth-token=jwt,pub-key=/etc/jwt/public.pem,priv-key=/etc/jwt/private.pem,sign-method=RS256',
    },
    says: everywhere(
      /^etcd exited with status 1 \(problem loading JWT options: open \/etc\/jwt\/public\.pem: no such file or directory \/ auth: invalid auth options\)$/,
    ),
    prepare: async (lab, host) => {
      const { publicKey, key } = await foreignCertificate(lab.hosts[host - 1]!.address)
      await lab.on(
        host,
        `mkdir -p /etc/jwt; cat >/etc/jwt/public.pem <<PEM\n${publicKey}PEM\ncat >/etc/jwt/private.pem <<PEM\n${key}PEM\n`,
      )
    },
    breaks: () => 'mv /etc/jwt /etc/jwt.away',
    cure: '[ ! -d /etc/jwt.away ] || mv /etc/jwt.away /etc/jwt',
  },
  {
    name: 'its port is taken',
    change: { 'local-http-listener': 'true' },
    says: everywhere(
      /^etcd exited with status 1 \(listen tcp 127\.0\.0\.1:2379: bind: address already in use\)$/,
    ),
    breaks: () =>
      'systemd-run --quiet --unit=lab-occupy-2379 systemd-socket-activate --accept --listen=127.0.0.1:2379 cat',
    cure: 'systemctl stop lab-occupy-2379 2>/dev/null || true',
  },
  {
    name: 'its certificate is wrong',
    change: { 'local-http-listener': 'false' },
    says: {
      first: /^etcd exited with status 1 \(tls: private key type does not match public key type\)$/,
      middle: /activating\/start.*remote error: tls: bad certificate$/,
      last: /^etcd exited with status 1 \(tls: private key type does not match public key type\)$/,
    },
    prepare: putForeign,
    breaks: (place) =>
      atNextStart(place === 'middle' ? `${FOREIGN_KEY}\ncp /run/foreign.pem ${PKI}/etcd.pem` : FOREIGN_KEY),
    cure: 'true',
  },
  {
    name: 'its disk is full',
    change: { 'etcd-args': '--heartbeat-interval=120', soak: '5s' },
    says: everywhere(/no space left on device/),
    stays: true,
    breaks: () => atNextStart('dd if=/dev/zero of=/var/lib/etcd/ballast bs=64k 2>/dev/null || true'),
    cure: 'rm -f /var/lib/etcd/ballast',
  },
]

/** Gives each member a small data disk that fills quickly, but has enough space for a restart. */
export const giveSmallDisks = async (lab: Lab): Promise<void> => {
  await Promise.all(HOSTS.map((host) => lab.command('tmpfs', String(host), '/var/lib/etcd', '1200M')))
}

/**
 * Kills the host's member some seconds after it is ready, so that even on a busy machine it was seen healthy.
 */
export const DIES_ONCE_READY = atNextStart(
  'systemd-run --quiet sh -c "until systemctl is-active -q etcd; do sleep 0.1; done; sleep 6; systemctl kill -s KILL etcd; systemctl daemon-reload"',
)
