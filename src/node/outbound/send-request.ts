// Sends one request to an identity provider, directly or through the proxy, and reads the whole response. Redirects
// are not followed.
import { once } from 'node:events'
import {
  type Agent,
  type IncomingHttpHeaders,
  type IncomingMessage,
  request as requestPlain,
} from 'node:http'
import { request as requestSecure } from 'node:https'
import { NODE_REQUEST_HEADER, orAborted } from '../../lib/index.js'
import type { Outbound } from './outbound.js'

const BYTES_MAX = 1024 * 1024

export type ProviderRequest = {
  readonly signal: AbortSignal
  readonly method?: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: Buffer
  /** Certificates in PEM that are trusted for the destination instead of those of the system. */
  readonly ca?: string
}

export type ProviderResponse = {
  readonly statusCode: number
  readonly headers: IncomingHttpHeaders
  readonly body: Buffer
}

/** @throws an Error whose message is meant for the log, or the reason of the request's signal */
export function sendRequest(
  url: URL,
  request: ProviderRequest,
  outbound: Outbound,
): Promise<ProviderResponse> {
  // Node's global agent is avoided, because NODE_USE_ENV_PROXY would give it a proxy.
  return outbound.isProxied(url)
    ? outbound.throughProxy(url, request.signal, agent => exchange(url, request, agent))
    : orAborted(exchange(url, request, false), request.signal)
}

async function exchange(
  url: URL,
  { body: sent, ...options }: ProviderRequest,
  agent: Agent | false,
): Promise<ProviderResponse> {
  const open = url.protocol === 'https:' ? requestSecure : requestPlain
  const headers = { ...options.headers, [NODE_REQUEST_HEADER]: '1' }
  const request = open(url, { ...options, headers, agent })
  // Once the response has begun, reading it reports the same error.
  request.on('error', () => {})
  try {
    const [response] = (await once(request.end(sent), 'response')) as [IncomingMessage]
    let body = Buffer.alloc(0)
    for await (const chunk of response) {
      body = Buffer.concat([body, chunk])
      if (body.length > BYTES_MAX) throw new Error('the answer is longer than 1 MiB')
    }
    return { statusCode: response.statusCode ?? 0, headers: response.headers, body }
  } finally {
    request.destroy()
  }
}
