// How full a network is, as one number.
import type { NetworkNode } from './network-node.js'

/** 100 % in hundredths of a percent. */
const FULL_SCALE = 10_000

/** Before this command version, utilization could show 100 % with one address left, and 0 % with one taken. */
const EXACT_EXTREMES_VERSION = 7

/**
 * The allocated fraction of the usable addresses outside child networks, in hundredths of a percent; 0 if there are
 * none. It is rounded, but only a full network shows 100% and only an empty one 0%.
 * @param version the command version in force
 */
export function utilizationOf(node: NetworkNode, version: number): number {
  const { allocated } = node
  const total = node.usableSize - node.childUsableCount
  if (total === 0n) return 0
  // Integer division that rounds half up: (2a + b) / 2b.
  const rounded = Number((2n * BigInt(FULL_SCALE) * allocated + total) / (2n * total))
  if (version < EXACT_EXTREMES_VERSION || allocated === 0n || allocated === total) return rounded
  return Math.min(Math.max(rounded, 1), FULL_SCALE - 1)
}
