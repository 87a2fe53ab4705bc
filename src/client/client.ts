// The API's HTTP client. Tries the servers in order until one responds. Every write carries an Idempotency-Key, so it
// can be retried on another server if the connection breaks.
import { escapeControls } from '../lib/index.js'
import { describeTimeout, IdleTimeout } from './idle-timeout.js'
import { parseLossless } from './parse-lossless.js'
import { describeProxyError } from './proxy-error.js'
import { describeConnectionError, type HttpAnswer, mayHaveArrived, send } from './request.js'
import { readTokenFile } from './token-file.js'
import type {
  Answer,
  Api,
  ApiRequest,
  DryRunPath,
  Filters,
  ListPath,
  Method,
  Path,
  TypedRequest,
} from './types/index.js'

export type { Answer, Api, ApiRequest } from './types/index.js'

export type ClientOptions = {
  /** Base URLs such as `http://127.0.0.1:8080`, optionally with a path. Tried in order. */
  readonly servers: readonly string[]
  readonly token?: string | null
  /** A file that holds the token, in place of `token`. Read for each request, as Kubernetes replaces it. */
  readonly tokenFile?: string | null
  /**
   * For the members of one cluster: also goes on to the next after two seconds without a connection, or a 503 that
   * changed nothing, and stays with the one that answered.
   */
  readonly failover?: boolean
  /** How long a server may be silent, before or during its response; default: `timeoutMs`, or 30 seconds. */
  readonly idleTimeoutMs?: number
  /** Timeout per attempt, even while data is arriving; default: none. */
  readonly timeoutMs?: number
  /** Trusted CA certificates in PEM; default: the system's. */
  readonly ca?: string | null
  /** What the user calls `ca`, for the message about an untrusted certificate. */
  readonly caOptionName?: string
  /** Sent as IPAM-Action-Id with every write, so that they are one action in the history, and have one undo. */
  readonly actionId?: string | null
  /** Called for each warning in the answer to a write or a dry run. */
  readonly onWarning?: (warning: Api.Warning) => void
}

/** The server returned an error response. */
export class RefusedError extends Error {
  override readonly name = 'RefusedError'
  constructor(
    readonly status: number,
    message: string,
    /** The path of the refused request. */
    readonly path: string | null = null,
    /** The response's JSON, if it has any. */
    readonly body: unknown = undefined,
    /** The error's code, such as `no-leader`, on every API. */
    readonly reason: string | null = null,
  ) {
    super(message)
  }
}

/** No server answered. */
export class UnreachableError extends Error {
  override readonly name = 'UnreachableError'
  /** @param timedOut a server was too slow, rather than absent; it may have received the request */
  constructor(
    message: string,
    readonly timedOut = false,
  ) {
    super(message)
  }
}

/** A streaming response. */
export type Stream = {
  header(name: string): string | null
  /** Throws UnreachableError if the response is cut short. */
  readonly body: AsyncIterable<Uint8Array>
}

/** Reading the body throws UnreachableError if it is cut short or times out. */
type Response = Omit<HttpAnswer, 'body'> & Pick<Stream, 'body'>

const DRY_RUN_PREFIX = '/dry-run'
const PAGE_ROWS = 1000
const TIMEOUT_MS = 30_000
/** Enough for one lost packet. A machine that is switched off refuses nothing. */
const CONNECT_TIMEOUT_MS = 2_000

export class Client {
  readonly #options: ClientOptions
  readonly #servers: string[]
  /** The server that sent the latest response. Without `failover`, `server` may be one that is down. */
  protected lastResponder = ''

  constructor(options: ClientOptions) {
    this.#options = options
    this.#servers = [...options.servers]
  }

  /** The server that is asked first. */
  get server(): string {
    return this.#servers[0] ?? ''
  }

