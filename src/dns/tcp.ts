// Questions over TCP, on one address (RFC 7766). A connection has one question under way, and the next is read when
// the answer is written, so a peer that does not read holds one answer.
import { once } from 'node:events'
import { createServer, type Socket } from 'node:net'
import type { Receiver } from './asker.js'
import { isUpdate } from './wire.js'

const CONNECTIONS_MAX = 256
const IDLE_MS = 10_000
const QUESTION_BYTES_MAX = 4096
const LENGTH_BYTES = 2
const ID_AND_FLAGS_BYTES = 4

/** @returns a function that closes the listener and its connections @throws the system's error if it cannot listen */
export async function listenTcp(
  address: { readonly host: string; readonly port: number },
  receiver: Receiver,
  idleMs = IDLE_MS,
): Promise<() => void> {
  const sockets = new Set<Socket>()
  const server = createServer({ allowHalfOpen: true, noDelay: true }, socket => {
    const isAllowed = receiver.allows(socket.remoteAddress ?? '')
    if (!isAllowed || sockets.size >= CONNECTIONS_MAX) {
      receiver.countDrop(isAllowed ? 'too-many-connections' : 'not-allowed')
      socket.destroy()
      return
    }
    // Only a written answer is progress, so that single bytes cannot keep a connection.
    const idle = setTimeout(() => socket.destroy(), idleMs)
    const close = (): void => {
      clearTimeout(idle)
      sockets.delete(socket)
      socket.destroy()
    }
    sockets.add(socket.on('error', close).on('close', close))
    converse(socket, receiver, () => idle.refresh()).then(close, close)
  })
  await once(server.listen(address), 'listening')
  // Accepting fails when the process is out of file descriptors.
  server.on('error', () => receiver.countDrop('too-many-connections'))
  return () => {
    server.close()
    for (const socket of sockets) socket.destroy()
  }
}

/** Resolves when the connection should be closed. @throws when it breaks */
export async function converse(
  socket: Socket,
  receiver: Receiver,
  onProgress: () => void,
): Promise<void> {
  const address = socket.remoteAddress ?? ''
  const stream = (message: Buffer): Promise<void> => write(socket, message).then(onProgress)
  let unread = Buffer.alloc(0)
  for await (const chunk of socket) {
    unread = Buffer.concat([unread, chunk])
    while (unread.length >= LENGTH_BYTES) {
      const end = LENGTH_BYTES + unread.readUInt16BE()
      if (isTooLong(unread)) return receiver.countDrop('too-long')
      if (end > unread.length) break
      const question = unread.subarray(LENGTH_BYTES, end)
      unread = unread.subarray(end)
      const last = await new Promise<Buffer | null>(finish =>
        receiver.receive(question, { address, stream, finish }),
      )
      if (last === null) return
      await stream(last)
    }
  }
}

/** Only an update may have all that two bytes of length allow. @param frame its length, and what has come of the message */
function isTooLong(frame: Buffer): boolean {
  const hasFlags = frame.length >= LENGTH_BYTES + ID_AND_FLAGS_BYTES
  return (
    frame.readUInt16BE() > QUESTION_BYTES_MAX && hasFlags && !isUpdate(frame.subarray(LENGTH_BYTES))
  )
}

function write(socket: Socket, message: Buffer): Promise<void> {
  const frame = Buffer.concat([Buffer.alloc(LENGTH_BYTES), message])
  frame.writeUInt16BE(message.length)
  return new Promise((resolve, reject) => {
    socket.write(frame, error => (error ? reject(error) : setImmediate(resolve)))
  })
}
