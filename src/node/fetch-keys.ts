// Fetches the public keys of a workload issuer. Redirects are not followed: only the configured URL is trusted.
import type { KeysSource } from '../auth/index.js'
import { Outbound } from './outbound/outbound.js'
import { sendRequest } from './outbound/send-request.js'

/** A client's request waits for the fetch. */
const TIMEOUT_MS = 3000

/** @returns the parsed JSON @throws an Error whose message is meant for the log */
export async function fetchKeys(
  { keysUrl, ca }: KeysSource,
  outbound: Outbound = new Outbound(),
): Promise<unknown> {
  const signal = AbortSignal.timeout(TIMEOUT_MS)
  const request = { signal, ...(ca === null ? {} : { ca }) }
  try {
    const { statusCode, body } = await sendRequest(new URL(keysUrl), request, outbound)
    if (statusCode !== 200) throw new Error(`the answer has status ${statusCode}`)
    return JSON.parse(body.toString())
  } catch (error) {
    const failure =
      error === signal.reason ? new Error(`no answer within ${TIMEOUT_MS} ms`) : (error as Error)
    const advice = outbound.adviceFor(error)
    throw advice === null ? failure : new Error(`${failure.message} (${advice})`)
  }
}
