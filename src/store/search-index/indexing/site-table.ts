// Writes the table `sites`: where the subject of a change was, for the changes that `places` does not list there. With
// it, a confined caller's history is found without reading that of the others.
import type { Change, Image } from '../../../ledger/index.js'
import type { Database, Statement } from '../../open.js'
import { spanOfImage } from '../../reads/change-scope.js'
import { packChangePosition } from '../../tables/change-encoding.js'
import { listingKey } from './listing-row.js'
import { poolSpace, zoneSpace } from './scope-table.js'

type Site = readonly [space: number, first: Uint8Array]

export class SiteTable {
  readonly #insert: Statement<[number, Uint8Array, number]>

  constructor(db: Database) {
    this.#insert = db.prepare('INSERT OR IGNORE INTO sites VALUES (?, ?, ?)')
  }

  add(changes: readonly Change[]): void {
    for (const change of changes)
      for (const image of [change.before, change.after]) {
        const site = image && siteOf(change, image)
        if (site) this.#insert.run(...site, packChangePosition(change))
      }
  }
}

/** Follows what `ChangeScope` shows. */
function siteOf({ entity, entityId, action }: Change, image: Image): Site | null {
  if (entity === 'vrf') return startOf(entityId)
  if (entity === 'number-pool') return startOf(poolSpace(entityId))
  if (entity === 'number') return startOf(poolSpace(Number(image.pool_id)))
  if (entity === 'zone') return startOf(zoneSpace(entityId))
  if (entity === 'record' || entity === 'zone-key') return startOf(zoneSpace(Number(image.zone_id)))
  if (entity !== 'network' && entity !== 'range' && action !== 'allocation.moved') return null
  const span = spanOfImage(image)
  return span && [Number(image.vrf_id), listingKey(span.family, span.first)]
}

const startOf = (space: number): Site => [space, listingKey(4, 0n)]
