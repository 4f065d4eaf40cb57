import { spawn } from 'node:child_process'
import { createReadStream } from 'node:fs'
import type { Lab } from '../lab/lab.js'

/**
 * The lower bound for our timings: the same uploads and service starts with bare tools (OpenSSH, tar,
 * systemctl, etcdctl) and no checks. The ratio to it is the cost of our checks.
 */
export interface Floor {
  /**
   * Uploads and unpacks the archive on all hosts in parallel, by default into the service's binary directory.
   */
  upload(archive: string, to?: string): Promise<void>
  /** Runs a shell line on all hosts at once, with a file as its stdin. */
  send(file: string, line: string): Promise<void>
  /** Restores the files that `keep` saved, and starts all members at once. */
  start(): Promise<void>
  /** Saves the files that a deploy wrote. */
  keep(): Promise<void>
  /** Logs in to all hosts in parallel, which is the minimum for any tool. */
  login(): Promise<void>
  /** Restarts one member at a time and waits until it is ready, without checking the others. */
  restartInTurn(): Promise<void>
  /** Plain `etcdctl endpoint health` from host 1 to all endpoints, until it succeeds. */
  health(): Promise<void>
  /** Runs a shell command on a host (numbered from 1), and returns its output. */
  on(host: number, line: string): Promise<string>
}

const TLS = ['cacert=ca', 'cert=etcd', 'key=etcd-key'].map((pair) => {
  const [flag, file] = pair.split('=')
  return `--${flag}=/etc/kubernetes/ssl/${file}.pem`
})

/** etcdctl on a host, for the members at these addresses. */
export const etcdctlFor = (addresses: readonly string[]): string =>
  `/opt/kube/bin/etcdctl --endpoints=${addresses.map((address) => `https://${address}:2379`).join(',')} ${TLS.join(' ')}`

/** Returns the bare tools for the first `members` hosts. */
export const floorOf = (lab: Lab, members: number): Floor => {
  const ssh = (address: string, line: string, stdin: Stdin = { text: '' }): Promise<Buffer> =>
    command(
      'ssh',
      [
        '-i',
        lab.ssh.keyFile,
        '-o',
        `UserKnownHostsFile=${lab.ssh.knownHostsFile}`,
        '-o',
        'BatchMode=yes',
        '-o',
        'ControlPath=none',
        `root@${address}`,
        line,
      ],
      stdin,
    )
  const addresses = lab.hosts.slice(0, members).map(({ address }) => address)
  const everywhere = async (line: string, stdin?: Stdin): Promise<void> => {
    await Promise.all(addresses.map((address) => ssh(address, line, stdin)))
  }
  const kept = new Map<string, string>()

  return {
    on: async (host, line) => (await ssh(addresses[host - 1] ?? '', line)).toString(),
    upload: (archive, to = '/opt/kube/bin') =>
      everywhere(`mkdir -p ${to} && tar -xzf - -C ${to} --strip-components=1`, { file: archive }),
    send: (file, line) => everywhere(line, { file }),
    keep: async () => {
      for (const address of addresses) {
        // The unit of a bootstrapped member refuses to start without its WAL. Remove that guard in a copy,
        // because the action would see an edit of the host's own unit as drift.
        const copy = '/tmp/floor-kept'
        const tar = await ssh(
          address,
          `mkdir -p ${copy}/etc/systemd/system && cd / && cp -a --parents etc/kubernetes/ssl ${copy} && ` +
            `sed /^AssertPathExists=/d /etc/systemd/system/etcd.service >${copy}/etc/systemd/system/etcd.service && ` +
            `tar -cf - -C ${copy} etc | base64 -w0 && rm -r ${copy}`,
        )
        kept.set(address, tar.toString('ascii'))
      }
    },
    start: async () => {
      await Promise.all(
        addresses.map((address) =>
          ssh(
            address,
            'base64 -d | tar -xpf - -C / && { id -u etcd >/dev/null 2>&1 || useradd -r etcd; } && ' +
              'chown etcd: /etc/kubernetes/ssl/etcd-key.pem && ' +
              'install -d -m 700 -o etcd -g etcd /var/lib/etcd && systemctl daemon-reload && systemctl start etcd',
            { text: kept.get(address) ?? '' },
          ),
        ),
      )
    },
    login: () => everywhere('true'),
    restartInTurn: async () => {
      for (const address of addresses) await ssh(address, 'systemctl restart etcd')
    },
    health: async () => {
      await ssh(addresses[0] ?? '', `until ${etcdctlFor(addresses)} endpoint health; do :; done`)
    },
  }
}

type Stdin = { readonly text: string } | { readonly file: string }

const command = (name: string, args: readonly string[], stdin: Stdin): Promise<Buffer> =>
  new Promise((done, failed) => {
    const child = spawn(name, args, { stdio: ['pipe', 'pipe', 'pipe'] })
    const out: Buffer[] = []
    let complaint = ''
    child.stdout.on('data', (chunk: Buffer) => out.push(chunk))
    child.stderr.on('data', (chunk: Buffer) => (complaint += chunk.toString()))
    child.on('close', (code) =>
      code === 0 ? done(Buffer.concat(out)) : failed(new Error(`${name} exited with ${code}: ${complaint}`)),
    )
    if ('file' in stdin) createReadStream(stdin.file).pipe(child.stdin)
    else child.stdin.end(stdin.text)
  })
