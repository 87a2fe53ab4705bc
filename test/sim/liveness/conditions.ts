// Draws the lasting conditions of one liveness run, and states the time limits that follow from them.
import type { LinkConditions } from '../../support/slow-link.js'

/** The worst link and the worst disk of a run. Individual links and disks may be better. */
export type Conditions = LinkConditions & {
  readonly fsyncMs: number
  /** How far one follower is behind when the faults begin. */
  readonly backlogBytes: number
  /** The size of one large write, such as a part of an import; 0 if there is none. */
  readonly largeWriteBytes: number
}

const MBIT_PER_SECOND = 125
export const LAN: LinkConditions = {
  roundTripMs: 1,
  bytesPerMs: 1_000 * MBIT_PER_SECOND,
  lossRate: 0,
}

export function pick<T>(random: () => number, choices: readonly T[]): T {
  return choices[Math.floor(random() * choices.length)] as T
}

export function drawConditions(random: () => number): Conditions {
  return {
    roundTripMs: pick(random, [1, 20, 150, 300, 600, 600]),
    bytesPerMs: pick(random, [2, 2, 10, 1_000]) * MBIT_PER_SECOND,
    lossRate: pick(random, [0, 0, 0.005, 0.02]),
    fsyncMs: pick(random, [1, 1, 30, 150, 300, 500]),
    backlogBytes: pick(random, [0, 0, 2_000_000]),
    largeWriteBytes: pick(random, [0, 0, 512 * 1024]),
  }
}

/** From the last fault until requests are served again. It allows for several failed elections, and for catching up. */
export function recoveryMsMax({
  roundTripMs,
  fsyncMs,
  backlogBytes,
  bytesPerMs,
}: Conditions): number {
  return 6_000 + 20 * roundTripMs + 60 * fsyncMs + (2 * backlogBytes) / bytesPerMs
}

/**
 * The limit for each request after the recovery. A request on a follower takes two round trips, and may wait for an
 * earlier request's round trip and fsyncs. A large write crosses a link to the leader and another one back.
 */
export function requestMsMax(conditions: Conditions): number {
  const { roundTripMs, fsyncMs, lossRate, largeWriteBytes, bytesPerMs } = conditions
  const retransmissionsMs = lossRate > 0 ? 8 * (roundTripMs + 200) : 0
  const transferMs = (2.5 * largeWriteBytes) / bytesPerMs
  return 200 + 4 * (roundTripMs + fsyncMs) + retransmissionsMs + transferMs
}
