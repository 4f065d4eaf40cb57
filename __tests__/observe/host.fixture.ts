import { once } from 'node:events'
import { connect, type AddressInfo, type Server } from 'node:net'
import { onTestFinished } from 'vitest'
import type { Site } from '../../src/host/site.js'
import { siteOf } from '../host/site.js'

/** Returns a host that forwards every port to this server until the test ends. */
export const hostWith = async (server: Server): Promise<Site> => {
  onTestFinished(() => void server.close())
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  return siteOf({
    openTcp: async () => {
      const socket = connect(port, '127.0.0.1')
      await once(socket, 'connect')
      return socket
    },
  })
}
