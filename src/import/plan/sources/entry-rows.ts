// How the entries of a source appear in a preview, and the steps that name them.
import {
  claimText,
  formatAddress,
  formatCidr,
  type ImportCommand,
  isSingleAddress,
  networkRange,
  type Span,
} from '../../../ledger/index.js'
import type { RowType } from '../../rows.js'
import type { PlannedRow } from '../types.js'
import type { Verdict } from '../verdict.js'
import type { SourceEntry } from './types.js'

export function stepOn(
  type: 'source.adopt' | 'source.mark-missing' | 'source.mark-listed' | 'source.remove',
  { kind, stored }: SourceEntry,
): ImportCommand {
  // An earlier step of the run may have edited the network, for example by taking its gateway away.
  const isMark = type === 'source.mark-missing' || type === 'source.mark-listed'
  if (kind === 'network' && isMark) return { type, kind, id: stored.id, ifRevision: null }
  return { type, kind, id: stored.id, ifRevision: stored.revision }
}

export function gatewayRemoval(networkId: number): ImportCommand {
  return { type: 'subnet.update', id: networkId, ifRevision: null, set: { gateway: null } }
}

export function spanOfEntry({ kind, stored }: SourceEntry): Span {
  return kind === 'allocation' ? stored : { family: stored.family, ...networkRange(stored) }
}

export function shownAs({ kind, stored }: SourceEntry): { type: RowType; value: string } {
  if (kind === 'network') return { type: 'network', value: formatCidr(stored) }
  if (kind === 'allocation')
    return { type: stored.kind === 'address' ? 'address' : 'range', value: claimText(stored) }
  const ip = formatAddress(stored.family, stored.first)
  return { type: 'reservation', value: isSingleAddress(stored) ? ip : formatCidr(stored) }
}

/** Such as `10.0.0.5 (web-1)`. */
export function entryName(entry: SourceEntry): string {
  const { value } = shownAs(entry)
  const name =
    entry.kind === 'allocation' ? (entry.stored.hostname ?? entry.stored.details?.mac) : null
  return name ? `${value} (${name})` : value
}

/** The row number 0 says that the listing has no row for the entry. */
export function rowOf(entry: SourceEntry, verdict: Verdict): PlannedRow {
  return { row: 0, sheet: null, ...shownAs(entry), changes: [], cells: null, ...verdict }
}
