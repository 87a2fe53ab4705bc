// Fetches the public keys of a workload issuer. Redirects are not followed: only the configured URL is trusted.
import { once } from 'node:events'
import { get as getPlain, type IncomingMessage } from 'node:http'
import { get as getSecure } from 'node:https'
import type { KeysSource } from '../auth/index.js'

/** A client's request waits for the fetch. */
const TIMEOUT_MS = 3000
const BYTES_MAX = 1024 * 1024

/** @returns the parsed JSON @throws an Error whose message is meant for the log */
export async function fetchKeys({ keysUrl, ca }: KeysSource): Promise<unknown> {
  const url = new URL(keysUrl)
  const signal = AbortSignal.timeout(TIMEOUT_MS)
  const get = url.protocol === 'https:' ? getSecure : getPlain
  const request = get(url, { signal, agent: false, ...(ca === null ? {} : { ca }) })
  // Once the response has begun, reading it reports the same error.
  request.on('error', () => {})
  try {
    const [response] = (await once(request, 'response')) as [IncomingMessage]
    if (response.statusCode !== 200) throw new Error(`the answer has status ${response.statusCode}`)
    let body = Buffer.alloc(0)
    for await (const chunk of response) {
      body = Buffer.concat([body, chunk])
      if (body.length > BYTES_MAX) throw new Error('the answer is longer than 1 MiB')
    }
    return JSON.parse(body.toString())
  } catch (error) {
    throw signal.aborted ? new Error(`no answer within ${TIMEOUT_MS} ms`) : error
  } finally {
    request.destroy()
  }
}
