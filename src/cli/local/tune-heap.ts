// Sizes a node's JavaScript heap. A quiet node stays small, a busy one collects garbage less often, and the young
// generation never outgrows what pays.
//
// The heap's sizes can be set only on Node's command line, which is not ours in a clone or under npm. The flags here
// are read at each collection. None is set before it is needed: V8 refuses its cached code after any flag has changed.
import { PerformanceObserver } from 'node:perf_hooks'
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8'

/** Not less than bin/load-part.ts waits before it saves the cached code, which would be for other flags. */
const LOOK_EVERY_MS = 2000
/** Of one processor. */
const BUSY_SHARE = 0.2
const BUSY_FLAGS = '--heap-growing-percent=300 --no-parallel-scavenge'
/** Node 20's limit. On a large machine Node 24 goes on to 64 MB, which takes 100 MB more memory and gains no speed. */
const SEMI_SPACE_MB_MAX = 16
const DEFAULT_GROWTH_FACTOR = 2
/** Flags hold for all threads. A worker that starts now cannot grow either, so it begins with enough. */
const NO_GROWTH_FLAGS = '--semi-space-growth-factor=1 --min-semi-space-size=8'

export function tuneHeap(): void {
  let isBusy = false
  setTimeout(() => limitYoungGeneration(() => isBusy), LOOK_EVERY_MS).unref()
  onceBusy(() => {
    isBusy = true
    setFlagsFromString(BUSY_FLAGS)
  })
}

/** After each collection, says how far the young generation may grow in its next step: when busy, to the limit. */
export function limitYoungGeneration(isBusy: () => boolean): void {
  let growthFactor = DEFAULT_GROWTH_FACTOR
  const steerGrowth = () => {
    const toLimit = Math.max(1, Math.floor(SEMI_SPACE_MB_MAX / semiSpaceMb()))
    const wanted = isBusy() ? toLimit : Math.min(toLimit, DEFAULT_GROWTH_FACTOR)
    if (wanted === growthFactor) return
    growthFactor = wanted
    setFlagsFromString(wanted === 1 ? NO_GROWTH_FLAGS : `--semi-space-growth-factor=${wanted}`)
  }
  new PerformanceObserver(steerGrowth).observe({ type: 'gc' })
}

/** The young generation is two of these. */
function semiSpaceMb(): number {
  const space = getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space')
  const bytes = (space?.space_used_size ?? 0) + (space?.space_available_size ?? 0)
  return Math.max(1, Math.round(bytes / 2 ** 20))
}

function onceBusy(act: () => void): void {
  let before = process.cpuUsage()
  const timer = setInterval(() => {
    const { user, system } = process.cpuUsage(before)
    before = process.cpuUsage()
    if ((user + system) / 1000 < BUSY_SHARE * LOOK_EVERY_MS) return
    clearInterval(timer)
    act()
  }, LOOK_EVERY_MS).unref()
}
