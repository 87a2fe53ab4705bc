// Sizes the JavaScript heap of a node, or of a command that handles much data. It sets no limit on the data, only on the
// garbage that may pile up between two collections.
//
// The heap's sizes can be set only on Node's command line, which is not ours in a clone or under npm. The flags here
// are read at each collection. None is set before it is needed: V8 refuses its cached code after any flag has changed.
import { PerformanceObserver } from 'node:perf_hooks'
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8'

const LOOK_EVERY_MS = 2000
/** Of one processor. */
const BUSY_SHARE = 0.2
/** A full collection starts when the heap has grown by half. V8 would let it grow to four times the live data. */
const BUSY_FLAGS = '--heap-growing-percent=50 --no-parallel-scavenge'
/** On a large machine V8 goes on to 32 MB, which takes more memory and gains no speed. */
const SEMI_SPACE_MB_MAX = 16
const DEFAULT_GROWTH_FACTOR = 2
/** Flags hold for all threads. A worker that starts now cannot grow either, so it begins with enough. */
const NO_GROWTH_FLAGS = '--semi-space-growth-factor=1 --min-semi-space-size=8'

/**
 * Call this before the state is loaded, because loading a large plan grows the young generation to V8's own limit.
 * @returns a function to call once the node has started, so that the start does not count as being busy
 */
export function tuneHeap(): () => void {
  let isBusy = false
  limitYoungGeneration(() => isBusy)
  return () =>
    onceBusy(() => {
      isBusy = true
      setFlags(BUSY_FLAGS)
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
    setFlags(wanted === 1 ? NO_GROWTH_FLAGS : `--semi-space-growth-factor=${wanted}`)
  }
  new PerformanceObserver(steerGrowth).observe({ type: 'gc' })
  steerGrowth()
}

/** For a command that holds little but creates much garbage, for which V8 would grow the heap by 100 MB. */
export function keepHeapSmall(): void {
  setFlags('--semi-space-growth-factor=1 --heap-growing-percent=30')
}

function setFlags(flags: string): void {
  // bin/load-part.ts must save its code cache first, or the next start would reject it as made for other flags.
  const events: NodeJS.EventEmitter = process
  events.emit('ipam:v8-flags')
  setFlagsFromString(flags)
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
