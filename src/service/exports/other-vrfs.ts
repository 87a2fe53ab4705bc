// Finds out whether an export of one VRF would miss what its filter selects in the others. The VRFs cannot be merged
// into one file, because the same address can be a different host in each.
import { rangeEntry } from '../../export/index.js'
import { type Network, networkRange, type Vrf } from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { occupantPages } from '../addresses/addresses.js'
import { TimeSlicer } from '../time-slicer.js'
import { ExportNarrowing } from './narrowing.js'
import { contains, type ExportSelection, overlaps } from './selection.js'

/**
 * A VRF other than the selection's in which a network, range or allocation passes the filter.
 * @throws the signal's reason
 */
export async function findOtherVrf(
  access: Access,
  selection: ExportSelection,
  signal: AbortSignal,
): Promise<Vrf | null> {
  const { reads } = access.view
  const vrfs = reads.vrfs().filter(({ id }) => id !== selection.vrf?.id)
  if (vrfs.length === 0) return null
  const narrowing = new ExportNarrowing(access, selection)
  await narrowing.consultIndex(signal)
  const slicer = new TimeSlicer(access.service.internal.clock, signal)
  for (const vrf of vrfs)
    for (const network of narrowing.networks(vrf))
      for (const isMatch of matchesIn(reads, vrf, network, selection, narrowing)) {
        if (isMatch) return vrf
        const pause = slicer.pauseIfDue()
        if (pause !== null) await pause
      }
  return null
}

/** Yields at least once, so that the caller can pause between networks. */
function* matchesIn(
  reads: Reads,
  vrf: Vrf,
  network: Network,
  { cidr, filter }: ExportSelection,
  narrowing: ExportNarrowing,
): Generator<boolean> {
  if (cidr !== null && !overlaps(cidr, network)) return yield false
  const isWithin = cidr === null || contains(cidr, network)
  yield isWithin && !network.isOutside && filter.network(network, vrf)
  const within = networkRange(isWithin ? network : cidr)
  for (const range of reads.plan.rangesOf(network.id, within))
    yield filter.other(rangeEntry(vrf.name, undefined, range), network.id)
  if (!narrowing.mayHaveAddresses(network)) return
  for (const page of occupantPages(reads, network.id, within))
    yield page.some(occupant => occupant.kind === 'allocation' && filter.occupant(occupant))
}
