// Sends one POST to a validated address, with a single deadline from DNS lookup to the end of the response. Redirects
// are not followed, since nobody registered their target.
import dns from 'node:dns'
import { isIP, type LookupFunction } from 'node:net'
import {
  DeadlineError,
  describeAnswer,
  describeError,
  RefusedTargetError,
} from './delivery-errors.js'
import type { TargetPolicy } from './target-policy.js'
import { type OutgoingRequest, type ProtocolClient, sendHttpRequest } from './webhook-exchange.js'

export type WebhookPost = {
  readonly url: string
  readonly headers: Readonly<Record<string, string>>
  readonly body: Buffer
}
/** `statusCode` is null without a complete response. `error` is a short reason, or null on success. */
export type WebhookAnswer = {
  readonly statusCode: number | null
  readonly error: string | null
  /** The text of the response's `Retry-After` header, if it has one. */
  readonly retryAfter?: string
}

export interface WebhookTransport {
  /** Reports failures in its result. Rejects only if `signal` is aborted. */
  post(post: WebhookPost, signal: AbortSignal): Promise<WebhookAnswer>
  close(): void
}

export type WebhookTransportOptions = {
  /** Covers DNS lookup, connecting, TLS, headers and body together. */
  readonly timeoutMs: number
  readonly policy: TargetPolicy
}

/** Events come in bursts, so connections are kept alive, but for less than most servers' idle timeout. */
const IDLE_MS = 4_000
/** Maximum idle connections per receiver. */
const IDLE_SOCKETS_MAX = 4

/** Loads and opens nothing before the first post. */
export function openWebhookTransport(options: WebhookTransportOptions): WebhookTransport {
  const clients = new Map<string, Promise<ProtocolClient>>()
  const { timeoutMs, policy } = options
  const clientFor = (protocol: string): Promise<ProtocolClient> => {
    const client = clients.get(protocol) ?? openClient(protocol)
    clients.set(protocol, client)
    return client
  }
  return {
    async post({ url: text, headers, body }, signal) {
      try {
        const url = checkedUrl(text, policy)
        const client = await clientFor(url.protocol)
        const request: OutgoingRequest = { url, headers, body, lookup: lookupWith(policy) }
        const head = await withDeadline(signal, timeoutMs, deadline =>
          sendHttpRequest(client, request, deadline),
        )
        return { ...head, error: describeAnswer(head.statusCode) }
      } catch (error) {
        signal.throwIfAborted()
        return { statusCode: null, error: describeError(error) }
      }
    },
    close() {
      for (const client of clients.values()) void client.then(({ agent }) => agent.destroy())
    },
  }
}

async function openClient(protocol: string): Promise<ProtocolClient> {
  const { Agent, request } =
    protocol === 'https:' ? await import('node:https') : await import('node:http')
  const agent = new Agent({ keepAlive: true, maxFreeSockets: IDLE_SOCKETS_MAX, timeout: IDLE_MS })
  return { agent, request }
}

/** @throws RefusedTargetError */
function checkedUrl(text: string, policy: TargetPolicy): URL {
  if (!URL.canParse(text)) throw new RefusedTargetError('the URL cannot be read')
  const url = new URL(text)
  if (url.protocol !== 'http:' && url.protocol !== 'https:')
    throw new RefusedTargetError('only http and https URLs are sent to')
  // IP literals bypass the DNS lookup, so they are checked here.
  const host = url.hostname.replace(/^\[|\]$/g, '')
  if (isIP(host) !== 0 && !policy.allows(host)) throw refusedTargetError(host, [host])
  return url
}

/** A DNS lookup that returns only the addresses that the policy allows. */
function lookupWith(policy: TargetPolicy): LookupFunction {
  return (hostname, options, done) => {
    dns.lookup(hostname, { ...options, all: true }, (error, found) => {
      if (error !== null) return done(error, [])
      const allowed = found.filter(({ address }) => policy.allows(address))
      const [first] = allowed
      if (first === undefined)
        return done(
          refusedTargetError(
            hostname,
            found.map(({ address }) => address),
          ),
          [],
        )
      return options.all === true ? done(null, allowed) : done(null, first.address, first.family)
    })
  }
}

function refusedTargetError(host: string, addresses: readonly string[]): RefusedTargetError {
  const [address = 'no address'] = addresses
  const target = address === host ? host : `${host} (${address})`
  return new RefusedTargetError(`webhooks are not sent to ${target}`)
}

/** Avoids `AbortSignal.any` with `AbortSignal.timeout`, because Node 20 may garbage-collect the timeout signal. */
async function withDeadline<Result>(
  signal: AbortSignal,
  timeoutMs: number,
  work: (deadline: AbortSignal) => Promise<Result>,
): Promise<Result> {
  signal.throwIfAborted()
  const deadline = new AbortController()
  const abort = (): void => deadline.abort(signal.reason)
  const timer = setTimeout(() => deadline.abort(new DeadlineError(timeoutMs)), timeoutMs)
  signal.addEventListener('abort', abort)
  try {
    return await work(deadline.signal)
  } finally {
    clearTimeout(timer)
    signal.removeEventListener('abort', abort)
  }
}
