// The ipam surface's error format: a machine-readable code, a message and optional details.
import { Type } from '@sinclair/typebox'
import type { ApiError, Clauses, ErrorFields } from '../../answer/api-error.js'
import { strict } from '../../answer/schema-parts.js'

export const ErrorBody = Type.Object(
  {
    success: Type.Literal(false),
    error: Type.String(),
    message: Type.String(),
    details: Type.Optional(Type.Record(Type.String(), Type.Unknown())),
  },
  { title: 'IpamError', ...strict },
)

/** Error codes by reason. Other errors use the code for their status, or else the reason in snake case. */
const codesByReason: { readonly [reason: string]: string } = {
  invalid: 'validation_error',
  'body-missing': 'validation_error',
  'malformed-json': 'validation_error',
  'malformed-path': 'validation_error',
  'rate-limited': 'rate_limit_exceeded',
  'not-permitted': 'forbidden',
  internal: 'internal_error',
}
const codesByStatus: { readonly [status: number]: string } = {
  401: 'unauthorized',
  403: 'forbidden',
  404: 'not_found',
  409: 'conflict',
}

export function envelope(error: ApiError): string {
  const { status, reason, message } = error
  const code = codesByReason[reason] ?? codesByStatus[status] ?? reason.replaceAll('-', '_')
  const details = detailsOf(error)
  const bare = { success: false, error: code, message }
  return JSON.stringify(Object.keys(details).length === 0 ? bare : { ...bare, details })
}

function detailsOf({ clause, clauses, fields }: ApiError): ErrorFields {
  if (clause !== null) return sentences(clauses)
  const { field, known, permission } = fields
  if (known !== undefined) return sentences({ [String(field)]: 'it is not known here' })
  return permission === undefined ? fields : { ...fields, permission: `ipam:${permission}` }
}

/** Formats clauses in the style of the API spec, e.g. `Must be between 0 and 255`. */
function sentences(clauses: Clauses): Clauses {
  const sentence = (clause: string) => {
    const bare = clause.replace(/^it (?=must )/, '')
    return bare.charAt(0).toUpperCase() + bare.slice(1)
  }
  return Object.fromEntries(
    Object.entries(clauses).map(([field, clause]) => [field, sentence(clause)]),
  )
}
