// The machine's own clock and timers, for everything outside tests.
import { platform, uptime } from 'node:os'
import type { Clock } from './ports.js'

export const systemClock: Clock = {
  monotonicMs: () => performance.now(),
  wallMs: () => Date.now(),
  // On Linux, uptime includes time suspended and the monotonic clock does not, so the difference reveals a suspend.
  // On other platforms, uptime and the monotonic clock either both include suspend or both exclude it.
  ...(platform() === 'linux' ? { uptimeMs: () => uptime() * 1000 } : {}),
  after(delayMs, callback) {
    // Node would round down. A timer that fires early finds nothing due, and costs a second wake-up.
    const timer = setTimeout(callback, Math.ceil(delayMs))
    return () => clearTimeout(timer)
  },
  soon(callback) {
    setImmediate(callback)
  },
}
