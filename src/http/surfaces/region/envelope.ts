// The error format of /ipam: a machine-readable code, a message and optional details.
import { Type } from '@sinclair/typebox'
import type { ApiError, Clauses, ErrorFields } from '../../answer/api-error.js'
import { noExtraFields } from '../../answer/schema-parts.js'

export const ErrorBody = Type.Object(
  {
    success: Type.Literal(false),
    error: Type.String(),
    message: Type.String(),
    details: Type.Optional(Type.Record(Type.String(), Type.Unknown())),
  },
  { title: 'IpamError', ...noExtraFields },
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
  const body = { success: false, error: code, message }
  return JSON.stringify(Object.keys(details).length === 0 ? body : { ...body, details })
}

/** A "clause" says what is wrong with a field of the request. `clause` is null for other kinds of error. */
function detailsOf({ clause, clauses, fields }: ApiError): ErrorFields {
  if (clause !== null) return asSentences(clauses)
  const { field, known, permission } = fields
  // Only errors about an unknown field or parameter list the `known` ones.
  if (known !== undefined) return asSentences({ [String(field)]: 'it is not known here' })
  return permission === undefined ? fields : { ...fields, permission: `ipam:${permission}` }
}

/** Rewords each field's error for this API: `it must be between 0 and 255` becomes `Must be between 0 and 255`. */
function asSentences(clauses: Clauses): Clauses {
  const sentence = (clause: string) => {
    const withoutSubject = clause.replace(/^it (?=must )/, '')
    return withoutSubject.charAt(0).toUpperCase() + withoutSubject.slice(1)
  }
  return Object.fromEntries(
    Object.entries(clauses).map(([field, clause]) => [field, sentence(clause)]),
  )
}
