// Sessions of the web console: an access token in an HttpOnly cookie, renewed while in use.
import { type IssuedToken, issueToken, ServiceRefused } from '../../service/index.js'
import { usesHttps } from '../answer/public-url.js'
import type { Call } from '../call.js'

/** @returns the token in the session cookie, or null if there is none */
export function sessionTokenOf(call: Call): string | null {
  return call.request.headers.cookie === undefined ? null : cookieOf(call, cookieName(call))
}

/** @param token null clears the cookie */
export function sessionHeaders(call: Call, token: IssuedToken | null): string[] {
  return cookieHeaders(
    call,
    `${cookieName(call)}=${token?.text ?? ''}`,
    token?.ttlSeconds ?? 0,
    'Strict',
  )
}

/** The encrypted state of the sign-in that this browser has started at the identity provider. */
export function flowCookieOf(call: Call): string | null {
  return cookieOf(call, `${cookieName(call)}_flow`)
}

/** This cookie is SameSite=Lax, because the browser must send it when the identity provider redirects back here. */
export function flowHeaders(call: Call, sealedFlow: string, ttlSeconds: number): string[] {
  return cookieHeaders(call, `${cookieName(call)}_flow=${sealedFlow}`, ttlSeconds, 'Lax')
}

function cookieOf(call: Call, name: string): string | null {
  const prefix = `${name}=`
  const match = call.request.headers.cookie?.split(/; */).find(pair => pair.startsWith(prefix))
  return match === undefined ? null : match.slice(prefix.length)
}

function cookieHeaders(
  call: Call,
  pair: string,
  ttlSeconds: number,
  sameSite: 'Strict' | 'Lax',
): string[] {
  const { publicPath, options } = call.app
  const isEncrypted = usesHttps(call) || options.publicUrl?.startsWith('https:') === true
  const cookie = [
    pair,
    `Path=${publicPath === '' ? '/' : publicPath}`,
    `Max-Age=${ttlSeconds}`,
    'HttpOnly',
    `SameSite=${sameSite}`,
    ...(isEncrypted ? ['Secure'] : []),
  ]
  return ['Set-Cookie', cookie.join('; ')]
}

/** Marks the console's background requests, which do not keep a session alive. */
const BACKGROUND_HEADER = 'ipam-background'

/** Renews the token in the second half of its lifetime, except on WebSocket upgrades and background requests. */
export async function renewSession(call: Call): Promise<void> {
  const { caller, app } = call
  // Only access tokens are renewed. Otherwise, a client could put a restricted API token into the cookie and receive an
  // access token without those restrictions.
  if (caller?.principal.kind !== 'access') return
  if (caller.expiresMs === null || call.upgrade !== null) return
  if (call.header(BACKGROUND_HEADER) !== undefined) return
  const remainingSeconds = (caller.expiresMs - app.nowMs()) / 1000
  if (remainingSeconds > app.service.options.accessTtlSeconds / 2) return
  try {
    call.addHeaders(...sessionHeaders(call, await issueToken(call.access, caller.user)))
  } catch (error) {
    // If no new token can be issued, carry on: the old one is still valid.
    if (!(error instanceof ServiceRefused)) throw error
  }
}

/** Named after the cluster, as browsers send cookies to every port of a host. */
function cookieName({ app }: Call): string {
  return `ipam_${app.service.identities.clusterUuid.slice(0, 8)}`
}