  /** A client for the same servers with a different token. */
  withToken(token: string | null): Client {
    return new Client({ ...this.#options, servers: this.#servers, token, tokenFile: null })
  }

  /** Moves the first server to the end of the list. @returns false if there is only one */
  rotateServer(): boolean {
    this.#servers.push(...this.#servers.splice(0, 1))
    return this.#servers.length > 1
  }

  /** @returns the parsed body; undefined for 204. @throws RefusedError, UnreachableError */
  async call<M extends Method, P extends Path<M>>(
    request: TypedRequest<M, P>,
  ): Promise<Answer<M, P>> {
    return (await this.callWithHeaders<Answer<M, P>>(request as ApiRequest)).answer
  }

  /** What a request that takes `dry_run` would do to networks. @throws RefusedError, as the real request would */
  async dryRun<M extends Method, P extends DryRunPath<M>>(
    request: TypedRequest<M, P>,
  ): Promise<Api.DryRun> {
    const { query, ...others } = request as ApiRequest
    const asked = { ...others, query: { ...query, dry_run: true } }
    return (await this.callWithHeaders<Api.DryRun>(asked)).answer
  }

  /**
   * Asks whether a write would succeed, and changes nothing.
   * @returns its warnings; null if the request has no dry run
   * @throws RefusedError, as the real request would
   */
  async check(request: ApiRequest): Promise<readonly Api.Warning[] | null> {
    try {
      return (await this.preview<Pick<Api.DryRun, 'warnings'>>(request)).warnings ?? []
    } catch (error) {
      if (error instanceof RefusedError && error.reason === 'no-dry-run') return null
      throw error
    }
  }

  /**
   * Like `check`, but returns the whole answer, such as the address that would be allocated.
   * @throws RefusedError, as the real request would, or if the request has no dry run
   */
  async preview<Body = unknown>(request: ApiRequest): Promise<Body> {
    try {
      const path = `${DRY_RUN_PREFIX}${request.path}`
      return (await this.callWithHeaders<Body>({ ...request, path })).answer
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error
      throw new RefusedError(error.status, error.message, request.path, error.body, error.reason)
    }
  }

  /**
   * Like `call`, but for any path, and also returns the status and the IPAM-Revision and Link headers.
   * @param read consumes the body of a successful response; by default, it is parsed as a whole
   */
  async callWithHeaders<Body = unknown>(
    request: ApiRequest,
    read?: (body: Stream['body']) => Promise<Body>,
  ): Promise<{ answer: Body; status: number; revision: number; link: string }> {
    const timeoutMs = request.timeoutMs ?? this.#options.timeoutMs
    const idleMs = this.#options.idleTimeoutMs ?? timeoutMs ?? TIMEOUT_MS
    const response = await this.#send(request, () => new IdleTimeout(idleMs, timeoutMs))
    if (response.status >= 300) throw refusedError(request, response, await textOf(response))
    const revision = Number(response.headers['ipam-revision'] ?? 0)
    const answer = await (read === undefined ? jsonOf(response) : read(response.body))
    const { onWarning } = this.#options
    // In the body of a read, `warnings` is data. A read that previews a change sends its warnings in the header.
    const written = request.method === 'GET' ? undefined : answer
    for (const warning of warningsOf(response, written)) onWarning?.(warning)
    return {
      answer: answer as Body,
      status: response.status,
      revision,
      link: String(response.headers.link ?? ''),
    }
  }

  /** Fetches every page of a paginated list. @param params for a path that has some */
  async fetchAllPages<P extends ListPath>(
    path: P,
    filters?: Filters<P>,
    params: ApiRequest['params'] = {},
  ): Promise<Answer<'GET', P>> {
    const pages: unknown[] = await Array.fromAsync(this.fetchPages(path, filters, params))
    return pages.flat() as Answer<'GET', P>
  }

  /** Like `fetchAllPages`, but yields one page at a time. */
  async *fetchPages<P extends ListPath>(
    path: P,
    filters?: Filters<P>,
    params: ApiRequest['params'] = {},
  ): AsyncGenerator<Answer<'GET', P>> {
    for (let next: ApiRequest['query'] | null = { limit: PAGE_ROWS }; next !== null;) {
      const query: NonNullable<ApiRequest['query']> = {
        ...(filters as ApiRequest['query']),
        ...next,
      }
      const { answer, link } = await this.callWithHeaders<Answer<'GET', P>>({
        method: 'GET',
        path,
        params,
        query,
      })
      yield answer
      next = nextPageQuery(link)
    }
  }

  /** Returns the response as a stream. @throws RefusedError, UnreachableError */
  async open(request: ApiRequest, signal: AbortSignal): Promise<Stream> {
    const response = await this.#send(request, () => signal)
    if (response.status >= 300) throw refusedError(request, response, await textOf(response))
    const header = (name: string) => response.headers[name]?.toString() ?? null
    return { header, body: response.body }
  }

  /** @param newLimit called for each server, so that one that hangs does not use up the time of the others */
  async #send(request: ApiRequest, newLimit: () => IdleTimeout | AbortSignal): Promise<Response> {
    const { method } = request
    const { ca = null, caOptionName, failover = false } = this.#options
    const body = request.file ?? (request.body === undefined ? null : JSON.stringify(request.body))
    const failures: string[] = []
    let timedOut = false
    // Every attempt uses the same Idempotency-Key, as a server that did not respond may have applied the write.
    const headers = this.#headers(request)
    const servers = [...this.#servers]
    let refusal: { readonly server: string; readonly error: RefusedError } | null = null
    let doubted: string | null = null
    for (const server of servers) {
      const limit = newLimit()
      const idle = limit instanceof IdleTimeout ? limit : null
      const signal = limit instanceof IdleTimeout ? limit.signal : limit
      if (signal.aborted) break
      const hasNext = failover && server !== servers.at(-1)
      const connectTimeoutMs = hasNext ? CONNECT_TIMEOUT_MS : undefined
      try {
        const sent = { method, headers, body, signal, ca, connectTimeoutMs }
        const answer = await send(urlOf(server, request), sent)
        this.lastResponder = server
        const response = {
          ...answer,
          body: chunksOf(idle?.watch(answer.body) ?? answer.body, signal),
        }
        if (response.status !== 503 || (!failover && doubted === null)) {
          if (failover) this.#prefer(server)
          return response
        }
        refusal = { server, error: refusedError(request, response, await textOf(response)) }
        const { body: details, reason } = refusal.error
        const isUnchanged = reason === 'no-leader' || Object(details).outcome === 'known'
        // Any other node would take as long, or could hide that the write may yet be applied.
        if (!failover || !isUnchanged || reason === 'timeout') break
      } catch (error) {
        idle?.stop()
        failures.push(`${server}: ${describeConnectionError(error, server, caOptionName)}`)
        timedOut ||= signal.aborted
        if (method !== 'GET' && mayHaveArrived(error)) doubted = server
      }
    }
    if (refusal === null)
      throw new UnreachableError(`no server answered (${failures.join('; ')})`, timedOut)
    if (failover) this.#prefer(refusal.server)
    throw doubted === null ? refusal.error : inDoubt(refusal.error, doubted)
  }

  #prefer(server: string): void {
    this.#servers.push(...this.#servers.splice(0, this.#servers.indexOf(server)))
  }

  #headers(request: ApiRequest): Record<string, string> {
    const headers: Record<string, string> = { accept: 'application/json' }
    const { tokenFile, actionId } = this.#options
    const token = tokenFile == null ? this.#options.token : readTokenFile(tokenFile)
    if (token != null) headers.authorization = `Bearer ${token}`
    if (request.method !== 'GET')
      headers['idempotency-key'] = request.idempotencyKey ?? crypto.randomUUID()
    if (request.method !== 'GET' && actionId != null) headers['ipam-action-id'] = actionId
    if (request.requestTimeoutSeconds !== undefined)
      headers['request-timeout'] = String(request.requestTimeoutSeconds)
    if (request.body !== undefined) headers['content-type'] = 'application/json'
    if (request.file !== undefined)
      headers['content-type'] = request.fileType ?? 'application/octet-stream'
    if (request.ifMatch !== undefined) headers['if-match'] = `"${request.ifMatch}"`
    if (request.prefer !== undefined) headers.prefer = request.prefer
    return headers
  }
}

