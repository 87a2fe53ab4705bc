// Upgrade requests. WebSocket goes through the normal pipeline; any other upgrade (such as HTTP/2 from Java or curl) is
// ignored and served as plain HTTP/1.1.
import { type Server, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import { Server as TlsServer } from 'node:tls'
import type { RoutedRequest, Upgrade } from './call.js'
import type { Handler } from './listener.js'

export type ApiServer = Server<typeof RoutedRequest>

/** @returns a handler for node:http's 'upgrade' event. */
export function createUpgrader(server: ApiServer, dispatch: Handler) {
  return (request: RoutedRequest, socket: Duplex, head: Buffer): void => {
    // Without an error listener, a connection reset would crash the process.
    socket.on('error', () => socket.destroy())
    if (request.method === 'GET' && request.headers.upgrade?.toLowerCase() === 'websocket')
      dispatchUpgrade(request, { socket, head }, dispatch)
    else servePlain(server, request, socket, head)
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

/**
 * Node has already detached its HTTP parser from the socket. So this pushes the request back onto the socket without
 * its upgrade headers, and hands the socket to the server as a new connection.
 */
function servePlain(server: ApiServer, request: RoutedRequest, socket: Duplex, head: Buffer): void {
  const lines = [`${request.method} ${request.url} HTTP/${request.httpVersion}`]
  for (let index = 0; index < request.rawHeaders.length; index += 2) {
    const name = request.rawHeaders[index] ?? ''
    if (!/^(upgrade|connection|http2-settings)$/i.test(name))
      lines.push(`${name}: ${request.rawHeaders[index + 1]}`)
  }
  const headerBytes = Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1')
  socket.removeAllListeners('error')
  socket.unshift(Buffer.concat([headerBytes, head]))
  server.emit(server instanceof TlsServer ? 'secureConnection' : 'connection', socket)
}
