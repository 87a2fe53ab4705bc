// Keeps the index of holders in step with history, and looks things up in it.

import { HOLDER_REQUEST_VERSION } from '../../declarations/command-versions.js'
import type { Image } from '../../declarations/image.js'
import { holderKinds } from '../../declarations/names.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import type { CommandContext } from '../command-context.js'
import { DHCP_HOLDER_PREFIX } from '../dhcp/leases.js'
import type { Change } from '../history/change.js'
import {
  type HolderEntry,
  type HolderKey,
  type HolderRow,
  type HolderRows,
  parseHolderCursor,
} from './holder.js'
import { leaving } from './holder-requests.js'

type Lookup = Pick<CommandContext, 'rows' | 'space' | 'numbers'>

const BATCH_ROWS = 128

/** What is absent or null does not narrow. */
export type HolderFilter = {
  readonly prefix?: string | null
  readonly name?: string | null
  /** This network and its inner ones. */
  readonly networkId?: number | null
  /** A number pool. */
  readonly poolId?: number | null
  readonly isShown?: (entry: HolderEntry) => boolean
}
/** `after` is from `holderCursor`. */
export type HolderPageRequest = { readonly after: string | null; readonly limit: number }

/** Every change passes here, so no rule can forget the index. */
export function indexHolders(rows: HolderRows, change: Change, version: number): void {
  const { before, after } = change
  if (before?.holders === undefined && after?.holders === undefined) return
  const [old, now] = [keysOf(change, before), keysOf(change, after)]
  const lacks = (keys: readonly HolderKey[], { name, placeId }: HolderKey) =>
    !keys.some(key => key.name === name && key.placeId === placeId)
  const taken = new Map<string, HolderRow | null>()
  for (const key of old) if (lacks(now, key)) taken.set(key.name, rows.delete(key))
  for (const key of now) {
    if (!lacks(old, key)) continue
    const moved = taken.get(key.name)
    if (moved) rows.insert({ ...leavingItsPlace(rows, moved, version), ...key })
    else rows.insert({ revision: change.revision, ...key })
  }
}

/** The DHCP server looks for a lease only in the network that it serves. */
function leavingItsPlace(rows: HolderRows, row: HolderRow, version: number): HolderRow {
  const isRemembered = version >= HOLDER_REQUEST_VERSION && !row.name.startsWith(DHCP_HOLDER_PREFIX)
  return isRemembered ? leaving(rows, row, row.placeId) : row
}

function keysOf({ entity, entityId: id }: Change, image: Image | null): readonly HolderKey[] {
  const kind = holderKinds.names.find(name => name === entity)
  if (!kind || image === null || (kind !== 'network' && image.status !== 'allocated')) return []
  const placeId = Number({ allocation: image.network_id, network: id, number: image.pool_id }[kind])
  return ((image.holders ?? []) as readonly string[]).map(name => ({ name, kind, placeId, id }))
}

export function isWithin(inner: NetworkNode | null, outer: NetworkNode): boolean {
  return inner !== null && (inner === outer || isWithin(inner.parent, outer))
}

/** Sorted by name and place. What deleted pools have left to `sweep` is gone already. */
export function holderPage(
  lookup: Lookup,
  filter: HolderFilter,
  { after, limit }: HolderPageRequest,
): HolderEntry[] {
  const { space, numbers } = lookup
  const { networkId = null, poolId = null, isShown = () => true } = filter
  const outer = networkId === null ? null : space.nodeOfClaims(networkId)
  const isWanted = ({ kind, placeId }: HolderRow) => {
    if (kind === 'number') return networkId === null && numbers.pool(placeId) !== null
    const node = poolId === null ? space.nodeOfClaims(placeId) : null
    return outer === null ? node !== null : isWithin(node, outer)
  }
  const entries: HolderEntry[] = []
  if (networkId !== null && outer === null) return entries
  const onlyPlaceId = poolId ?? (outer?.children.length === 0 ? networkId : null)
  for (const row of rowsNamed(lookup.rows.holders, filter, onlyPlaceId, after)) {
    if (entries.length >= limit) break
    if (!isWanted(row)) continue
    const isNumber = row.kind === 'number'
    const { placeId } = row
    const entry = {
      ...row,
      networkId: isNumber ? null : placeId,
      poolId: isNumber ? placeId : null,
    }
    if (isShown(entry)) entries.push(entry)
  }
  return entries
}

function* rowsNamed(
  rows: HolderRows,
  { prefix, name }: HolderFilter,
  placeId: number | null,
  after: string | null,
): Generator<HolderRow> {
  const matches = (text: string) => text.startsWith(prefix ?? '') && text === (name ?? text)
  const first: HolderKey = { name: name ?? prefix ?? '', kind: 'allocation', placeId: 0, id: 0 }
  let key = after === null ? first : parseHolderCursor(after)
  while (key !== null) {
    const batch = rows.page(key, placeId, BATCH_ROWS)
    for (const row of batch) {
      if (!matches(row.name)) return
      yield row
    }
    key = batch[BATCH_ROWS - 1] ?? null
  }
}
