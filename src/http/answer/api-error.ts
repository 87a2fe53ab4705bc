// An error to report to the client. Each of the server's APIs renders it in its own format.
import { asReason, type Reason, type Why } from '../../lib/index.js'

export type ErrorFields = {
  readonly [name: string]: string | number | boolean | null | object
}

/** Field name → a clause that says what is wrong with it, such as 'it must be a whole number'. */
export type Clauses = { readonly [field: string]: string }

export class ApiError extends Error {
  override readonly name = 'ApiError'
  /** What is wrong with the request field named in `fields.field`. */
  readonly clause: Reason | null
  #why: Reason | null = null
  #clauses: () => Clauses = () => ({})
  /**
   * @param reason the machine-readable error type, in kebab case: 'network-not-found'
   * @param message a full sentence for people, naming the value that was wrong
   * @param fields extra JSON fields of the error body; must not be called error, code or reason
   * @param headers a flat name/value list
   * @param clause such as 'it must be a whole number'
   */
  constructor(
    readonly status: number,
    readonly reason: string,
    message: string,
    readonly fields: ErrorFields = {},
    readonly headers: readonly string[] = [],
    clause: Why | null = null,
  ) {
    super(message)
    this.clause = clause === null ? null : asReason(clause)
  }

  /** Names the reason within the message, for an error that has no `clause`. */
  withWhy(why: Why | null): this {
    this.#why = why === null ? null : asReason(why)
    return this
  }

  get why(): Reason | null {
    return this.#why ?? this.clause
  }

  /** @param clauses lists all invalid fields, for APIs that report more than the first */
  withClauses(clauses: () => Clauses): this {
    this.#clauses = clauses
    return this
  }

  get clauses(): Clauses {
    return this.clause === null
      ? {}
      : { [String(this.fields.field)]: this.clause.text, ...this.#clauses() }
  }
}

export const HISTORY_DAMAGED_MESSAGE = 'The history on this node is damaged; ask another node.'

/** 400 about one named field and the value it had. */
export function invalidValueError(field: string, value: unknown, why: Why): ApiError {
  const message = `Invalid value ${quoted(value)} for ${field}: ${asReason(why).text}.`
  return new ApiError(400, 'invalid', message, { field, value: valueField(value) }, [], why)
}

/** Like `invalid`, but does not echo the value. */
export function invalidSecret(field: string, why: Why): ApiError {
  return new ApiError(
    400,
    'invalid',
    `Invalid value for ${field}: ${asReason(why).text}.`,
    { field },
    [],
    why,
  )
}

const QUOTED_CHARS_MAX = 100

/** The error's `value` field: short strings unchanged, anything else as truncated JSON. */
function valueField(value: unknown): string {
  const isShort = typeof value === 'string' && value.length <= QUOTED_CHARS_MAX
  return isShort ? withoutUserInfo(value) : quoted(value)
}

/** A client's value as truncated JSON, for error messages. Passwords in URLs and in nested fields are left out. */
export function quoted(value: unknown): string {
  const text = jsonPrefix(value, QUOTED_CHARS_MAX)
  return text.length <= QUOTED_CHARS_MAX ? text : `${text.slice(0, QUOTED_CHARS_MAX)}…`
}

/**
 * At least the first `charsMax` characters of the JSON. JSON.stringify would overflow the stack on deep nesting; here
 * `charsMax` limits the depth.
 */
function jsonPrefix(value: unknown, charsMax: number): string {
  if (typeof value === 'string') return JSON.stringify(withoutUserInfo(value))
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? String(value)
  const isList = Array.isArray(value)
  let text = isList ? '[' : '{'
  // Naming all items of a long list would take seconds.
  for (const name of Object.keys(isList ? value.slice(0, charsMax) : value)) {
    if (text.length > charsMax) break
    if (text.length > 1) text += ','
    if (!isList) text += `${JSON.stringify(name)}:`
    const member = (value as { readonly [name: string]: unknown })[name]
    text += jsonPrefix(name.endsWith('password') ? '…' : member, charsMax - text.length)
  }
  return text + (isList ? ']' : '}')
}

/** Cuts to the last `@`, as a password that is not percent-encoded may hold any character. */
function withoutUserInfo(text: string): string {
  const [start, end] = [text.indexOf('://'), text.lastIndexOf('@')]
  return start === -1 || end < start ? text : `${text.slice(0, start)}://…${text.slice(end)}`
}
