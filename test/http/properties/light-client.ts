// A client for tests that send thousands of requests. It is cheaper than `fetch`, and does not ask for compression.
import { once } from 'node:events'
import { Agent, type IncomingHttpHeaders, type IncomingMessage, request } from 'node:http'
import type { Test } from 'tap'

type Reply = {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly text: string
}
type Send = (method: string, path: string, body?: unknown) => Promise<Reply>

/** Sends JSON with the token, and does not check the responses against the OpenAPI document. */
export function lightClient(t: Test, url: string, token: string): Send {
  const agent = new Agent({ keepAlive: true })
  t.teardown(() => agent.destroy())
  return async (method, path, body) => {
    const content = JSON.stringify(body) ?? ''
    const headers = {
      authorization: `Bearer ${token}`,
      'content-type': 'application/json',
      'content-length': Buffer.byteLength(content),
    }
    const sent = request(new URL(path, url), { method, headers, agent })
    const [response] = (await once(sent.end(content), 'response')) as [IncomingMessage]
    let text = ''
    for await (const chunk of response.setEncoding('utf8')) text += chunk
    return { status: response.statusCode ?? 0, headers: response.headers, text }
  }
}
