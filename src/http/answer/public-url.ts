// This server's external URL, for absolute links.

import { comesThroughProxy } from '../access/client-address.js'
import type { Call } from '../call.js'

/** The host is validated because the client controls it and it ends up in links. */
const HOST = /^(?:[A-Za-z0-9_](?:[A-Za-z0-9_.-]{0,253})|\[[0-9A-Fa-f:.]{2,45}\])(?::\d{1,5})?$/

/** The option `http.public_url`, or else the address the client used. No trailing slash. */
export function publicUrlOf(call: Call): string {
  const { publicUrl, tls } = call.app.options
  if (publicUrl !== null) return publicUrl.replace(/\/+$/, '')
  const isForwarded = comesThroughProxy(call)
  const forwardedProtocol = isForwarded ? lastOf(call.header('x-forwarded-proto')) : ''
  const isSecure = forwardedProtocol === '' ? tls !== null : forwardedProtocol === 'https'
  const host = (isForwarded ? lastOf(call.header('x-forwarded-host')) : '') || call.header('host')
  return `http${isSecure ? 's' : ''}://${host !== undefined && HOST.test(host) ? host : localHost(call)}`
}

/** The value appended by the nearest proxy. */
function lastOf(list: string | undefined): string {
  return list?.split(',').at(-1)?.trim() ?? ''
}

function localHost({ request: { socket } }: Call): string {
  const { localAddress = '127.0.0.1', localPort = 80 } = socket
  return localAddress.includes(':')
    ? `[${localAddress}]:${localPort}`
    : `${localAddress}:${localPort}`
}
