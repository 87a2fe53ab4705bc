// The values of an allocation, hold or reservation in the table `listing`, and the forms in which queries look for them.
import { type Family, type LabelKey, labelForm, labelKeys } from '../../../ledger/index.js'
import { foldCase, tagValue } from '../../../lib/index.js'
import type { IndexedOccupant } from '../occupant.js'
import { searchableText } from '../occupant-words.js'
import { keyAfter } from '../row-keys.js'

/** A row id is `ref * KINDS + kind`. */
export const KINDS = 4

export function listingId({ kind, ref }: Pick<IndexedOccupant, 'kind' | 'ref'>): number {
  return ref * KINDS + kind
}

/** In the order of the table's columns. */
export function listingRow(occupant: IndexedOccupant): unknown[] {
  const { vrfId, networkId, family, first, last, state, takenMs, expiresMs } = occupant
  // A hold keeps the details of its allocation, but lists show only that it is held.
  const shown = state === 'held' ? { ...occupant, ...NO_DETAILS } : occupant
  const firstKey = listingKey(family, first)
  let [tags, fields] = ['', '']
  for (const tag of shown.tags) tags += `${tagStart(tag)}\n`
  for (const [name, value] of Object.entries(shown.customFields)) fields += fieldToken(name, value)
  return [
    listingId(occupant),
    vrfId,
    networkId,
    firstKey,
    last === first ? firstKey : listingKey(family, last),
    state,
    shown.hostname,
    shown.listedOwner,
    takenMs,
    expiresMs,
    shown.mac,
    tags,
    fields,
    `${searchableText(shown)}\n${shown.hostname ?? ''}`,
    ...labelKeys.map(key => ownLabelOf(shown.tags, key)),
  ]
}

function ownLabelOf(tags: readonly string[], key: LabelKey): string | null {
  const value = tagValue(tags, key)
  return value === null ? null : labelForm(value)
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
  const key = keyAfter(1, family, address)
  key[0] = family
  return key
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
