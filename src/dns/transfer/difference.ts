// What allocations and records changed in a zone since a serial, merged into one difference (RFC 1995 §6).

import { setImmediate as nextTurn } from 'node:timers/promises'
import { serialOf, type Zone } from '../../ledger/index.js'
import { type Reads, WHOLE_REVISION } from '../../service/index.js'
import type { ResourceRecord } from '../wire.js'
import { NameHistories } from './name-histories.js'

export type Difference = {
  readonly deleted: readonly ResourceRecord[]
  readonly added: readonly ResourceRecord[]
}

const CHANGES_MAX = 10_000
const SLICE_CHANGES = 200
const SLICE_NAMES = 100

/** The latest revision that has this serial. */
export function revisionOfSerial(zone: Zone, serial: number): number {
  return zone.changed - ((serialOf(zone) - serial) >>> 0)
}

/**
 * From the revision `since` to the zone's `changed`, however far the state moves on meanwhile. What a name had at either
 * revision is what it has now, with the later changes taken back.
 * @param read gives the state as it is now
 * @returns null if the history cannot tell
 */
export async function readDifference(
  zone: Zone,
  since: number,
  read: () => Promise<Reads>,
): Promise<Difference | null> {
  const histories = new NameHistories(zone, since)
  const deleted: ResourceRecord[] = []
  const added: ResourceRecord[] = []
  let position = { revision: since, n: WHOLE_REVISION }
  for (let readCount = 0; readCount <= CHANGES_MAX;) {
    await nextTurn()
    const reads = await read()
    // While the floor stays, the zones give each host the same records in this zone.
    const floor = reads.zones().byName(zone.name)?.floor ?? Infinity
    if (since < floor || since + 1 < reads.oldestRevision()) return null
    const changes = reads.changesAfter(position, SLICE_CHANGES)
    for (const change of changes) histories.add(change, reads.zones())
    if (!histories.isReliable) return null
    readCount += changes.length
    position = changes.at(-1) ?? position
    // Names are read only in a turn in which the history has been read to its end.
    if (changes.length === SLICE_CHANGES) continue
    const names = histories.takeNames(SLICE_NAMES)
    for (const name of names) {
      const difference = histories.differenceAt(name, reads)
      if (difference === null) return null
      deleted.push(...difference.deleted)
      added.push(...difference.added)
    }
    if (names.length < SLICE_NAMES) return { deleted, added }
  }
  return null
}
