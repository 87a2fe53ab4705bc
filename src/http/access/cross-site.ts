// Protection against cross-site request forgery.
import { ApiError } from '../answer/api-error.js'
import type { Call } from '../call.js'

/**
 * Without a token, network access alone may grant rights, so cross-origin pages must not write or open a WebSocket
 * unless listed in http.cors_origins. Non-browser clients send neither Sec-Fetch-Site nor Origin, and browsers never
 * add a bearer token on their own.
 * @throws ApiError 403
 */
export function refuseCrossSite(call: Call): void {
  const site = call.request.headers['sec-fetch-site']
  if (site === 'same-origin' || site === 'none') return
  const origin = call.request.headers.origin
  if (call.app.cors?.allows(origin)) return
  if (
    site === undefined &&
    (origin === undefined || isOwnOrigin(origin, call.request.headers.host))
  )
    return
  throw new ApiError(
    403,
    'foreign-page',
    `A page from another site${origin === undefined ? '' : ` (${origin.slice(0, 200)})`} may not send this request.`,
  )
}

function isOwnOrigin(origin: string, host: string | undefined): boolean {
  return URL.canParse(origin) && new URL(origin).host === host
}
