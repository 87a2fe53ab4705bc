// HTTP requests using node:http(s) instead of `fetch`, which would add about 50% to Node's startup time.
import type { ClientRequest, IncomingHttpHeaders, IncomingMessage, RequestOptions } from 'node:http'
import { addressCheckFor } from '../lib/index.js'

export type HttpRequest = {
  readonly method: string
  readonly headers: Readonly<Record<string, string>>
  readonly body: string | Uint8Array | null
  readonly signal: AbortSignal
  /** Certificates in PEM that are trusted instead of those of the system. */
  readonly ca: string | null
  /** How long a new connection may take, with its TLS handshake; default: as long as `signal` allows. */
  readonly connectTimeoutMs?: number | undefined
}

export type HttpAnswer = {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly body: IncomingMessage
}

const REDIRECTS_MAX = 5
const METHOD_PRESERVING_REDIRECTS = new Set([307, 308])

/** Follows redirects, dropping the Authorization header if the origin changes. */
export async function send(url: URL, request: HttpRequest): Promise<HttpAnswer> {
  let target = url
  let headers = request.headers
  for (let redirectsLeft = REDIRECTS_MAX; ; redirectsLeft--) {
    const answer = await sendOnce(target, { ...request, headers })
    const { location } = answer.headers
    const isFollowed = request.method === 'GET' || METHOD_PRESERVING_REDIRECTS.has(answer.status)
    const isRedirection = answer.status >= 300 && answer.status < 400 && location !== undefined
    if (!isRedirection || !isFollowed || redirectsLeft === 0) return answer
    answer.body.resume()
    const next = new URL(location, target)
    if (next.origin !== target.origin) {
      const { authorization: _secret, ...others } = headers
      headers = others
    }
    target = next
  }
}

async function sendOnce(url: URL, request: HttpRequest): Promise<HttpAnswer> {
  const { request: open } =
    url.protocol === 'https:' ? await import('node:https') : await import('node:http')
  const { method, signal, ca, body } = request
  const headers: Record<string, string> = { ...request.headers }
  if (body !== null) headers['content-length'] = String(Buffer.byteLength(body))
  const options: RequestOptions & { ca?: string } = {
    method,
    headers,
    signal,
    ...addressCheckFor(url.hostname),
  }
  if (ca !== null) options.ca = ca
  return new Promise((resolve, reject) => {
    const attempt = (isFirst: boolean) => {
      const outgoing = open(url, options)
      if (request.connectTimeoutMs !== undefined)
        limitConnecting(outgoing, request.connectTimeoutMs)
      outgoing.once('response', response =>
        resolve({ status: response.statusCode ?? 0, headers: response.headers, body: response }),
      )
      outgoing.once('error', (error: NodeJS.ErrnoException) => {
        // Retry once if the server had closed the keep-alive connection.
        if (isFirst && outgoing.reusedSocket && error.code === 'ECONNRESET') attempt(false)
        else reject(error)
      })
      outgoing.end(body ?? undefined)
    }
    attempt(true)
  })
}

function limitConnecting(outgoing: ClientRequest, timeoutMs: number): void {
  outgoing.once('socket', socket => {
    if (outgoing.reusedSocket) return
    const giveUp = () =>
      outgoing.destroy(
        Object.assign(new Error('no connection'), { code: 'ETIMEDOUT', syscall: 'connect' }),
      )
    const timer = setTimeout(giveUp, timeoutMs)
    socket.once(outgoing.protocol === 'https:' ? 'secureConnect' : 'connect', () =>
      clearTimeout(timer),
    )
    outgoing.once('close', () => clearTimeout(timer))
  })
}

/** Whether the server may have got the request, although it ended in this error. */
export function mayHaveArrived(error: unknown): boolean {
  const { code = '', name } = error as NodeJS.ErrnoException
  return ['ECONNRESET', 'EPIPE'].includes(code) || name === 'AbortError' || name === 'TimeoutError'
}

/** A human-readable cause of a connection error. @param server the server's URL */
export function describeConnectionError(
  error: unknown,
  server = '',
  caOptionName = 'the option ca',
): string {
  const { code = '', message, name } = error as NodeJS.ErrnoException
  if (name === 'AbortError' || name === 'TimeoutError') return 'no answer in time'
  if (code === 'EPROTO' && message.includes('wrong version number'))
    return 'it does not speak TLS: try http://'
  if (code.startsWith('HPE_')) return 'the response is not HTTP: try https://'
  if (code === 'ECONNRESET' && server.startsWith('http:'))
    return 'it closed the connection; if it speaks TLS, try https://'
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return describeHostnameMismatch(error as HostnameMismatchError)
  if (code === 'CERT_HAS_EXPIRED') return 'its certificate has expired, and must be renewed there'
  if (code === 'CERT_NOT_YET_VALID')
    return "its certificate is not valid yet; or this machine's clock is behind"
  if (isCertificateError(code))
    return `its certificate is not trusted, ${code}: ${caOptionName} names its CA`
  return code === '' ? message : code
}

/** Fields of Node's ERR_TLS_CERT_ALTNAME_INVALID error. */
type HostnameMismatchError = {
  readonly host: string
  readonly cert: { readonly subjectaltname?: string; readonly subject: { readonly CN?: string } }
}

function describeHostnameMismatch({
  host,
  cert: { subjectaltname, subject },
}: HostnameMismatchError): string {
  const names = subjectaltname?.replaceAll(/(?:DNS|IP Address):/g, '') ?? subject.CN ?? 'nobody'
  return `its certificate is for ${names}, not for ${host}: ask for it by that name`
}

function isCertificateError(code: string): boolean {
  return /^(CERT_|DEPTH_ZERO_|SELF_SIGNED_|UNABLE_TO_(GET_ISSUER|VERIFY))/.test(code)
}