/** The node that says "nothing was changed" does not know that another one got the write. */
function inDoubt({ status, path, body, reason }: RefusedError, server: string): RefusedError {
  const message = `${server} was sent the change but did not answer, and no other node can take it now. Whether it was made is unknown (${status})`
  return new RefusedError(status, message, path, { ...Object(body), outcome: 'unknown' }, reason)
}

/** An answer without an object for a body has them in a header. */
function warningsOf({ headers }: Response, answer: unknown): readonly Api.Warning[] {
  const header = headers['ipam-warnings']
  if (typeof header === 'string') return JSON.parse(header)
  const { warnings } = (answer ?? {}) as { readonly warnings?: unknown }
  return Array.isArray(warnings) ? warnings.filter(one => typeof one?.message === 'string') : []
}

async function jsonOf(response: Response): Promise<unknown> {
  const text = await textOf(response)
  return text === '' ? undefined : parseLossless(text)
}

/** @throws UnreachableError if the response is cut short */
async function textOf(response: Response): Promise<string> {
  const chunks: Uint8Array[] = []
  for await (const chunk of response.body) chunks.push(chunk)
  return Buffer.concat(chunks).toString()
}

async function* chunksOf(body: Stream['body'], signal: AbortSignal): AsyncIterable<Uint8Array> {
  try {
    yield* body
  } catch (error) {
    // Node reports the client's own abort as ECONNRESET, which would blame the server.
    const timeout = describeTimeout(signal)
    if (timeout !== null)
      throw new UnreachableError(`the response is incomplete (${timeout})`, true)
    throw new UnreachableError(`the response was cut off (${describeConnectionError(error)})`)
  }
}

