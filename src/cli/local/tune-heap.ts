// Lets V8 spend memory to collect garbage less often, once a node is busy. A quiet node stays small, and the start stays
// fast: V8 refuses its cached code after any flag has changed.

/** Not less than bin/load-part.ts waits before it saves the cached code, which would be for other flags. */
const LOOK_EVERY_MS = 2000
/** Of one processor. */
const BUSY_SHARE = 0.2
/** The sizes of the heap can be set only on Node's command line; these are read at each collection. */
const FLAGS = '--heap-growing-percent=300 --no-parallel-scavenge --semi-space-growth-factor=16'

export function tuneHeapOnceBusy(): void {
  let before = process.cpuUsage()
  const timer = setInterval(async () => {
    const { user, system } = process.cpuUsage(before)
    before = process.cpuUsage()
    if ((user + system) / 1000 < BUSY_SHARE * LOOK_EVERY_MS) return
    clearInterval(timer)
    const { setFlagsFromString } = await import('node:v8')
    setFlagsFromString(FLAGS)
  }, LOOK_EVERY_MS).unref()
}
