import { expect, onTestFinished, test } from 'vitest'
import { sh } from '../../../src/host/scripts.js'
import { longUnless } from '../../long.js'
import { runningCluster } from '../support/running-cluster.js'
import { e2eLab, LATEST, missingIn, OLD, VERSION } from '../support/lab.js'
import { readBack, startWriter } from '../support/writers.js'

const RELEASES = [OLD, VERSION, ...LATEST.slice(1)]
const missing = missingIn(await e2eLab(), RELEASES)
const PATIENTLY = { timeout: 60_000, interval: 200 }

/** Records how etcd ended, and holds the restart there. A boot removes the drop-in. */
const HOLD_AFTER_EXIT = `mkdir /run/systemd/system/etcd.service.d
cat >/run/systemd/system/etcd.service.d/hold.conf <<'UNIT'
[Service]
ExecStopPost=+/bin/sh -c 'echo $$SERVICE_RESULT $$EXIT_STATUS >/run/ended; sleep 80'
UNIT
touch /run/ended; systemctl daemon-reload`

/** A peer whose request never ends makes etcd wait its whole second. */
const slowPeer = (address: string): string =>
  `systemd-run --quiet -p WorkingDirectory=/etc/kubernetes/ssl sh -c '{ echo GET /version HTTP/1.1; while echo More: headers; do sleep 1; done; } | ` +
  `openssl s_client -quiet -cert etcd.pem -key etcd-key.pem -connect ${address}:2380'`

for (const version of RELEASES)
  test(
    `etcd ${version} stopped with SIGHUP counts as a clean exit for systemd, and loses no write if all hosts then lose power`,
    longUnless(version === VERSION),
    async ({ skip }) => {
      skip(missing.includes(version))
      const cluster = await runningCluster(3, version)
      onTestFinished(() => cluster.leave())
      const { lab, hosts, addresses, client: tls } = cluster
      const everywhere = (command: string, ...args: readonly string[]) =>
        Promise.all(hosts.map((host) => lab.command(command, String(host), ...args)))
      const prefix = 'hang-up/'
      const writer = startWriter({ prefix, addresses, tls, everyMs: 10 })
      await cluster.onAll(HOLD_AFTER_EXIT)
      await expect
        .poll(async () => (await readBack(addresses[0]!, tls, prefix)).size, PATIENTLY)
        .toBeGreaterThan(20)
      await Promise.all(hosts.map((host) => lab.on(host, slowPeer(addresses[host - 1]!))))

      const restart = ['sh', '-c', sh['restart-service'], 'sh', 'etcd', '/var/lib/etcd-deploy/etcd']
      const cutOff = everywhere('exec', '--', ...restart).catch(() => undefined)
      await expect.poll(() => cluster.onAll('cat /run/ended'), PATIENTLY).not.toContain('')
      const endings = await cluster.onAll('cat /run/ended')
      await everywhere('kill')
      const [{ acknowledged }] = await Promise.all([writer.stop(), cutOff])
      await everywhere('boot')

      // The leader may end by itself, because it first waits in vain for a successor.
      expect(new Set(endings.filter((ending) => ending !== 'success TERM'))).toEqual(new Set(['success HUP']))
      await expect.poll(() => cluster.versions(), PATIENTLY).toEqual(hosts.map(() => version))
      expect((await cluster.go(version, { operation: 'health' })).outputs).toMatchObject({ healthy: 'true' })
      for (const address of addresses) {
        const kept = await readBack(address, tls, prefix)
        expect(acknowledged.filter(({ key, value }) => kept.get(key)?.value !== value)).toEqual([])
      }
    },
  )
