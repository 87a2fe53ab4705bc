// Sends one POST to a validated address, with a single deadline from DNS lookup to the end of the response. Redirects
// are not followed, since nobody registered their target.
import type { Agent } from 'node:http'
import { DeadlineError, describeAnswer, describeError } from './delivery-errors.js'
import { checkedUrl, checkProxiedName, lookupWith } from './target-check.js'
import type { TargetPolicy } from './target-policy.js'
import {
  type OutgoingRequest,
  type ProtocolClient,
  type ResponseHead,
  sendHttpRequest,
} from './webhook-exchange.js'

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

/** The node's rules for the outbound proxy. */
export interface WebhookOutbound {
  isProxied(url: URL): boolean
  /** Rejects if the answer is the proxy's and not the receiver's. */
  throughProxy(
    url: URL,
    signal: AbortSignal,
    exchange: (agent: Agent) => Promise<ResponseHead>,
  ): Promise<ResponseHead>
  /** What to add to the text of this error, if anything. */
  adviceFor(error: unknown): string | null
}

export type WebhookTransportOptions = {
  /** Covers DNS lookup, connecting, TLS, headers and body together. */
  readonly timeoutMs: number
  readonly policy: TargetPolicy
  /** Without it, every connection is direct. */
  readonly outbound?: WebhookOutbound
  /** Whether a name that does not resolve here may go to the proxy. */
  readonly allowsUnresolved?: boolean
}

/** Events come in bursts, so connections are kept alive, but for less than most servers' idle timeout. */
const IDLE_MS = 4_000
/** Maximum idle connections per receiver. */
const IDLE_SOCKETS_MAX = 4

/** Loads and opens nothing before the first post. */
export function openWebhookTransport(options: WebhookTransportOptions): WebhookTransport {
  const clients = new Map<string, Promise<ProtocolClient>>()
  const { timeoutMs, policy, outbound, allowsUnresolved = false } = options
  const clientFor = (protocol: string): Promise<ProtocolClient> => {
    const client = clients.get(protocol) ?? openClient(protocol)
    clients.set(protocol, client)
    return client
  }
  const send = async (request: OutgoingRequest, deadline: AbortSignal): Promise<ResponseHead> => {
    const { url } = request
    const client = await clientFor(url.protocol)
    if (!outbound?.isProxied(url)) return sendHttpRequest(client, request, deadline)
    // A resolver that never answers for public names must leave time for the proxy.
    const lookupMs = allowsUnresolved ? timeoutMs / 2 : timeoutMs
    await withDeadline(deadline, lookupMs, patience =>
      checkProxiedName(url, { policy, allowsUnresolved }, patience),
    )
    return outbound.throughProxy(url, deadline, agent =>
      sendHttpRequest({ ...client, agent }, request, deadline),
    )
  }
  return {
    async post({ url: text, headers, body }, signal) {
      try {
        const url = checkedUrl(text, policy)
        const request: OutgoingRequest = { url, headers, body, lookup: lookupWith(policy) }
        const head = await withDeadline(signal, timeoutMs, deadline => send(request, deadline))
        const isForwarded = url.protocol === 'http:' && outbound?.isProxied(url) === true
        return { ...head, error: describeAnswer(head.statusCode, isForwarded) }
      } catch (error) {
        signal.throwIfAborted()
        return { statusCode: null, error: describeError(error, outbound?.adviceFor(error)) }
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

/**
 * Avoids `AbortSignal.any`, whose signal stays in memory until the long-lived `signal` aborts if the work leaves a
 * listener on it.
 */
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
