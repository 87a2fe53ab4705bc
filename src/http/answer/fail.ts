// Turns every thrown error into a response: commands refused by the ledger (the replicated state machine), cluster
// failures, client errors and bugs.

import { DamagedHistoryError, type Refusal } from '../../ledger/index.js'
import {
  describeHold,
  GatewayError,
  Refused,
  ScanError,
  SearchIndexBusyError,
  SearchIndexFailedError,
  ServiceRefused,
  TooBusyError,
} from '../../service/index.js'
import { BASIC_CHALLENGE, wwwAuthenticateHeader } from '../access/token-errors.js'
import type { Call } from '../call.js'
import { describeRefusal } from '../refusals/describe-refusal.js'
import { keptFields } from '../refusals/kept-fields.js'
import { rangeAdvice } from '../refusals/range-advice.js'
import { refusalStatus } from '../refusals/refusals.js'
import { serviceError } from '../refusals/service-refusals.js'
import { ClientGone } from '../request/body.js'
import type { Surface } from '../surface.js'
import { ApiError, HISTORY_DAMAGED_MESSAGE } from './api-error.js'
import { gatewayErrors } from './gateway-errors.js'
import { replayHeaders, send } from './send.js'
import { whyHeader } from './why-header.js'

/** Sends the error as the response. Never throws, as nobody is left to catch it. */
export function sendFailure(call: Call, error: unknown): void {
  try {
    answerError(call, error)
  } catch (sendError) {
    call.app.log.error(
      { error, second: sendError, requestId: call.requestId },
      'could not send the error response',
    )
    call.response.destroy()
  }
}

function answerError(call: Call, error: unknown): void {
  if (error instanceof ClientGone) {
    call.response.destroy()
    return
  }
  const apiError = withHint(call, withApiSpecificStatus(toApiError(call, error), call.surface))
  if (apiError.status === 500 || error instanceof DamagedHistoryError)
    call.app.log.error({ error, requestId: call.requestId, url: loggedUrl(call) }, 'request failed')
  if (error instanceof Refused && apiError.status === 403) logRefusal(call, apiError)
  if (call.response.headersSent) {
    // Drop the connection, so that a partial response does not look complete.
    call.response.destroy()
    return
  }
  const asksForBasic = apiError.status === 401 && call.endpoint?.route.takesBasic?.(call)
  send(call, {
    status: apiError.status,
    body: call.surface.envelope(apiError, call.language),
    // The bodies of /api and /ipam have coarser codes.
    headers: [
      'IPAM-Reason',
      apiError.reason,
      ...(call.surface.givesWhyInHeader ? whyHeader(apiError) : []),
      ...apiError.headers,
      ...(asksForBasic ? BASIC_CHALLENGE : []),
      ...wwwAuthenticateHeader(apiError),
    ],
  })
}

/** The same whether the thing is hidden or missing, so it tells nothing of what is hidden. */
function withHint({ access, surface }: Call, error: ApiError): ApiError {
  const { status, reason, message, fields, headers, clause, why } = error
  const isMissing = (status === 404 && reason !== 'no-such-path') || reason === 'no-network-matches'
  if (!isMissing || !surface.givesWarnings || !access.rights?.isConfined) return error
  const hint =
    access.rights.narrowing === null
      ? 'You see only what your grants cover; an administrator can grant more.'
      : 'This token sees only what its scopes cover.'
  return new ApiError(status, reason, message, { ...fields, hint }, headers, clause).withWhy(why)
}

function logRefusal(call: Call, { reason, message }: ApiError): void {
  const { caller, request, requestId } = call
  const what = { method: request.method, url: loggedUrl(call), reason, missing: message }
  call.app.log.info({ user: caller?.user.username, ...what, requestId }, 'access refused')
}

/** For routes without sign-in, logs only the path pattern: the real path may contain a public link's secret token. */
function loggedUrl({ endpoint, request }: Call): string | undefined {
  return endpoint?.route.permission === 'open' ? endpoint.path : request.url
}

function withApiSpecificStatus(error: ApiError, surface: Surface): ApiError {
  const status = apiSpecificStatus(error, surface)
  if (error.status === status) return error
  const { reason, message, fields, headers, clause, why } = error
  return new ApiError(status, reason, message, fields, headers, clause).withWhy(why)
}

function apiSpecificStatus(
  error: ApiError,
  { statusOverrides, takesTokenScheme }: Surface,
): number {
  if (isInvalid(error)) return statusOverrides.invalid ?? 400
  // NetBox clients, which use `Authorization: Token`, expect 403 instead of 401.
  return error.status === 401 && takesTokenScheme ? 403 : error.status
}

function isInvalid({ reason }: ApiError): boolean {
  return reason === 'invalid' || reason === 'body-missing'
}

/** Retry-After while the search index is being built. */
const SEARCH_RETRY_SECONDS = 2

