// API tokens, as /api and /api/v1 show, make and revoke them.

import { type Static, Type } from '@sinclair/typebox'
import { type ApiToken, type Command, parseAddress, parseCidr } from '../../ledger/index.js'
import { becauseIt, isFailure } from '../../lib/index.js'
import { expectResult, permits, Refused } from '../../service/index.js'
import { callerOf, requirePermission } from '../access/authorize.js'
import { ApiError, invalidValueError } from '../answer/api-error.js'
import { noExtraFields, singleLineOptions, stringOrNull } from '../answer/schema-parts.js'
import { noStoreHeaders } from '../answer/send.js'
import { nullableTimestampField, timestampField, type ViewFields } from '../answer/view.js'
import type { Call } from '../call.js'
import { submit, submitOrReplay } from '../commands/submit.js'
import { tokenExpiry } from '../commands/token-expiry.js'
import { expiryTimeSchema, parseFutureTime } from '../request/dates.js'

const DESCRIPTION_CHARS_MAX = 255

const RESTRICTIONS_MAX = 32

export const NewPermanentToken = Type.Object(
  {
    // `singleLineOptions` is one line of text, with a minimum and maximum length.
    description: Type.Optional(
      Type.String({ ...singleLineOptions(0, DESCRIPTION_CHARS_MAX), nullable: true }),
    ),
    ip_restrictions: Type.Optional(
      Type.Array(Type.String({ maxLength: 64, examples: ['10.0.0.0/8'] }), {
        minItems: 1,
        maxItems: RESTRICTIONS_MAX,
        nullable: true,
        description:
          'Addresses and CIDRs from which it may be used; null or left out: from anywhere.',
      }),
    ),
    // `expiryTimeSchema` is the schema of an expiry time.
    expires_at: Type.Optional(expiryTimeSchema('To the second; null or left out: never.')),
  },
  { title: 'NewPermanentToken', ...noExtraFields },
)

export const tokenId = (id: number) => `pt_${id}`

/** @returns null when the text cannot be an id. */
export function parseTokenId(text: string): number | null {
  return /^pt_[1-9]\d{0,14}$/.test(text) ? Number(text.slice('pt_'.length)) : null
}

export const tokenDetails: ViewFields<ApiToken, unknown> = {
  hint: [Type.String({ description: 'The start of the token.' }), ({ hint }) => hint],
  description: [stringOrNull, ({ description }) => description],
  expires_at: nullableTimestampField(({ expiresMs }) => expiresMs),
  ip_restrictions: [Type.Array(Type.String()), ({ addresses }) => addresses],
  created_at: timestampField(({ createdMs }) => createdMs),
}

/** @param path of the collection, for `Location` @returns the token, its secret text, and the response's headers */
export async function makeToken(
  call: Call,
  path: string,
  terms: Pick<Command<'api-token.create'>, 'userId' | 'narrowing'>,
  body: Static<typeof NewPermanentToken>,
) {
  // `text` is the token itself, and `hint` its first characters.
  const { text, hash, hint } = call.app.service.secrets.newApiToken()
  const { result, headers } = await submit(
    call,
    {
      type: 'api-token.create',
      ...terms,
      description: body.description ?? null,
      hash,
      hint,
      addresses: (body.ip_restrictions ?? []).map(requireCidr),
      ...expiryOf(call, body),
    },
    body,
  )
  const { token } = expectResult(result, 'api-token')
  const id = tokenId(token.id)
  // A different hash means the result was replayed for a repeated Idempotency-Key.
  if (token.hash !== hash) throw tokenAlreadyShownError(id)
  headers.push('Location', `${path}/${id}`, ...noStoreHeaders)
  return { token, text, headers }
}

/** @returns the response's headers @throws ApiError 404; Refused */
export async function revokeTokenInPath(call: Call): Promise<readonly string[]> {
  const text = call.param('id')
  const plan = async () => {
    const id = findToken(call, text)
    const ownerId = call.view.reads.identities().apiToken(id)?.userId
    if (ownerId !== undefined && ownerId !== callerOf(call).user.id)
      await requirePermission(call, 'admin')
    return { type: 'api-token.revoke', id } as const
  }
  const { headers } = await submitOrReplay(call, plan, null).catch(error => {
    const isMissing = error instanceof Refused && error.refusal.code === 'api-token-not-found'
    throw isMissing ? tokenNotFoundError(text) : error
  })
  return headers
}

/** The numeric id of the caller's token; an admin may also ask for another user's. @throws ApiError 404 */
function findToken(call: Call, text: string): number {
  const { user } = callerOf(call)
  const id = parseTokenId(text)
  const token = id === null ? null : call.view.reads.identities().apiToken(id)
  if (token === null || !(token.userId === user.id || permits(user.role, 'admin')))
    throw tokenNotFoundError(text)
  return token.id
}

function tokenNotFoundError(text: string): ApiError {
  return new ApiError(404, 'api-token-not-found', `Token ${text.slice(0, 100)} not found.`)
}

/** Also accepts a single address, as a /32 or /128. @throws ApiError 422 */
function requireCidr(text: string): string {
  const address = parseAddress(text)
  const cidrText = address === null ? text : `${text}/${address.family === 4 ? 32 : 128}`
  const cidr = parseCidr(cidrText)
  if (!isFailure(cidr)) return cidrText
  throw invalidValueError('ip_restrictions', text, becauseIt('address-or-cidr'))
}

/** @throws ApiError 422 */
function expiryOf(call: Call, { expires_at: text }: Static<typeof NewPermanentToken>) {
  if (text === undefined || text === null) return { ttlMs: null }
  return tokenExpiry(call.app, parseFutureTime('expires_at', text, call.expiryAfterMs))
}

/** The error for a retried request: only the first response contained the token. */
function tokenAlreadyShownError(tokenId: string): ApiError {
  return new ApiError(
    409,
    'token-shown-before',
    `An earlier try with this Idempotency-Key made ${tokenId}, which was shown only in that response; revoke it and make another one with a new key.`,
    { token_id: tokenId },
  )
}
