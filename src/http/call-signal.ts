// Cancels long-running work, such as a query in a worker thread, when its request times out or the client disconnects.
import { GatewayError } from '../gateway/index.js'
import { FinderBusyError } from '../store/index.js'
import type { Call } from './call.js'
import { ClientGone } from './request/body.js'

/** A signal that aborts with ClientGone once nobody waits for the response. */
export function whenClientGone({ response }: Call): AbortSignal {
  const controller = new AbortController()
  const abort = () => controller.abort(new ClientGone('The client closed the connection.'))
  if (response.destroyed) abort()
  else response.once('close', abort)
  return controller.signal
}

/**
 * @param run receives a signal that aborts on client disconnect or request timeout
 * @throws ClientGone, GatewayError, or whatever `run` throws
 */
export async function withSignal<T>(
  call: Call,
  run: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const controller = new AbortController()
  const { signal } = controller
  const onDisconnect = () => controller.abort(new ClientGone('The client closed the connection.'))
  // 'known' tells the client that the request had no effect.
  const onTimeout = () =>
    controller.abort(new GatewayError('timeout', 'known', 'this took too long'))
  const cancelTimer = call.app.clock.after(call.timeoutMs, onTimeout)
  call.response.once('close', onDisconnect)
  try {
    return await run(signal)
  } catch (error) {
    // FinderBusyError (the search index is not ready) explains more than a timeout would.
    throw signal.aborted && !(error instanceof FinderBusyError) ? signal.reason : error
  } finally {
    cancelTimer()
    call.response.off('close', onDisconnect)
  }
}
