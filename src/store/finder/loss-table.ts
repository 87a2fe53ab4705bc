// Writes the changes in which an address lost a host name or MAC. A new allocation loses nothing, so it costs no row.
import { type Change, type Image, macsOfImage } from '../../ledger/index.js'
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

/** None if the allocation has ended. */
export function liveKeysOf(image: Image | null, field: HostField): readonly string[] {
  if (image?.status !== 'allocated') return []
  if (field === 'mac_address') return macsOfImage(image)
  return typeof image.hostname === 'string' ? [hostKeyOf(image.hostname)] : []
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
        const kept = liveKeysOf(change.after, field)
        for (const key of liveKeysOf(change.before, field))
          if (!kept.includes(key)) rows.push([key, packChangePosition(change)])
      }
    }
    this.#losses.insert(rows)
  }
}
