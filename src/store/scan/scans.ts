// The interface for large reads, which are streamed from a worker thread.
import type {
  Allocation,
  Network,
  NumberClaim,
  NumberKind,
  NumberPool,
} from '../../ledger/index.js'
import type { AllocationFilter } from '../reads/reads.js'
import type { ZonePart } from './zone-parts.js'

/** A slice of a list, with the whole list's row count. All slices come from one transaction. */
export type CountedSlice<Row> = { readonly total: number; readonly rows: readonly Row[] }

/** Each scan runs in a read-only transaction off the main thread, yields slices, and is cancelled by `signal`. */
export interface Scans {
  networks(vrfId: number, signal: AbortSignal): AsyncIterable<readonly Network[]>
  allocations(filter: AllocationFilter, signal: AbortSignal): AsyncIterable<readonly Allocation[]>
  /** Allocations, live or on hold, whose VRF is not their network's. */
  misplacedClaims(signal: AbortSignal): AsyncIterable<readonly Allocation[]>
  blocks(networkId: number, signal: AbortSignal): AsyncIterable<CountedSlice<Allocation>>
  numbers(poolId: number, signal: AbortSignal): AsyncIterable<CountedSlice<NumberClaim>>
  pools(signal: AbortSignal): AsyncIterable<readonly Network[]>
  numberPools(
    kinds: readonly NumberKind[],
    signal: AbortSignal,
  ): AsyncIterable<readonly NumberPool[]>
  /** What a DNS zone publishes; nothing if there is no such zone. */
  zone(zoneId: number, signal: AbortSignal): AsyncIterable<ZonePart>
  /** SHA-256 over all replicated tables at one applied index. */
  stateHash(signal: AbortSignal): Promise<{ readonly appliedIndex: number; readonly hash: string }>
}
