// Node never closes the response to a pipelined request if the connection ends before its turn. Whatever waits for
// that response, and the memory that it holds, would stay forever.
import type { ServerResponse } from 'node:http'
import type { Socket } from 'node:net'

const queuedBySocket = new WeakMap<Socket, Set<ServerResponse>>()

/** Makes a response that has no socket yet emit `close` when the connection ends. */
export function closeWithConnection(response: ServerResponse, socket: Socket): void {
  const queued = queuedBySocket.get(socket) ?? watchConnection(socket)
  queued.add(response)
  response.once('socket', () => queued.delete(response))
}

function watchConnection(socket: Socket): Set<ServerResponse> {
  const queued = new Set<ServerResponse>()
  queuedBySocket.set(socket, queued)
  socket.once('close', () => {
    for (const response of queued) response.destroy().emit('close')
  })
  return queued
}
