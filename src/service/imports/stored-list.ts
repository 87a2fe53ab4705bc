// A long list that lies in the parts of an import after its rows.
import { type ListPiece, type PlanParts, packList, unpackList } from '../../import/index.js'
import type { Access } from '../access.js'
import { visitInSlices } from '../time-slicer.js'
import type { View } from '../view.js'

/** `counts` has the number of items in each part, from `firstPart` on. */
export type StoredList = { readonly firstPart: number; readonly counts: readonly number[] }

/** @param packed what comes before the items @throws FileRefused */
export async function appendList(
  access: Access,
  parts: PlanParts,
  items: readonly unknown[],
  packed: readonly ListPiece[] = [],
): Promise<StoredList> {
  const pieces = [...packed]
  await visitInSlices(access, packList(items), piece => pieces.push(piece))
  const firstPart = parts.append(pieces.map(({ text }) => text))
  return { firstPart, counts: pieces.map(({ count }) => count) }
}

export function lengthOfList(list: StoredList | undefined): number {
  return list?.counts.reduce((sum, count) => sum + count, 0) ?? 0
}

/** It ends early if the import is deleted meanwhile. */
export function* itemsOfList<Item>(
  view: View,
  uid: string,
  { firstPart, counts }: StoredList,
  skipCount: number,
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
