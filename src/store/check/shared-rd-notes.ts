// Names the VRFs that have the same route distinguisher. Earlier releases allowed that, so it is no damage.
import { routeValuesIn, valueAt } from '../../lib/index.js'
import type { Database } from '../open.js'
import { RecordReader } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'

/** A full sentence for each shared value. */
export function sharedRdNotes(db: Database): string[] {
  const names = new Map<string, string[]>()
  for (const { name, details } of new RecordReader(db, storedTables.vrfs)
    .select('ORDER BY id')
    .all())
    for (const rd of routeValuesIn(details?.customFields, 'rd')) valueAt(names, rd, []).push(name)
  return [...names]
    .filter(([, vrfs]) => vrfs.length > 1)
    .map(
      ([rd, vrfs]) =>
        `The VRFs ${vrfs.join(', ')} have the same route distinguisher, ${rd}. Give all but one another.`,
    )
}
