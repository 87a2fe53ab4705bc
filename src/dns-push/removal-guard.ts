// Recognises a mass removal, whether it arrives at once or as many small changes.

const SHARE_MAX = 0.2
const ALWAYS_ALLOWED = 5
export const WINDOW_MS = 3_600_000

/** `unwanted` is how many of the `owned` sets ipam no longer publishes. */
export type Counts = { readonly owned: number; readonly unwanted: number }
type Sample = { readonly owned: number; timeMs: number }

/**
 * Compares the sets that would remain with the most that were owned in the last hour. Counting removals instead
 * would stop a zone whose hosts are merely replaced often. Sets that were added within that hour do not raise the peak,
 * so a pipeline can add and release any number of temporary hosts.
 */
export class RemovalGuard {
  /** Each has fewer sets than the one before, so the first is the peak. */
  readonly #samples: Sample[] = []
  #heldPeak: number | null

  /** @param heldPeak from an earlier run, so that a restart does not end a hold */
  constructor(heldPeak: number | null) {
    this.#heldPeak = heldPeak
  }

  /** null if removals are allowed. A hold does not end by waiting. */
  get heldPeak(): number | null {
    return this.#heldPeak
  }

  /** @param recent the part of `all` that was added within the last hour */
  judge(all: Counts, recent: Counts, nowMs: number): void {
    const settled = all.owned - recent.owned
    const settledAndWanted = settled - (all.unwanted - recent.unwanted)
    if (this.#samples.length === 0) this.#peakWith(settled, nowMs)
    // During a rename, the old and the new name are both owned for a moment, which must not count as a peak.
    const peak = Math.max(this.#peakWith(settledAndWanted, nowMs), settled, this.#heldPeak ?? 0)
    const lost = peak - all.owned + all.unwanted
    const isMassRemoval = all.unwanted > 0 && lost > ALWAYS_ALLOWED && lost > peak * SHARE_MAX
    this.#heldPeak = isMassRemoval ? peak : null
  }

  #peakWith(owned: number, nowMs: number): number {
    const samples = this.#samples
    // The previous number was valid until now, however long ago it was reported.
    const previous = samples.at(-1)
    if (previous !== undefined) previous.timeMs = nowMs
    while ((samples.at(-1)?.owned ?? Infinity) <= owned) samples.pop()
    samples.push({ owned, timeMs: nowMs })
    while ((samples[0]?.timeMs ?? nowMs) < nowMs - WINDOW_MS) samples.shift()
    return samples[0]?.owned ?? owned
  }
}
