// Responses that carry the ETag of an entity.
import type { User } from '../../ledger/index.js'
import { expectResult, sha256 } from '../../service/index.js'
import type { Call } from '../call.js'
import type { CommandResult } from '../commands/submit.js'
import { isNotModified } from '../request/request-headers.js'
import type { Answer } from '../route.js'
import type { View } from './view.js'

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

/**
 * The value of an ETag: the entity's revision, followed by a hash of `related` if any of those values is set.
 * @param related values in the response that can change while the revision stays the same, such as inherited labels
 */
export function etagWith(revision: number, related: readonly unknown[]): string {
  if (!related.some(Boolean)) return String(revision)
  const digest = Buffer.from(sha256(JSON.stringify(related)), 'base64url')
  return `${revision}-${digest.readUInt32BE() + 1}`
}

export function notModified(revision: number | string): Answer {
  return { status: 304, body: null, headers: ['ETag', `"${revision}"`] }
}
