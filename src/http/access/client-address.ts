// The client's address: the socket's peer, or the address forwarded by a trusted proxy.
import type { Call } from '../call.js'

/** IPv4-mapped addresses are returned as plain IPv4; null if the connection is closed. */
export function clientAddressOf({ app, request }: Call): string | null {
  const peer = unmapped(request.socket.remoteAddress ?? null)
  const forwarded = app.proxies === null ? undefined : request.headers['x-forwarded-for']
  if (peer === null || app.proxies === null || forwarded === undefined) return peer
  return unmapped(app.proxies.clientBehind(peer, String(forwarded)))
}

/** Whether the other end of the connection is a trusted proxy. */
export function comesThroughProxy({ app, request }: Call): boolean {
  const peer = unmapped(request.socket.remoteAddress ?? null)
  return peer !== null && app.proxies?.trusts(peer) === true
}

/** ::ffff:10.0.0.1 becomes 10.0.0.1 (RFC 4291, 2.5.5.2). */
function unmapped(address: string | null): string | null {
  return address?.replace(/^::ffff:(?=\d+\.)/, '') ?? null
}
