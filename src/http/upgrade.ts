// Upgrade requests. WebSocket goes through the normal pipeline; any other upgrade (such as HTTP/2 from Java or curl) is
// ignored and served as plain HTTP/1.1.
import { type IncomingMessage, type Server, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import type { RoutedRequest, Upgrade } from './call.js'
import type { Handler } from './listener.js'

export type ApiServer = Server<typeof RoutedRequest>

/** Tells node:http which offers to pass to the 'upgrade' event. */
export function isWebSocketUpgrade({ method, headers }: IncomingMessage): boolean {
  return method === 'GET' && headers.upgrade?.toLowerCase() === 'websocket'
}

/** @returns a handler for node:http's 'upgrade' event. */
export function createUpgrader(dispatch: Handler) {
  return (request: RoutedRequest, socket: Duplex, head: Buffer): void => {
    // Without an error listener, a connection reset would crash the process.
    socket.on('error', () => socket.destroy())
    dispatchUpgrade(request, { socket, head }, dispatch)
  }
}

function dispatchUpgrade(request: RoutedRequest, upgrade: Upgrade, dispatch: Handler): void {
  const response = new ServerResponse(request)
  response.shouldKeepAlive = false
  response.assignSocket(request.socket)
  // Node no longer manages this connection, and the client may never close it.
  response.once('finish', () => request.socket.destroySoon())
  dispatch(request, response, call => {
    call.upgrade = upgrade
  })
}
