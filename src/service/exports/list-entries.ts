// Which allocations an address list can contain.
import type { EntryKind } from '../../export/index.js'
import { type Allocation, isImportedScope, isLease, type Vrf } from '../../ledger/index.js'
import type { ExportSelection } from './selection.js'

/** An address list covers one VRF. */
export type ListSelection = ExportSelection & { readonly vrf: Vrf }

export const ENTRY_KINDS = { address: 'address', run: 'range', block: 'block' } as const

/** null if no address list has it. Anyone who plugs in can get a lease, or an address of an imported DHCP range. */
export function listedKindOf(allocation: Allocation): EntryKind | null {
  const isDynamic =
    isLease(allocation) || (allocation.kind === 'run' && isImportedScope(allocation))
  return allocation.status === 'allocated' && !isDynamic ? ENTRY_KINDS[allocation.kind] : null
}
