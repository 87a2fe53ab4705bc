// Decides which requests to other systems go through the proxy, and tells the proxy's failures from the destination's.
import type { Agent } from 'node:http'
import type { OutboundConfig } from '../../config/index.js'
import { orAborted } from '../../lib/index.js'

type Head = { readonly statusCode: number; readonly retryAfter?: string | undefined }

/** The statuses with which proxies refuse a request, or report that they cannot reach its destination. */
const PROXY_STATUSES = [403, 502, 503, 504]
const CREDENTIALS_REQUIRED = 407
/** The codes of a direct connection that a firewall, or a DNS server without public names, has prevented. */
const UNREACHABLE_CODES = [
  'EAI_AGAIN',
  'ECONNREFUSED',
  'ECONNRESET',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'ENOTFOUND',
  'ETIMEDOUT',
]

/** The request failed at the proxy. The message contains neither credentials nor a URL. */
export class ProxyError extends Error {
  override readonly name = 'ProxyError'
}

export class Outbound {
  readonly #config: OutboundConfig

  constructor(config: OutboundConfig = { proxy: null, exemptions: [], proxyVariable: null }) {
    this.#config = config
  }

  get hasProxy(): boolean {
    return this.#config.proxy !== null
  }

  isProxied(url: URL): boolean {
    return this.hasProxy && !this.#config.exemptions.some(exempts => exempts(url))
  }

  /** @returns advice if the request failed to connect, and the administrator may expect a variable to set the proxy */
  adviceFor(error: unknown): string | null {
    const { proxyVariable } = this.#config
    if (this.hasProxy || proxyVariable === null || !isUnreachable(error)) return null
    return `${proxyVariable} is set, but the option that makes ipam use a proxy is outbound.proxy`
  }

  /**
   * Runs one exchange through the proxy, on a connection of its own that is closed afterwards.
   * @param exchange sends the request with this agent, and reads the response
   * @throws ProxyError, the errors of `exchange`, or the reason of `signal`
   */
  async throughProxy<Answer extends Head>(
    url: URL,
    signal: AbortSignal,
    exchange: (agent: Agent) => Promise<Answer>,
  ): Promise<Answer> {
    // Destroying a request does not close a connection that is still waiting for its tunnel, but this signal does.
    const connection = new AbortController()
    const { openAgent } = await import('./proxy-agent.js')
    const agent = openAgent(new URL(this.#config.proxy as string), url, connection.signal)
    let proxyStatus: number | null = null
    // Plain HTTP needs no tunnel, so its event has no status.
    agent.once('proxyConnect', ({ statusCode = 200 }: Partial<Head>) => {
      proxyStatus = statusCode
    })
    try {
      const answer = await orAborted(exchange(agent), signal).catch((error: unknown) => {
        if (url.protocol === 'http:' && isReset(error)) throw proxyFailure(null, error, signal)
        // A TypeError means that the request itself is invalid.
        const isUnrelated = proxyStatus === 200 || error instanceof TypeError
        throw isUnrelated ? error : proxyFailure(proxyStatus, error, signal)
      })
      // The library presents the refusal of a tunnel as if it were the destination's response.
      if (proxyStatus !== 200) throw refusal(answer.statusCode)
      if (url.protocol === 'http:') checkForwardedAnswer(answer)
      return answer
    } finally {
      connection.abort()
    }
  }
}

/** @param proxyStatus null if the proxy has not answered */
function proxyFailure(proxyStatus: number | null, error: unknown, signal: AbortSignal): ProxyError {
  if (proxyStatus !== null) return refusal(proxyStatus)
  if (signal.aborted) return new ProxyError('the proxy did not answer in time')
  const { code, message } = error as NodeJS.ErrnoException
  // Other messages of the library may quote whatever the proxy has sent.
  const cause = code ?? (message.includes('ended') ? 'it was closed' : 'its answer is not HTTP')
  return new ProxyError(`the connection to the proxy failed: ${cause}`)
}

function refusal(status: number): ProxyError {
  if (!Number.isInteger(status)) return new ProxyError("the proxy's answer is not HTTP")
  const wantsCredentials = status === CREDENTIALS_REQUIRED || status === 401
  const advice = wantsCredentials ? '; check the user name and password in outbound.proxy' : ''
  return new ProxyError(`the proxy answered with status ${status}${advice}`)
}

/** Without a tunnel, the proxy's own errors look like responses of the destination. @throws ProxyError */
function checkForwardedAnswer({ statusCode, retryAfter }: Head): void {
  if (statusCode === CREDENTIALS_REQUIRED) throw refusal(statusCode)
  // A request to come back later is the destination's, and the sender must see it.
  const asksToWait = statusCode === 503 && retryAfter !== undefined
  if (PROXY_STATUSES.includes(statusCode) && !asksToWait)
    throw new ProxyError(
      `the proxy answered with status ${statusCode}; with plain HTTP, that may be the destination's answer`,
    )
}

function isReset(error: unknown): boolean {
  return ['ECONNRESET', 'EPIPE'].includes((error as NodeJS.ErrnoException).code ?? '')
}

function isUnreachable(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  const { name, code = '', cause } = error as NodeJS.ErrnoException
  const isTimeout = /Timeout|Deadline/.test(name)
  return isTimeout || UNREACHABLE_CODES.includes(code) || isUnreachable(cause)
}
