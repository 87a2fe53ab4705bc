// Cancels long-running work, such as a query in a worker thread, when its request times out or the client disconnects.
import type { Call } from './call.js'

/** A signal that aborts with ClientGone once nobody waits for the response. */
export function whenClientGone(call: Call): AbortSignal {
  const controller = new AbortController()
  call.onGone(reason => controller.abort(reason))
  return controller.signal
}

/** @throws ClientGone, GatewayError, or whatever `run` throws */
export function withSignal<T>(call: Call, run: (signal: AbortSignal) => Promise<T>): Promise<T> {
  return call.access.withSignal(run)
}
