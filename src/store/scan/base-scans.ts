// Maps each scan (a large, streamed read) to its `ScanSource`: a table and a filter. The subclass reads the rows.
import type {
  Allocation,
  Network,
  NumberClaim,
  NumberKind,
  NumberPool,
} from '../../ledger/index.js'
import type { AllocationFilter } from '../reads/reads.js'
import type { ScanRow, ScanSource } from './scan-source.js'
import type { CountedSlice, Scans } from './scans.js'
import type { StateHash } from './state-hash.js'
import type { ZonePart } from './zone-parts.js'

export abstract class BaseScans implements Scans {
  networks(vrfId: number, signal: AbortSignal): AsyncIterable<readonly Network[]> {
    return this.pages<Network>({ table: 'networks', vrfId }, signal)
  }

  allocations(filter: AllocationFilter, signal: AbortSignal): AsyncIterable<readonly Allocation[]> {
    return this.pages<Allocation>({ table: 'allocations', filter }, signal)
  }

  misplacedClaims(signal: AbortSignal): AsyncIterable<readonly Allocation[]> {
    return this.pages<Allocation>({ table: 'misplaced-claims' }, signal)
  }

  blocks(networkId: number, signal: AbortSignal): AsyncIterable<CountedSlice<Allocation>> {
    return this.slices<Allocation>({ table: 'blocks', networkId }, signal)
  }

  numbers(poolId: number, signal: AbortSignal): AsyncIterable<CountedSlice<NumberClaim>> {
    return this.slices<NumberClaim>({ table: 'numbers', poolId }, signal)
  }

  pools(signal: AbortSignal): AsyncIterable<readonly Network[]> {
    return this.pages<Network>({ table: 'pools' }, signal)
  }

  numberPools(
    kinds: readonly NumberKind[],
    signal: AbortSignal,
  ): AsyncIterable<readonly NumberPool[]> {
    return this.pages<NumberPool>({ table: 'number-pools', kinds }, signal)
  }

  async *zone(zoneId: number, signal: AbortSignal): AsyncIterable<ZonePart> {
    for await (const parts of this.pages<ZonePart>({ table: 'zone', zoneId }, signal)) yield* parts
  }

  abstract stateHash(signal: AbortSignal): Promise<StateHash>

  protected abstract pages<Row extends ScanRow>(
    source: ScanSource,
    signal: AbortSignal,
  ): AsyncIterable<readonly Row[]>

  /** Like `pages`, but each batch also has the whole list's row count, `total`: 0 for sources that are not counted. */
  protected abstract slices<Row extends ScanRow>(
    source: ScanSource,
    signal: AbortSignal,
  ): AsyncIterable<CountedSlice<Row>>
}
