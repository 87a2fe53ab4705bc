// A DNS server on loopback that answers queries over TCP as a test tells it to. By default, its zones are empty.
import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { AUTHORITATIVE_ANSWER, type Packet, streamDecode, streamEncode } from 'dns-packet'
import type { Test } from 'tap'
import type { Server } from '../../src/dns-push/index.js'

export const NXDOMAIN = 3

type Respond = (name: string, type: string) => Packet | 'hang up'

export async function startQueryServer(
  t: Test,
  respond: Respond = () => ({ flags: AUTHORITATIVE_ANSWER | NXDOMAIN }),
): Promise<Server> {
  const sockets = new Set<Socket>()
  const server = createServer(socket => {
    sockets.add(socket)
    socket.on('error', () => {})
    socket.on('data', (bytes: Buffer) => {
      const { id, questions = [] } = streamDecode(bytes) ?? {}
      const packet = respond(questions[0]?.name ?? '', questions[0]?.type ?? '')
      if (packet === 'hang up') socket.destroy()
      else socket.write(streamEncode({ type: 'response', id, questions, ...packet }))
    })
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.teardown(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  const { port } = server.address() as AddressInfo
  return { host: '127.0.0.1', port, label: `127.0.0.1:${port}` }
}
