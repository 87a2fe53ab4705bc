// A time as answers and exported files write it: YYYY-MM-DDTHH:MM:SSZ.

// Caches the latest result, as consecutive calls often format the same second.
let lastSecond = Number.NaN
let lastText = ''

/** @param timeMs milliseconds since 1970; rounded down to the second. */
export function timestamp(timeMs: number): string {
  const second = Math.floor(timeMs / 1000)
  if (second !== lastSecond) {
    lastText = `${new Date(second * 1000).toISOString().slice(0, 19)}Z`
    lastSecond = second
  }
  return lastText
}