/** Keeps the path prefix of a server behind a proxy. */
function urlOf(server: string, { path, params, query }: ApiRequest): URL {
  for (const [name, value] of Object.entries(params ?? {}))
    path = path.replace(`{${name}}`, encodeURIComponent(value))
  const url = new URL(server.replace(/\/+$/, '') + path)
  for (const [name, value] of Object.entries(query ?? {})) {
    if (value !== undefined) url.searchParams.set(name, String(value))
  }
  return url
}

function refusedError(
  { path, method }: ApiRequest,
  { status, headers }: Response,
  text: string,
): RefusedError {
  let message = text.trim()
  let body: unknown
  try {
    body = JSON.parse(text)
    message = messageOf(body as object) ?? message
  } catch {
    if (headers['ipam-node'] === undefined) message = describeProxyError(status, method, message)
  }
  const reason = headers['ipam-reason'] ?? Object(body).reason
  return new RefusedError(
    status,
    `${escapeControls(message) || 'refused'} (${status})`,
    path,
    body,
    typeof reason === 'string' ? reason : null,
  )
}

/** Each endpoint group has its own error envelope: {error}, {detail}, {message} or {error: {message}}. */
function messageOf(body: {
  readonly error?: unknown
  readonly detail?: unknown
  readonly message?: unknown
}): string | null {
  const { error, detail, message } = body
  if (typeof error === 'object' && error !== null) return messageOf(error)
  return [message, detail, error].find(text => typeof text === 'string') ?? null
}

/** The query of the next page, from a `Link` header; null on the last page. */
export function nextPageQuery(link: string): Record<string, string> | null {
  const query = /\?([^>]*)>; rel="next"/.exec(link)?.[1]
  return query === undefined ? null : Object.fromEntries(new URLSearchParams(query))
}
