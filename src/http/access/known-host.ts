// Checks the Host header of requests that carry no token.
import { isIP } from 'node:net'
import { ApiError } from '../answer/api-error.js'
import type { Call } from '../call.js'

const NAME_CHARS_MAX = 253

/**
 * Prevents DNS rebinding, where an attacker points their own domain at this machine so that browsers treat it as
 * same-origin. IP addresses and dotless names cannot be abused that way.
 * @throws ApiError 403
 */
export function requireKnownHost({ request, app }: Call): void {
  const { host } = request.headers
  if (host === undefined) return
  const name = hostnameOf(host)
  if (isIP(name) !== 0 || !name.includes('.') || name.endsWith('.localhost')) return
  const { allowedHostNames, publicUrl } = app.options
  if (allowedHostNames.includes(name)) return
  if (publicUrl !== null && new URL(publicUrl).hostname === name) return
  throw new ApiError(
    403,
    'unknown-host',
    `This server does not recognize the host name ${name.slice(0, NAME_CHARS_MAX)}: add it to http.hosts or http.public_url, or send a token.`,
  )
}

/** Lowercases the host and strips the port, IPv6 brackets and trailing dot. */
function hostnameOf(host: string): string {
  const name = host.startsWith('[') ? host.slice(1, host.indexOf(']')) : host.split(':', 1)[0]
  return (name ?? '').toLowerCase().replace(/\.$/, '')
}