/** An `outcome` of 'known' means the request had no effect; 'unknown' means it may still be applied. */
export function toApiError(call: Call, error: unknown): ApiError {
  if (error instanceof ApiError) return error
  if (error instanceof Refused) return refusalError(call, error)
  if (error instanceof ServiceRefused) return serviceError(error.refusal)
  if (error instanceof GatewayError) {
    const { status, retryAfterSeconds } = gatewayErrors[error.code]
    return new ApiError(
      status,
      error.code,
      gatewayMessage(call, error),
      { outcome: error.outcome },
      ['Retry-After', String(retryAfterSeconds)],
    )
  }
  if (error instanceof DamagedHistoryError)
    return new ApiError(503, 'history-damaged', HISTORY_DAMAGED_MESSAGE, { outcome: 'known' }, [
      'Retry-After',
      '1',
    ])
  if (error instanceof ScanError)
    return overloaded(
      `The list cannot be read now: ${error.message}. Try again, or ask for pages with limit.`,
    )
  if (error instanceof SearchIndexBusyError)
    return new ApiError(503, 'search-not-ready', error.message, { outcome: 'known' }, [
      'Retry-After',
      String(SEARCH_RETRY_SECONDS),
    ])
  if (error instanceof SearchIndexFailedError)
    return new ApiError(503, 'search-failed', error.message, { outcome: 'known' }, [
      'Retry-After',
      String(SEARCH_RETRY_SECONDS),
    ])
  if (error instanceof TooBusyError) return overloaded(error.message)
  // Express's Router reports a path that cannot be decoded as an error with a status.
  if (error instanceof Error && 'status' in error && error.status === 400)
    return new ApiError(400, 'malformed-path', 'The path is not validly percent-encoded.')
  return new ApiError(
    500,
    'internal',
    `Something went wrong in the server. The log has details under request id ${call.requestId}.`,
    { outcome: 'unknown' },
  )
}

function overloaded(message: string): ApiError {
  return new ApiError(503, 'overloaded', message, { outcome: 'known' }, ['Retry-After', '1'])
}

function gatewayMessage({ app }: Call, error: GatewayError): string {
  const holders = error.code === 'version-gate' ? (app.cluster.upgradeHolders?.() ?? []) : []
  if (holders.length > 0)
    return `This is new in this release, and waits while the upgrade is held by ${describeHold(holders)}. Nothing was changed; try again when every node is upgraded and the hold is lifted.`
  const capitalized = error.message.charAt(0).toUpperCase() + error.message.slice(1)
  const sentence = /[.!?]$/.test(capitalized) ? capitalized : `${capitalized}.`
  const { advice = 'try again' } = gatewayErrors[error.code]
  return error.outcome === 'known'
    ? `${sentence} Nothing was changed; ${advice}.`
    : `${sentence} Whether the change was made is unknown; try again with the same Idempotency-Key.`
}

/** These refusals are temporary and get a Retry-After header. */
const retryableCodes: ReadonlySet<Refusal['code']> = new Set([
  'stale-request',
  'too-many-revocations',
])

function refusalError(call: Call, { refusal, replayedFrom }: Refused): ApiError {
  const { surface } = call
  const idFormat =
    typeof surface.idFormat === 'function' ? surface.idFormat(call) : surface.idFormat
  const revision = replayedFrom ?? call.access.revision
  const { message, fields, why } = describeRefusal(refusal, idFormat, call.view.reads, revision)
  const advice = surface.advisesOnRanges ? rangeAdvice(refusal, call.view.reads) : null
  const advised = advice === null ? message : `${message} ${advice.sentence}`
  const retry = retryableCodes.has(refusal.code) ? ['Retry-After', '1'] : []
  return new ApiError(
    refusalStatus(refusal, surface.statusOverrides),
    refusal.code,
    refusal.code === 'not-permitted' ? missingText(call, refusal, message) : advised,
    { ...fields, ...keptFields(refusal, call.view.reads), ...advice?.fields },
    [...replayHeaders(replayedFrom), ...retry],
    refusal.code === 'invalid' ? why : null,
  ).withWhy(why)
}

/** It is not the role that a confined caller lacks. */
function missingText(
  { access }: Call,
  { permission, target }: Extract<Refusal, { code: 'not-permitted' }>,
  ofRole: string,
): string {
  const { rights } = access
  if (!rights?.isConfined) return ofRole
  const limit = rights.narrowing === null ? 'your grants' : 'the scopes of this token'
  if (target !== undefined)
    return `This needs the level manage on the target ${target}, which ${limit} do not give.`
  if (access.isScoped && ['allocate', 'release', 'update'].includes(permission))
    return `This needs the level allocate or manage, which ${limit} give nowhere.`
  return `This needs the permission ipam:${permission} on everything, but you are confined to ${limit}.`
}
