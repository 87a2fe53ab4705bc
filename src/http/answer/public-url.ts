// This server's external URL, for absolute links.

import { comesThroughProxy } from '../access/client-address.js'
import type { Call } from '../call.js'

/** The host is validated because the client controls it and it ends up in links. */
const HOST = /^(?:[A-Za-z0-9_](?:[A-Za-z0-9_.-]{0,253})|\[[0-9A-Fa-f:.]{2,45}\])(?::\d{1,5})?$/

/** The option `http.public_url`, or else the address the client used. No trailing slash. */
export function publicUrlOf(call: Call): string {
  const { publicUrl } = call.app.options
  if (publicUrl !== null) return publicUrl.replace(/\/+$/, '')
  const host = forwardedValueOf(call, 'x-forwarded-host') || call.header('host')
  return `http${usesHttps(call) ? 's' : ''}://${host !== undefined && HOST.test(host) ? host : localHost(call)}`
}

/** Whether the client's own connection is encrypted: that to a trusted proxy, or else that to this node. */
export function usesHttps(call: Call): boolean {
  const protocol = forwardedValueOf(call, 'x-forwarded-proto')
  return protocol === '' ? call.app.options.tls !== null : protocol === 'https'
}

/** The value appended by the nearest proxy; empty unless that proxy is trusted. */
function forwardedValueOf(call: Call, header: string): string {
  if (!comesThroughProxy(call)) return ''
  return call.header(header)?.split(',').at(-1)?.trim() ?? ''
}

function localHost({ request: { socket } }: Call): string {
  const { localAddress = '127.0.0.1', localPort = 80 } = socket
  return localAddress.includes(':')
    ? `[${localAddress}]:${localPort}`
    : `${localAddress}:${localPort}`
}
