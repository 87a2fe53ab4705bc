// What an allocation adds to a copy of one zone, for whole transfers and differences alike.

import { keyOfName } from '../../core/names/names.js'
import { type Publisher, recordsOf } from '../../core/names/published.js'
import type { NameRows, Zone } from './entities.js'
import type { ZoneView } from './zone-table.js'

export type ZoneEntry = { readonly name: string; readonly type: string; readonly data: string }

/** null also if the same record was entered by hand: the copy has it once, and keeps it when the allocation ends. */
export function entryOf(
  allocation: Publisher,
  zone: Zone,
  zones: ZoneView,
  names: NameRows,
): ZoneEntry | null {
  const record = recordsOf(allocation, zones, names.hasCname).find(one => one.zone.id === zone.id)
  if (record === undefined) return null
  const { name, type, data } = record
  for (const entered of names.recordsNamed(keyOfName(name)))
    if (entered.type === type && entered.data === data) return null
  return { name, type, data }
}
