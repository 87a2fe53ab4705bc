// Helpers shared by the handlers of /api: messages, responses with an ETag, and user lookup.

import type { User } from '../../../ledger/index.js'
import { type Caller, expectResult } from '../../../service/index.js'
import { ApiError } from '../../answer/api-error.js'
import type { View } from '../../answer/view.js'
import type { Call } from '../../call.js'
import type { CommandResult } from '../../commands/submit.js'
import type { LocalizedText } from '../../request/language.js'
import { isNotModified } from '../../request/request-headers.js'
import type { Answer } from '../../route.js'

/** Responses that contain a token must not be cached (RFC 6749, 5.1). */
export const noStoreHeaders = ['Cache-Control', 'no-store']

export function messageAnswer(
  call: Call,
  wording: LocalizedText,
  headers: readonly string[],
): Answer {
  return { status: 200, body: JSON.stringify({ message: wording[call.language] }), headers }
}

type WithRevision = { readonly revision: number }

/** The response to a read: the entity with its ETag, or 304 if the client already has it. */
export function conditionalGetAnswer(call: Call, { revision }: WithRevision, body: object): Answer {
  const headers = ['ETag', `"${revision}"`]
  if (isNotModified(call, revision)) return { status: 304, body: null, headers }
  return { status: 200, body: JSON.stringify(body), headers }
}

/** The response to a command that created or changed a user. */
export function userWriteAnswer(
  commandResult: CommandResult,
  view: View<User>,
  status = 200,
): Answer {
  const { user } = expectResult(commandResult.result, 'user')
  return answerWithEtag(commandResult, user, view.toObject(user), status)
}

/** The response to a write, with the entity's new ETag. */
export function answerWithEtag(
  { headers }: CommandResult,
  { revision }: WithRevision,
  body: object,
  status = 200,
): Answer {
  headers.push('ETag', `"${revision}"`)
  return { status, body: JSON.stringify(body), headers }
}

/** Only for authenticated routes, which always have a caller. */
export function callerOf({ caller }: Call): Caller {
  if (caller === null)
    throw new Error('A route that requires a token was reached without a signed-in user.')
  return caller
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
