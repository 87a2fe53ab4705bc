// The `fetch` with which single sign-on reaches its provider.
import { NODE_REQUEST_HEADER } from '../../lib/index.js'
import type { Outbound } from './outbound.js'
import { sendRequest } from './send-request.js'

type Fetch = (url: string, options: object) => Promise<Response>

/** Like the global `fetch`, the result throws a TypeError if the provider gave no answer. */
export function providerFetch(outbound: Outbound): Fetch {
  return async (url, options) => {
    try {
      // Without the option, the global `fetch` is used, so that NODE_USE_ENV_PROXY has its effect.
      return await (outbound.hasProxy
        ? fetchWith(outbound, url, options)
        : fetchMarked(url, options))
    } catch (error) {
      const advice = outbound.adviceFor(error)
      const message = advice === null ? 'no answer' : `no answer (${advice})`
      throw new TypeError(message, { cause: error })
    }
  }
}

function fetchMarked(url: string, options: RequestInit): Promise<Response> {
  const headers = new Headers(options.headers)
  headers.set(NODE_REQUEST_HEADER, '1')
  return fetch(url, { ...options, headers })
}

async function fetchWith(outbound: Outbound, url: string, options: RequestInit): Promise<Response> {
  const request = new Request(url, options)
  const { statusCode, headers, body } = await sendRequest(
    new URL(url),
    {
      method: request.method,
      headers: Object.fromEntries(request.headers),
      body: Buffer.from(await request.arrayBuffer()),
      // The request's own signal stops following the caller's once the request is garbage-collected.
      signal: options.signal ?? request.signal,
    },
    outbound,
  )
  return new Response(body.length === 0 ? null : body, {
    status: statusCode,
    headers: Object.entries(headers).map(([name, value]) => [name, String(value)]),
  })
}
