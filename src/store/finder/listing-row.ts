// The values of an allocation, hold or reservation in the table `listing`, and the forms in which queries look for them.
import type { Family } from '../../ledger/index.js'
import { foldCase } from '../../lib/index.js'
import type { IndexedOccupant } from './occupant.js'
import { searchableText } from './occupant-words.js'
import { addressKey } from './row-keys.js'

/** A row id is `ref * KINDS + kind`. */
export const KINDS = 4

/** In the order of the table's columns. */
export function listingRow(occupant: IndexedOccupant): unknown[] {
  const { kind, ref, vrfId, networkId, family, first, last, state, takenMs, expiresMs } = occupant
  // A hold keeps the details of its allocation, but lists show only that it is held.
  const shown = state === 'held' ? { ...occupant, ...NO_DETAILS } : occupant
  const fields = Object.entries(shown.customFields).map(([name, value]) => fieldToken(name, value))
  return [
    ...[ref * KINDS + kind, vrfId, networkId, listingKey(family, first), listingKey(family, last)],
    ...[state, shown.hostname, shown.listedOwner, takenMs, expiresMs, shown.mac],
    shown.tags.map(tag => `${tagStart(tag)}\n`).join(''),
    fields.join(''),
    `${searchableText(shown)}\n${shown.hostname ?? ''}`,
  ]
}

const NO_DETAILS = {
  hostname: null,
  listedOwner: null,
  mac: null,
  description: '',
  tags: [],
  customFields: {},
}

/** Sorts by address, IPv4 first. */
export function listingKey(family: Family, address: bigint): Uint8Array {
  return Uint8Array.of(family, ...addressKey(family, address))
}

/** In the column `tags`, a newline follows this. */
export function tagStart(tag: string): string {
  return `\n${tag.normalize('NFC')}`
}

/** JSON escapes quotes, so no value can pass for another field. Without a value, the start of any such token. */
export function fieldToken(name: string, value: unknown): string {
  const rest = value === null ? '' : `${JSON.stringify(foldCase(String(value)))}\n`
  return `\n${JSON.stringify(name)}:${rest}`
}
