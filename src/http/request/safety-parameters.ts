// Makes sure that a write never ignores `dry_run` or `if_contents`. Other parameters may be empty, or arrive in a body
// that the route does not read. Ignoring one of these two would carry out a change that the caller meant to prevent.

import { type ApiError, invalidValueError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import type { Route } from '../route.js'
import { checkEncoding, hasBody, readBytes } from './body.js'
import type { Query } from './query.js'

/** These also match spellings such as `dryRun` and `dry-run`, which no route reads. */
const SAFETY_NAME = /^(?:dry[-_]?run|if[-_]?contents)$/i
const DRY_RUN_NAME = /^dry[-_]?run$/i
/** For text of an unknown format, such as a form. It skips a `dry_run` that is followed by `false`. */
const SAFETY_NAME_IN_TEXT = /dry[-_]?run(?![\s"':=]+(?:false|0)\b)|if[-_]?contents/i
const BARE_DRY_RUN = /(?<=^|&)dry_run(?=&|$)/g
/**
 * These fields are not searched. Their keys are user data, so a custom field named `dry_run` is not a parameter, and a
 * client may send it back with the rest of an object.
 */
const USER_MAPS: readonly string[] = ['custom_fields', 'tags']

export class SafetyParameters {
  private constructor(private readonly route: Route) {}

  /** @returns null if the route is not a write */
  static of(route: Route): SafetyParameters | null {
    return route.method === 'GET' || route.method === 'OPTIONS' ? null : new SafetyParameters(route)
  }

  /** @param search the text after `?` @param parse the route's own parser @throws ApiError 400 */
  parseQuery(search: string, parse: (search: string) => Query): Query {
    if (search === '') return parse(search)
    const explicit = search.replace(BARE_DRY_RUN, 'dry_run=true')
    const query = parse(explicit)
    for (const [name, text] of new URLSearchParams(explicit)) {
      if (!SAFETY_NAME.test(name) || declinesDryRun(name, text)) continue
      const isRead = text.trim() !== '' && Object.hasOwn(query, name)
      if (!isRead) throw this.#refusal(name, text)
    }
    return query
  }

  /**
   * Checks a JSON body that the route reads. The route's schema refuses unknown fields in nested objects.
   * @param sent the body as it arrived, because validation drops fields that are null
   * @throws ApiError 400
   */
  checkBody(sent: unknown, query: Query): void {
    for (const item of Array.isArray(sent) ? sent : [sent]) {
      if (!isObject(item)) continue
      for (const name of Object.keys(item)) {
        // In a field that the schema declares, null means unset, as it does in every other optional field.
        const isUnread = SAFETY_NAME.test(name) && !this.#isInBody(name)
        if (isUnread) this.#checkUnreadField(name, item[name], query)
      }
    }
  }

  /**
   * Searches the body of a route that takes none, whatever its Content-Type.
   * @returns null if there is no body to wait for @throws ApiError 400, 413, 415; ClientGone
   */
  checkUnreadBody(call: Call, query: Query): Promise<void> | null {
    const { request, app } = call
    if (this.route.file || !hasBody(request)) return null
    checkEncoding(request)
    // Removing the zero bytes makes UTF-16, which Windows PowerShell writes, searchable too.
    return readBytes(call, app.options.bodyBytesMax).then(bytes =>
      this.#checkUnreadText(bytes.toString('latin1').replaceAll('\0', ''), query),
    )
  }

  #checkUnreadText(text: string, query: Query): void {
    const json = parseJsonObject(text)
    if (json !== null) {
      for (const [name, value] of fieldsAtAnyDepth(json))
        if (SAFETY_NAME.test(name)) this.#checkUnreadField(name, value, query)
      return
    }
    const [name] = SAFETY_NAME_IN_TEXT.exec(text) ?? []
    if (name !== undefined) this.#checkUnreadField(name, '…', query)
  }

  #checkUnreadField(name: string, value: unknown, query: Query): void {
    const isPreviewedAnyway = query.dry_run === true
    const repeatsQuery = query[name] === value
    if (isPreviewedAnyway || repeatsQuery || declinesDryRun(name, value)) return
    throw this.#refusal(name, value)
  }

  #isInBody(name: string): boolean {
    return Object.hasOwn(this.route.body?.properties ?? {}, name)
  }

  #refusal(name: string, value: unknown): ApiError {
    const isInQuery = Object.hasOwn(this.route.query?.properties ?? {}, name)
    const isEmpty = value === null || (typeof value === 'string' && value.trim() === '')
    if (!isInQuery && !this.#isInBody(name))
      return invalidValueError(
        name,
        value,
        'this request does not support it, so nothing was changed',
      )
    const advice = isEmpty ? 'give it a value or leave it out' : 'send it in the query string'
    return invalidValueError(name, value, `${advice}; nothing was changed`)
  }
}

/** `dry_run: false` asks for the real change, so a route may ignore it. */
function declinesDryRun(name: string, value: unknown): boolean {
  const isFalse = typeof value !== 'object' && /^(?:false|0)$/i.test(String(value))
  return isFalse && DRY_RUN_NAME.test(name)
}

type JsonObject = { readonly [name: string]: unknown }

function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null
}

function parseJsonObject(text: string): JsonObject | null {
  try {
    const value: unknown = JSON.parse(text)
    return isObject(value) ? value : null
  } catch {
    return null
  }
}

/** Uses an explicit stack, because recursion would overflow the call stack on deeply nested JSON. */
function* fieldsAtAnyDepth(root: JsonObject): Generator<readonly [string, unknown]> {
  const pending = [root]
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    if (Array.isArray(next)) {
      for (const item of next) if (isObject(item)) pending.push(item)
      continue
    }
    for (const [name, value] of Object.entries(next)) {
      yield [name, value]
      if (isObject(value) && !USER_MAPS.includes(name)) pending.push(value)
    }
  }
}
