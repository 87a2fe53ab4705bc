// Cancels work in another thread when its request ends.
import { GatewayError } from '../gateway/index.js'
import { FinderBusyError } from '../store/index.js'
import type { Call } from './call.js'
import { ClientGone } from './request/body.js'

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
  const gone = () => controller.abort(new ClientGone('The client closed the connection.'))
  const late = () => controller.abort(new GatewayError('timeout', 'known', 'this took too long'))
  const cancelTimer = call.app.clock.after(call.timeoutMs, late)
  call.response.once('close', gone)
  try {
    return await run(signal)
  } catch (error) {
    // "Index not ready" is the better explanation than "timeout".
    throw signal.aborted && !(error instanceof FinderBusyError) ? signal.reason : error
  } finally {
    cancelTimer()
    call.response.off('close', gone)
  }
}
