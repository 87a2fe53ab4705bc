// Questions over UDP, on one address.
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { isIP } from 'node:net'
import type { Receiver } from './asker.js'

/** Room for a burst while the node does something else. The system may grant less. */
const RECEIVE_BUFFER_BYTES = 1 << 20
/** Answers that wait for a congested interface. */
const UNSENT_MAX = 1000

/** @returns a function that closes the socket @throws the system's error if it cannot listen */
export async function listenUdp(
  { host, port }: { readonly host: string; readonly port: number },
  receiver: Receiver,
): Promise<() => void> {
  const family = isIP(host)
  const socket = createSocket({
    type: family === 6 ? 'udp6' : 'udp4',
    recvBufferSize: RECEIVE_BUFFER_BYTES,
    // Every destination is an address already.
    lookup: (address, _options, found) => found(null, address, family),
  })
  const onSent = (error: Error | null): void => {
    if (error !== null) receiver.countDrop('send-failed')
  }
  // Most questions come from a few resolvers, and reading an address costs more than comparing it.
  let lastAllowed: string | null = null
  socket.on('message', (bytes, { address, port: sourcePort }) => {
    if (address !== lastAllowed && !receiver.allows(address))
      return receiver.countDrop('not-allowed')
    lastAllowed = address
    const finish = (message: Buffer | null): void => {
      if (message === null) return
      try {
        if (socket.getSendQueueCount() >= UNSENT_MAX) receiver.countDrop('send-failed')
        else socket.send(message, sourcePort, address, onSent)
      } catch (error) {
        // The source port was 0, or the socket has been closed.
        onSent(error as Error)
      }
    }
    receiver.receive(bytes, { address, stream: null, finish })
  })
  const listening = once(socket, 'listening')
  socket.bind(port, host)
  await listening.catch(error => {
    socket.close()
    throw error
  })
  // Some systems report here that an earlier answer did not arrive.
  socket.on('error', onSent)
  return () => socket.close()
}
