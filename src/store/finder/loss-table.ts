// Writes the changes in which an address lost a host name or MAC. A new allocation loses nothing, so it costs no row.
import type { Change, Image } from '../../ledger/index.js'
import { foldCase } from '../../lib/index.js'
import type { Database } from '../open.js'
import { packChangePosition } from '../tables/change-encoding.js'
import { RowInserter } from './row-inserter.js'

export const hostFields = ['mac_address', 'hostname'] as const
export type HostField = (typeof hostFields)[number]

/** In lower case, without a final dot. */
export function hostKeyOf(text: string): string {
  return foldCase(text).replace(/\.$/, '')
}

/** null if the allocation has no such value, or has ended. */
export function liveKeyOf(image: Image | null, field: HostField): string | null {
  const value = image?.status === 'allocated' ? image[field] : null
  return typeof value === 'string' ? hostKeyOf(value) : null
}

export class LossTable {
  readonly #losses: RowInserter

  constructor(db: Database) {
    this.#losses = new RowInserter(db, 'losses', 'IGNORE')
  }

  add(changes: readonly Change[]): void {
    const rows: [string, number][] = []
    for (const change of changes) {
      if (change.entity !== 'allocation' || change.before === null) continue
      for (const field of hostFields) {
        const key = liveKeyOf(change.before, field)
        if (key !== null && key !== liveKeyOf(change.after, field))
          rows.push([key, packChangePosition(change)])
      }
    }
    this.#losses.insert(rows)
  }
}
