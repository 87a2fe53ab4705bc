// Declarative rate limit rules; each API has a table of them.

import { rateLimitAddress } from '../../service/index.js'
import { clientAddressOf } from '../access/client-address.js'
import type { ErrorFields } from '../answer/api-error.js'
import type { Call } from '../call.js'
import type { Route } from '../route.js'

/** At most `points` requests per window. A window begins with its first request. */
export type Allowance = { readonly points: number; readonly windowMs: number }

export type LimitRule = Allowance & {
  readonly name: string
  /** Requests with the same key count together. */
  readonly key: (call: Call) => string
  /**
   * Where the rule applies. `all`: unknown paths and every route that is not `unlimited`. `named`: routes whose `limit`
   * names this rule. Or a predicate.
   */
  readonly routes: 'all' | 'named' | ((route: Route) => boolean)
  /** Does not count a signed-in console, which refetches its data after every change. */
  readonly exemptsConsole?: boolean
  /** 429 at once instead of waiting. */
  readonly refusesAtOnce?: true
  /** Replaces the default 429 message. @param retrySeconds time until the next window */
  readonly refusal?: (retrySeconds: number) => RateLimitMessage
}

export type RateLimitMessage = { readonly message: string; readonly fields: ErrorFields }

/** Keys by user, or by address if there is no valid token. */
export function callerKey(call: Call): string {
  return call.caller === null
    ? `address ${rateLimitAddress(clientAddressOf(call))}`
    : `user ${call.caller.user.id}`
}
