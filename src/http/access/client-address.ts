// The client's address: the socket's peer, or the address forwarded by a trusted proxy.
import { NODE_REQUEST_HEADER } from '../../lib/index.js'
import type { Call } from '../call.js'
import { isLoopback } from './loopback.js'

/**
 * Proxies add at least one of these headers. They are believed from any sender, because forging one can only make a
 * local request count as remote, which gives it fewer rights.
 */
const PROXY_HEADERS = [
  'x-forwarded-for',
  'x-forwarded-proto',
  'x-forwarded-host',
  'x-real-ip',
  'forwarded',
  'via',
] as const
const NODE_REQUEST_KEY = NODE_REQUEST_HEADER.toLowerCase()

/** Whether a program on this machine sent the request directly. A request through a proxy never counts as local. */
export function isLocal({ request: { socket, headers } }: Call): boolean {
  return (
    isLoopback(socket.remoteAddress ?? '') &&
    PROXY_HEADERS.every(name => headers[name] === undefined)
  )
}

/** Whether a node sent the request, for example as a webhook. */
export function isSentByNode({ request }: Call): boolean {
  return request.headers[NODE_REQUEST_KEY] !== undefined
}

/** Whether this client may use /api/v1 without a token. */
export function isOpenTo(call: Call): boolean {
  if (isSentByNode(call)) return false
  const { auth, isOpenOnlyLocally } = call.app.options
  return auth === 'open' && (!isOpenOnlyLocally || isLocal(call) || isForwardedFromLoopback(call))
}

/**
 * Whether X-Forwarded-For lists only loopback addresses, as when someone tries out a local load balancer in front of
 * `npm run cluster`.
 */
function isForwardedFromLoopback({ request }: Call): boolean {
  const hops = String(request.headers['x-forwarded-for'] ?? '').split(',')
  return hops.every(hop => isLoopback(hop.trim()))
}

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
