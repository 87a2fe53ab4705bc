// Lets one of the judge's own servers listen on loopback for the time of some work.
import { once } from 'node:events'
import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'

export async function withServer<T>(server: Server, work: (url: string) => Promise<T>): Promise<T> {
  // A busy client may send its next request just as an idle connection is closed.
  server.keepAliveTimeout = 0
  await once(server.listen(0, '127.0.0.1'), 'listening')
  try {
    return await work(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  } finally {
    server.close()
    server.closeAllConnections()
  }
}
