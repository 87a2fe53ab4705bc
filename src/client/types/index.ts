// The request and the answer of each method and path. Only types, and none of Node's: the console imports this
// folder, and the package ships its files as declarations.
import type { Paths } from './paths.js'
import type { DryRun } from './schemas.js'

export type * as Api from './schemas.js'

export type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'

/** The paths that have this method, as the OpenAPI document writes them: `/api/v1/networks/{id}`. */
export type Path<M extends Method> = {
  [P in keyof Paths]: M extends keyof Paths[P] ? P : never
}[keyof Paths]

type Operation<M extends Method, P extends keyof Paths> = Paths[P][M & keyof Paths[P]]

/** Of the real request: `Client.dryRun` gives the answer to `dry_run`. */
export type Answer<M extends Method, P extends keyof Paths> =
  Operation<M, P> extends { answer: infer Body } ? Exclude<Body, DryRun> : never

/** A request with the `params`, `query` and `body` that its method and path take. */
export type TypedRequest<M extends Method, P extends keyof Paths> = {
  readonly method: M
  readonly path: P
} & NoInfer<Omit<Operation<M, P>, 'answer'>> &
  RequestOptions

/** The paths that take `dry_run` with this method. */
export type DryRunPath<M extends Method> = {
  [P in Path<M>]: Operation<M, P> extends { answer: infer Body }
    ? DryRun extends Body
      ? P
      : never
    : never
}[Path<M>]

/** The paths that answer with a bare list and take a `limit`. */
export type ListPath = {
  [P in Path<'GET'>]: Answer<'GET', P> extends readonly unknown[]
    ? 'limit' extends keyof Filters<P>
      ? P
      : never
    : never
}[Path<'GET'>]

export type Filters<P extends keyof Paths> =
  Operation<'GET', P> extends { query?: infer Query } ? Query : never

export type RequestOptions = {
  readonly ifMatch?: string | number | undefined
  /** Sent as the header Prefer, which a server may ignore. */
  readonly prefer?: string | undefined
  /** Default: a new one for each call. */
  readonly idempotencyKey?: string
  /** Sent as Request-Timeout. */
  readonly requestTimeoutSeconds?: number
  /** Timeout per attempt; default: the client's. */
  readonly timeoutMs?: number
}

/** A request that the compiler does not check against the OpenAPI document. */
export type ApiRequest = RequestOptions & {
  readonly method: Method
  readonly path: string
  /** The values of the path's `{names}`. */
  readonly params?: { readonly [name: string]: string | number }
  readonly query?: { readonly [name: string]: string | number | boolean | undefined }
  readonly body?: unknown
  /** Sent instead of `body`. */
  readonly file?: Uint8Array
  /** Content-Type of `file`; default: application/octet-stream. */
  readonly fileType?: string
}
