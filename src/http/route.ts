// Declarative route definitions: path, inputs and responses. They drive validation and the OpenAPI document.

import type { Static, TObject, TProperties, TSchema } from '@sinclair/typebox'
import type { Permission as LedgerPermission, Result } from '../ledger/index.js'
import { activities, type UuidKind } from '../lib/index.js'
import type { Call } from './call.js'
import type { AnswerHeader, RequestHeader } from './header-table.js'
import type { QueryParser } from './request/query.js'
import type { Shown } from './request/read-only-fields.js'

/** OPTIONS needs a route only if it returns more than the allowed methods. */
export type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE' | 'OPTIONS'
/** The permission a token must grant; `open` requires no token. */
export type Permission = 'open' | LedgerPermission

export type Answer = {
  readonly status: number
  /** JSON text; null = no body. */
  readonly body: string | null
  /** The encoded JSON of a large page, which is sent in place of `body`. It is counted in `call.memory`. */
  readonly parts?: Uint8Array[]
  /** Extra headers, as a flat name/value list. */
  readonly headers?: readonly string[]
}

/** A static page or one of its assets. */
export type PageAnswer = {
  readonly status: number
  readonly body: string | Buffer
  readonly type: string
  /** Extra headers, as a flat name/value list. */
  readonly headers: readonly string[]
}

/** Documents one response status of a route. */
export type AnswerNote = {
  readonly description: string
  /** Schema of the JSON body. */
  readonly schema?: TSchema
  /** Media type of a text body, sent instead of JSON or offered as an alternative. */
  readonly type?: string
  /** Media types of files the client may request instead. */
  readonly files?: readonly string[]
}

/** What a route knows about the node while it is still starting. */
export type Starting = {
  /** Why the node is not serving yet, as a phrase for error messages. */
  readonly why: string
  readonly mode: 'cluster' | 'standalone'
  readonly version: string
  readonly uptimeMs: number
  /** Milliseconds since 1970. */
  readonly timeMs: number
}

/** A response sent while the node is still starting. */
export type EarlyAnswer = {
  readonly status: number
  readonly body: string
  /** Default: JSON. */
  readonly type?: string
}

/**
 * Makes the UUID by which `/ipam` identifies an entity; it differs between clusters.
 * @param id the internal numeric id
 */
export type MakeUuid = (kind: UuidKind, id: number) => string
/** An example for the OpenAPI document. The examples must work when sent in document order to a fresh system. */
export type Example<Value> = Value | ((uuid: MakeUuid) => Value)

/** Custom parsing, for APIs whose clients expect different rules. The schemas then serve only as documentation. */
export type Reader = {
  /** @param search the text after `?` @throws ApiError 400 */
  readonly query: QueryParser
  /** @throws ApiError 400 */
  readonly body: (sent: unknown) => unknown
}

