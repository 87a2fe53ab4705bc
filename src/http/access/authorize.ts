// Authenticates a request and checks the permission that its route requires. Permissions are checked again when the
// request reads the state or its command is applied.

import {
  type Permission as LedgerPermission,
  type Principal,
  permissionOfStep,
  type TransactionStep,
} from '../../ledger/index.js'
import {
  API_TOKEN_PREFIX,
  type Caller,
  callerOfToken,
  GatewayError,
  ServiceRefused,
} from '../../service/index.js'
import { ApiError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import type { Route } from '../route.js'
import { askForBackupKey } from './backup-key.js'
import { isLocal, isOpenTo, isSentByNode } from './client-address.js'
import { refuseCrossSite } from './cross-site.js'
import { requireKnownHost } from './known-host.js'
import { renewSession, sessionTokenOf } from './session-cookie.js'
import { unauthorized } from './token-errors.js'

/** How long a route that concerns only this node waits for the leader when verifying the caller. */
const LOCAL_ROUTE_VERIFY_MS = 500
const BEARER = /^bearer(?: +(.*))?$/i
const BASIC = /^basic +(\S+)$/i
const BEARER_OR_TOKEN = /^(?:bearer|token)(?: +(.*))?$/i

/**
 * Identifies the caller by a token or the session cookie, and checks the route's permission.
 * @returns null if there is nothing to await
 * @throws (or rejects with) ApiError 401, 403; Refused; ServiceRefused; GatewayError
 */
export function authorize(call: Call, route: Route): Promise<void> | null {
  call.access.isScoped = route.scoped === true
  const bearer = bearerOf(call) ?? (route.takesBasic?.(call) ? basicTokenOf(call) : null)
  // Without a bearer token, a write or a WebSocket upgrade could come from another site's page (CSRF).
  if (bearer === null && (route.method !== 'GET' || call.upgrade !== null)) refuseCrossSite(call)
  if (route.permission === 'open') return null
  const takesBackupKey = route.takesBackupKey && isOpenTo(call) && isLocal(call)
  if (takesBackupKey && call.app.backupKey.matches(bearer)) return null
  if (bearer !== null) return authorizeToken(call, route, route.permission, bearer)
  const session = sessionTokenOf(call)
  if (session !== null) return authorizeSession(call, route, route.permission, session)
  if (takesBackupKey) return askForBackupKey(call).then(refusal => Promise.reject(refusal))
  if (needsToken(call, route))
    throw unauthorized(route.permission, needsTokenBecauseOfProxy(call, route))
  requireKnownHost(call)
  return null
}

/** Requires a permission that depends on more than the path. @throws as `authorize` */
export async function requirePermission(call: Call, permission: LedgerPermission): Promise<void> {
  const { caller, endpoint } = call
  // A caller's limits apply even where no token is needed, so that a read-only token never writes.
  if (caller !== null) await call.access.require(permission)
  else if (endpoint !== null && needsToken(call, endpoint.route)) throw unauthorized(permission)
}

/**
 * Checks the permission for each step, so that a command which the ledger would refuse is not submitted.
 * @throws as `authorize`
 */
export async function requireStepPermissions(
  call: Call,
  steps: readonly TransactionStep[],
): Promise<void> {
  for (const permission of new Set(steps.map(permissionOfStep)))
    await requirePermission(call, permission)
}

/** @throws as `authorize` */
async function authorizeSession(
  call: Call,
  route: Route,
  permission: LedgerPermission,
  token: string,
): Promise<void> {
  await authorizeToken(call, route, permission, token)
  await renewSession(call)
}

/** @returns the user of the browser session, or null if not signed in */
export async function sessionCaller(call: Call): Promise<Caller | null> {
  const token = sessionTokenOf(call)
  if (token === null) return null
  try {
    return await callerOfToken(call.access, token)
  } catch (error) {
    if (error instanceof ServiceRefused) return null
    throw error
  }
}

/** Whether the caller was identified by the console's session cookie. Call it after `authorize`. */
export function isConsoleSession(call: Call): boolean {
  return call.caller !== null && bearerOf(call) === null
}

/** Ignores other Authorization schemes, which may be meant for a proxy. */
function bearerOf({ request, surface }: Call): string | null {
  const header = request.headers.authorization
  const schemes = surface.takesTokenScheme ? BEARER_OR_TOKEN : BEARER
  const match = header === undefined ? null : schemes.exec(header)
  return match === null ? null : (match[1] ?? '').trim()
}

/**
 * The API token that was sent as the password of Basic authentication; the user name is ignored. A password without the
 * token prefix may be meant for a proxy, so it is ignored too, and is never tried as a user's password.
 */
function basicTokenOf(call: Call): string | null {
  const encoded = BASIC.exec(call.request.headers.authorization ?? '')?.[1]
  const credentials = Buffer.from(encoded ?? '', 'base64').toString()
  const password = credentials.slice(credentials.indexOf(':') + 1)
  return password.startsWith(API_TOKEN_PREFIX) ? password : null
}

/**
 * With the option `auth.core: open`, a token is needed only by APIs and routes that always require sign-in, and by
 * sensitive routes (`guarded`, such as membership changes) when called from another machine or through a proxy.
 */
function needsToken(call: Call, route: Route): boolean {
  if (call.surface.signIn === 'always' || !isOpenTo(call)) return true
  if (route.signedIn) return true
  return route.guarded === true && !isLocal(call)
}

/** Whether the request needs a token only because a proxy brought it from another machine. */
function needsTokenBecauseOfProxy(call: Call, route: Route): boolean {
  const isOpenRoute = call.surface.signIn !== 'always' && !route.signedIn && !route.guarded
  return isOpenRoute && call.app.options.auth === 'open' && !isSentByNode(call)
}

async function authorizeToken(
  call: Call,
  route: Route,
  permission: LedgerPermission,
  token: string,
): Promise<void> {
  call.access.caller = await callerOfToken(call.access, token)
  await requirePermission(call, permission)
  if (route.direct) await verifyOnLocalRoute(call, route)
}

/**
 * For routes that concern only this node (`direct`). No later command or read verifies their caller, so catch up with
 * the leader now. GET requests, such as status, still work without a leader.
 */
async function verifyOnLocalRoute(call: Call, route: Route): Promise<void> {
  if (route.method !== 'GET') {
    await call.awaitLinearizableRead()
    return
  }
  const { app } = call
  if (app.raft.status().leaderId === 0) return
  try {
    await call.awaitLinearizableRead(Math.min(call.timeoutMs, LOCAL_ROUTE_VERIFY_MS))
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error
    call.access.requireStillAuthorized()
  }
}

/** Only for authenticated routes, which always have a caller. */
export function callerOf({ caller }: Call): Caller {
  if (caller === null)
    throw new Error('A route that requires a token was reached without a signed-in user.')
  return caller
}

/** A permanent token may be IP-restricted, so it cannot be exchanged for an access token. @throws ApiError 403 */
export function requireAccessToken(kind: Principal['kind']): void {
  if (kind === 'access') return
  throw new ApiError(
    403,
    'access-token-needed',
    'A permanent token cannot do this: sign in with a name and a password.',
  )
}
