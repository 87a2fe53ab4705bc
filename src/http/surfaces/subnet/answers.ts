// Helpers shared by the handlers of /api: messages and user lookup.

import type { User } from '../../../ledger/index.js'
import { callerOf } from '../../access/authorize.js'
import { ApiError } from '../../answer/api-error.js'
import type { Call } from '../../call.js'
import type { LocalizedText } from '../../request/language.js'
import type { Answer } from '../../route.js'
export function messageAnswer(
  call: Call,
  wording: LocalizedText,
  headers: readonly string[],
): Answer {
  return { status: 200, body: JSON.stringify({ message: wording[call.language] }), headers }
}

/** The caller's current user record. Call `awaitRead` first. */
export function currentUserRecord(call: Call): User {
  return findUser(call, callerOf(call).user.id)
}

/** @throws ApiError 404 */
export function findUser(call: Call, id: number): User {
  const user = call.view.reads.identities().user(id)
  if (user === null) throw noSuchUser(String(id))
  return user
}

/** The id in the path. @throws ApiError 404 */
export function userIdOf(call: Call): number {
  return idOf(call, noSuchUser)
}

/** @param notFound builds the error for a malformed id @throws ApiError 404 */
export function idOf(call: Call, notFound: (text: string) => ApiError): number {
  const text = call.param('id')
  if (!/^[1-9]\d{0,14}$/.test(text)) throw notFound(text.slice(0, 100))
  return Number(text)
}

function noSuchUser(text: string): ApiError {
  return new ApiError(404, 'user-not-found', `User ${text} not found.`)
}
