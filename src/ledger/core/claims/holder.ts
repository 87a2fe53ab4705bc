// A holder is a name that an allocation, a network or a number carries, so that its caller can ask for it again.

import { count, flag, numbers, oneOf, optional, text } from '../../declarations/field.js'
import { holderKinds } from '../../declarations/names.js'
import { type RecordOf, record } from '../../declarations/record.js'
import type { Allocation } from '../entities.js'

export const HOLDER_BYTES_MAX = 512
/** Of one shared address. */
export const HOLDERS_MAX = 64
/** How many holders one command looks at. */
export const HOLDERS_PER_COMMAND = 1000

/** A row of the index of live holders. Its first four fields are its key, and the order of lists. */
export const HolderRow = record({
  name: text,
  kind: oneOf(holderKinds),
  /** An allocation's network, a number's pool, a network itself: its parent is never stored. */
  placeId: count,
  id: count,
  /** When the holder was last requested; before command version 21, when it was taken. Reshaping keeps it. */
  revision: count,
  /** The networks that its requests named: for a network, the parents. They need not exist any more. */
  requestedIn: optional(numbers),
  /**
   * Absent unless `requestedIn` begins with the first request. That is unknown after an upgrade, an import or a restore,
   * so such a holder is also found through every network around its resource.
   */
  isTraced: optional(flag),
  /** The prefix length with which a network was requested. */
  requestedLength: optional(count),
  /** The length of its lease on a shared address that another holder keeps permanent. */
  leaseMs: optional(count),
})
export type HolderRow = RecordOf<typeof HolderRow>
export type HolderKey = Pick<HolderRow, 'name' | 'kind' | 'placeId' | 'id'>

/** A row, with its place by name. */
export type HolderEntry = HolderRow & {
  readonly networkId: number | null
  readonly poolId: number | null
}

export interface HolderRows {
  insert(row: HolderRow): void
  /** Replaces the row with the same key. */
  update(row: HolderRow): void
  /** @returns the deleted row; null if there was none */
  delete(key: HolderKey): HolderRow | null
  /** The rows that were requested in a network other than their place, in key order. */
  displaced(name: string, kind: HolderRow['kind']): HolderRow[]
  /** In key order. @param placeId null for all places */
  named(name: string, kind: HolderRow['kind'], placeId: number | null): HolderRow[]
  /** In key order, with names compared as UTF-8. @param placeId null for all places */
  page(after: HolderKey, placeId: number | null, limit: number): HolderRow[]
}

export type HolderRefusal =
  /** The holder has `value`, which is not what it asks for now. */
  | { readonly code: 'holder-differs'; readonly name: string; readonly value: string }
  /** `value` is another user's, or has that holder where a second thing would have it too. */
  | { readonly code: 'holder-taken'; readonly name: string; readonly value: string }
  | { readonly code: 'too-many-holders'; readonly ip: string; readonly max: number }

/** `next` is the `after` of the command that goes on; null if there is no more. */
export type HoldersResult = {
  readonly type: 'holders'
  readonly released: number
  readonly next: string | null
}

/** What has ended keeps the names that it had, for a restore. They hold nothing meanwhile. */
export function holdersOf(thing: { readonly holders?: readonly string[] }): readonly string[] {
  return thing.holders ?? []
}

/** The field of a new thing. */
export function heldBy(holder: string | undefined): { readonly holders?: readonly string[] } {
  return holder === undefined ? {} : { holders: [holder] }
}

export function isShared({ details }: Pick<Allocation, 'details'>): boolean {
  return details?.shared === true
}

/** The holders of a shared address run in several places, so the origin of its first holder does not describe them. */
export function holderOriginOf(allocation: Pick<Allocation, 'details'>): string | undefined {
  return isShared(allocation) ? undefined : allocation.details?.holderOrigin
}

/** Where a list or a clean-up goes on after this holder. */
export function holderCursor({ name, kind, placeId, id }: HolderKey): string {
  return `${kind}.${placeId}.${id}.${name}`
}

/** null if `holderCursor` did not make the text. */
export function parseHolderCursor(cursor: string): HolderKey | null {
  const [, word, placeId, id, name = ''] =
    /^(\w+)\.(\d{1,15})\.(\d{1,15})\.(.+)$/s.exec(cursor) ?? []
  const kind = holderKinds.names.find(known => known === word)
  return kind ? { name, kind, placeId: Number(placeId), id: Number(id) } : null
}
