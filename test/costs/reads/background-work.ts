// The meter counts everything that the process does during a request. Work that is triggered by the passing of time
// would count towards an arbitrary request, and make the figures depend on the speed of the machine.
import childProcess, { type ForkOptions } from 'node:child_process'
import { syncBuiltinESMExports } from 'node:module'
import { systemClock } from '../../../src/raft/index.js'

/** Call this before any server is started. It lasts until the process ends. */
export function disableBackgroundWork(): void {
  disableIndexTimer()
  disableMemoryReports()
  disableFetchKeepAlive()
  keepCombinedSignals()
}

/** The search index has a timer that fires every second. */
function disableIndexTimer(): void {
  const { after } = systemClock
  systemClock.after = (delayMs, callback) => (delayMs < 1000 ? after(delayMs, callback) : () => {})
}

/** The child process that writes a spreadsheet or a PDF reports its memory use every 50 ms. */
function disableMemoryReports(): void {
  const { fork } = childProcess
  const withoutIntervals = ['--import', 'data:text/javascript,globalThis.setInterval = () => {}']
  Reflect.set(childProcess, 'fork', (program: string, options: ForkOptions) =>
    fork(program, { ...options, execArgv: [...(options.execArgv ?? []), ...withoutIntervals] }),
  )
  syncBuiltinESMExports()
}

/** The setup signs in with `fetch`, which would close its idle connection over a minute later. */
function disableFetchKeepAlive(): void {
  const { fetch } = globalThis
  globalThis.fetch = (url, options) => {
    const headers = new Headers(options?.headers)
    headers.set('connection', 'close')
    return fetch(url, { ...options, headers })
  }
}

/** Node walks over a signal's dependants whenever the garbage collector has freed a result or source of `AbortSignal.any`. */
function keepCombinedSignals(): void {
  const { any } = AbortSignal
  const kept: object[] = []
  AbortSignal.any = sources => {
    const combined = any.call(AbortSignal, sources)
    kept.push(combined, sources)
    return combined
  }
}
