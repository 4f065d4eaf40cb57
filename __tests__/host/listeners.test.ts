import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { describe, expect, it, onTestFinished } from 'vitest'
import { readFacts } from '../../src/host/facts.js'
import { SHELLS } from './local-session.js'
import { type Sandbox, sandbox } from './sandbox.js'

const listenersOn = async ({ site }: Sandbox, port: number) =>
  (await readFacts(site, { ports: [port] })).host.listeners

describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'the ports of a host whose etcd keeps restarting, under $name',
  ({ argv }) => {
    it.each([
      ['do not include a socket that closes while its owner is looked up', 'mkdir "$root/listed"', []],
      ['include a lasting socket whose owner is unknown', 'true', [{ port: 2379, pid: 0, command: '' }]],
    ])('%s', async (_, isListening, expected) => {
      const host = sandbox(argv)
      host.stub('ss', `echo '0 0 *:22 *:* ino:2'; ! ${isListening} || echo '0 0 *:2379 *:* ino:1'`)
      expect(await listenersOn(host, 2379)).toEqual(expected)
    })

    it('do not include those of a main process that started after the service was read', async () => {
      const server = createServer().listen(0, '127.0.0.1')
      onTestFinished(() => void server.close())
      await once(server, 'listening')
      const host = sandbox(argv)
      host.stub(
        'systemctl',
        `case $* in
          *LoadState*MainPID*) printf '%s\\n' LoadState=loaded ActiveState=activating MainPID=0 ;;
          *MainPID*) echo MainPID=${process.pid} ;;
        esac`,
      )
      expect(await listenersOn(host, (server.address() as AddressInfo).port)).toEqual([])
    })
  },
)
