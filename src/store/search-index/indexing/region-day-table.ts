// Records daily counts per region (a 10.X.Y.0/24 network) and per X, from history. A change counts towards the region
// it was in at the time.
import { type Change, type Image, parseAddress } from '../../../ledger/index.js'
import type { Database, Statement } from '../../open.js'
import { regionKeyOf } from '../region-bits.js'
import { type Count, CounterTable } from './counter-table.js'

const DAY_MS = 86_400_000
const COLUMNS = [
  'regions_created',
  'regions_retired',
  'hosts_allocated',
  'hosts_released',
  'addresses_allocated',
  'addresses_released',
] as const
type Column = (typeof COLUMNS)[number]
type Counts = Partial<Record<Column, number>>
type RegionCounts = { readonly regionId: number; readonly x: number; readonly counts: Counts }
const IPV4 = /^10\.(\d{1,3})\.\d{1,3}\.\d{1,3}$/

export class RegionDayTable {
  readonly #byRegion: CounterTable
  readonly #byX: CounterTable
  readonly #prune: readonly Statement<[number]>[]

  constructor(db: Database) {
    this.#byRegion = new CounterTable(db, 'region_days', {
      key: ['region_id', 'day'],
      amounts: COLUMNS,
    })
    this.#byX = new CounterTable(db, 'x_days', { key: ['x', 'day'], amounts: COLUMNS })
    this.#prune = ['region_days', 'x_days'].map(table =>
      db.prepare<[number]>(`DELETE FROM ${table} WHERE day < ?`),
    )
  }

  /** The changes must not have been counted yet. */
  add(changes: readonly Change[]): void {
    const [byRegion, byX]: [Count[], Count[]] = [[], []]
    for (const change of changes) {
      const counted = regionCounts(change) ?? hostCounts(change)
      if (counted === null) continue
      const day = Math.floor(change.timeMs / DAY_MS)
      const amounts = COLUMNS.map(column => counted.counts[column] ?? 0)
      byRegion.push({ key: [counted.regionId, day], amounts })
      byX.push({ key: [counted.x, day], amounts })
    }
    this.#byRegion.add(byRegion)
    this.#byX.add(byX)
  }

  prune(beforeDay: number): void {
    for (const statement of this.#prune) statement.run(beforeDay)
  }
}

/** Counts a network becoming or ceasing to be a region, like the region.created and region.retired events. */
function regionCounts({ entity, entityId, before, after }: Change): RegionCounts | null {
  if (entity !== 'network') return null
  const [wasRegion, isRegionNow] = [isRegion(before), isRegion(after)]
  // The key is X * 256 + Y.
  const key = regionKeyOf(after ?? before)
  if (wasRegion === isRegionNow || key === null) return null
  return {
    regionId: entityId,
    x: key >> 8,
    counts: { [isRegionNow ? 'regions_created' : 'regions_retired']: 1 },
  }
}

function isRegion(image: Image | null): boolean {
  return image !== null && image.region_name !== undefined
}

/** Counts an allocation or release in a region. Blocks (with `allocated_cidr`) are not hosts. */
function hostCounts({ action, regionId, before, after }: Change): RegionCounts | null {
  const image = after ?? before
  if (regionId === undefined || image === null || image.allocated_cidr !== null) return null
  const [, x] = IPV4.exec(String(image.ip)) ?? []
  if (x === undefined) return null
  const addresses = addressCountOf(image)
  if (action === 'allocation.created' || action === 'allocation.restored') {
    const counts = { hosts_allocated: 1, addresses_allocated: addresses }
    return { regionId, x: Number(x), counts }
  }
  if (action !== 'allocation.released' && action !== 'allocation.expired') return null
  const counts = { hosts_released: 1, addresses_released: addresses }
  return { regionId, x: Number(x), counts }
}

/** The number of addresses in an allocation, given its image from history. */
export function addressCountOf({ ip, end_ip }: Image): number {
  if (end_ip == null) return 1
  const [first, last] = [parseAddress(String(ip)), parseAddress(String(end_ip))]
  return first === null || last === null ? 0 : Number(last.value - first.value) + 1
}