type RouteMetadata = {
  readonly method: Method
  /** The canonical path first, then its aliases; `:name` is a parameter. */
  readonly paths: readonly [string, ...string[]]
  /** operationId in the OpenAPI document. */
  readonly id: string
  /** The group it is listed under in the OpenAPI document. */
  readonly tag: string
  readonly summary: string
  readonly description?: string
  readonly permission: Permission
  /**
   * The route respects grants and token scopes. It may therefore be used by confined callers (members and scoped
   * tokens), and by users who have the permission through a grant but not through their role. Other routes answer these
   * callers with 403. The handler must read only through `call.view`, and must share no cache between callers.
   */
  readonly scoped?: true
  /**
   * Accepts the read consistency parameters `level`, `freshness` and `min_revision`. With `true`, the handler is called
   * once this node's state is as recent as they require. With `in-handler`, the handler calls `awaitRead` itself, for
   * example because it validates its input first.
   */
  readonly reads?: boolean | 'in-handler'
  /** Whether the documentation lists If-None-Match and 304. Default: true for a read whose path ends with `/:id`. */
  readonly tagged?: boolean
  /** Concerns only this node: it submits no command and accepts no read consistency level. */
  readonly direct?: true
  /** Clients that are not local need an admin token, even with `auth.core: open`. */
  readonly guarded?: true
  /** Every client needs a token, even with `auth.core: open`. */
  readonly signedIn?: true
  /** The key in the node's data directory may take the place of an admin's token; see `access/backup-key.ts`. */
  readonly takesBackupKey?: true
  /**
   * Whether this request may send a permanent API token as the password of Basic authentication. Never allow that for a
   * write: browsers resend Basic credentials automatically, which would permit cross-site request forgery.
   */
  readonly takesBasic?: (call: Call) => boolean
  /** Exempt from rate limits. */
  readonly unlimited?: true
  /** Name of an additional rate limit, one of those that the route's API defines. */
  readonly limit?: string
  /**
   * Reads the current resource, so that an update may send its read-only fields back unchanged. Needed only if the path
   * has no GET route.
   */
  readonly shown?: Shown
  /** Responds while the node is starting. Without it, requests wait until the node has started. */
  readonly whileStarting?: (starting: Starting) => EarlyAnswer
  /** Like `whileStarting`, for a static page, which is read from disk and gets the security headers of pages. */
  readonly pageWhileStarting?: (url: string, acceptEncoding: string) => Promise<PageAnswer>
  /** The body is a file, which the handler reads itself. */
  readonly file?: true
  /** Replaces schema validation of the query and body. */
  readonly reader?: Reader
  /**
   * Can be sent under `/dry-run`. The handler then ends at its first accepted command, so it must have no other effect
   * before that, and must add its own warnings before it submits. With `answers`, the handler submits nothing while
   * `access.rehearsal` is set, and its own answer is sent.
   */
  readonly previewable?: true | 'answers'
  /** What the answer under `/dry-run` says about the result that the command would have. */
  readonly previewFields?: (call: Call, result: Result, body: unknown) => object
  /** Accepts If-Match. */
  readonly conditional?: boolean
  /**
   * For the documentation: the request headers that the route reads, in addition to those that
   * operations/header-rules.ts derives from its definition.
   */
  readonly takes?: readonly RequestHeader[]
  /** Like `takes`, for the headers of a successful response. */
  readonly sends?: readonly AnswerHeader[]
  /** Example value of the path's last parameter; also used for longer paths that start with this one. */
  readonly exampleId?: Example<string>
  /** OpenAPI links: operationId → its parameters, as expressions over this route's response. */
  readonly links?: { readonly [id: string]: { readonly [parameter: string]: string } }
  /** Schemas that the route no longer uses. They stay in the OpenAPI document, as clients name types after them. */
  readonly formerSchemas?: readonly TSchema[]
  /** Schemas of a stream's events. OpenAPI cannot attach them to the response, so they appear only as components. */
  readonly eventSchemas?: readonly TSchema[]
  readonly answers: { readonly [status: number]: AnswerNote }
}

export type RouteSpec<Query extends TProperties, Body extends TSchema> = RouteMetadata & {
  readonly query?: TObject<Query>
  readonly body?: Body
  /** A request without a body is fine; the handler gets an empty object. */
  readonly bodyOptional?: boolean
  readonly example?: Example<Static<Body>>
  /** @returns null if the handler has sent the response itself */
  readonly handle: (
    call: Call,
    input: { readonly query: Static<TObject<Query>>; readonly body: Static<Body> },
  ) => Promise<Answer | null> | Answer | null
}

/** A RouteSpec without its type parameters. */
export type Route = RouteMetadata & {
  readonly query: TObject | null
  readonly body: TSchema | null
  readonly bodyOptional: boolean
  readonly example?: Example<unknown>
  readonly handle: (
    call: Call,
    input: { readonly query: unknown; readonly body: unknown },
  ) => Promise<Answer | null> | Answer | null
}

export function defineRoute<Query extends TProperties, Body extends TSchema>(
  spec: RouteSpec<Query, Body>,
): Route {
  return {
    ...spec,
    query: (spec.query as TObject | undefined) ?? null,
    body: spec.body ?? null,
    bodyOptional: spec.bodyOptional ?? false,
    handle: spec.handle as Route['handle'],
  }
}

/** Calls the handler. With `reads: true`, it first waits until this node can serve the requested consistency level. */
export function answerOf(
  route: Route,
  call: Call,
  input: Parameters<Route['handle']>[1],
): ReturnType<Route['handle']> {
  const handle = (): ReturnType<Route['handle']> => {
    activities.switchTo(call.access.activity)
    return route.handle(call, input)
  }
  return route.reads === true ? call.awaitRead().then(handle) : handle()
}
