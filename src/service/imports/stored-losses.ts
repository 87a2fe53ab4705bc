// What the import of a DHCP server's file keeps for the take-over. It lies in the parts after the rows, which nodes of
// earlier releases store and never read.
import { type Loss, type PackedDhcp, type PlanParts, unpackList } from '../../import/index.js'
import type { View } from '../view.js'

/** `counts` has the number of items in each part, from `firstPart` on. */
type StoredList = { readonly firstPart: number; readonly counts: readonly number[] }
export type StoredDhcp = {
  readonly vrf: string
  readonly networks: StoredList
  readonly losses: StoredList
}
export type NumberedLoss = { readonly id: number; readonly loss: Loss }

/** @throws FileRefused */
export function appendDhcp(parts: PlanParts, vrf: string, dhcp: PackedDhcp): StoredDhcp {
  const append = (pieces: PackedDhcp['losses']): StoredList => ({
    firstPart: parts.append(pieces.map(({ text }) => text)),
    counts: pieces.map(({ count }) => count),
  })
  return { vrf, networks: append(dhcp.networks), losses: append(dhcp.losses) }
}

export function lossCountOf(dhcp: StoredDhcp | undefined): number {
  return dhcp?.losses.counts.reduce((sum, count) => sum + count, 0) ?? 0
}

/** Ends early if the import is incomplete, or is deleted meanwhile. */
export function* storedItems<Item>(
  view: View,
  uid: string,
  { firstPart, counts }: StoredList,
  skipCount = 0,
): Generator<Item> {
  let toSkip = skipCount
  for (const [at, count] of counts.entries()) {
    if (toSkip < count) {
      const part = view.reads.imports.part(uid, firstPart + at)
      if (part === null) return
      yield* unpackList<Item>(part.rows).slice(toSkip)
    }
    toSkip = Math.max(0, toSkip - count)
  }
}
