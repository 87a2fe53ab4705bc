// Finds the ranges that cover an address. A range's size class (log2 of its size) bounds how far before the address it
// can start.
import type { Database, Statement } from '../../open.js'
import { DEFAULT_VRF } from '../occupant.js'
import { addressKey, lowestCoveringStart, sizeClassBounds, type VrfAndFamily } from '../row-keys.js'
import type { FindEnclosing } from './conditions.js'
import type { AddressSpan } from './partial-addresses.js'

/** Returns a lookup for the ids of multi-address allocations and reservations that fully cover a range. */
export function prepareFindEnclosing(db: Database): FindEnclosing {
  const classesIn = prepareSizeClassLookup(db, 'spans')
  const select = db
    .prepare(
      `SELECT id FROM spans INDEXED BY spans_by_first
       WHERE class = ? AND first BETWEEN ? AND ? AND last >= ?`,
    )
    .pluck() as Statement<[number, Uint8Array, Uint8Array, Uint8Array], number>
  return ({ family, first, last }: AddressSpan) =>
    classesIn({ vrfId: DEFAULT_VRF, family }).flatMap(spanClass => {
      const earliestStart = addressKey(family, lowestCoveringStart(spanClass, first))
      return select.all(
        spanClass,
        earliestStart,
        addressKey(family, first),
        addressKey(family, last),
      )
    })
}

/**
 * Returns a lookup for the size classes that a table has in one VRF and address family (a `VrfAndFamily`), at one index seek
 * per class. `spans` holds the occupants of several addresses; `places` the ranges that changes in history affected.
 */
export function prepareSizeClassLookup(
  db: Database,
  table: 'spans' | 'places',
): (space: VrfAndFamily) => number[] {
  const lowestClass = db
    .prepare(`SELECT min(class) FROM ${table} WHERE class BETWEEN ? AND ?`)
    .pluck() as Statement<[number, number], number | null>
  return space => {
    const { from, to } = sizeClassBounds(space)
    const classes: number[] = []
    for (
      let spanClass = lowestClass.get(from, to) ?? null;
      spanClass !== null;
      spanClass = lowestClass.get(spanClass + 1, to) ?? null
    ) {
      classes.push(spanClass)
    }
    return classes
  }
}
