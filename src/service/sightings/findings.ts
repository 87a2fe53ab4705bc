// The verdicts of a network's addresses. They are computed on reading, a time slice at a time.
import {
  type Address,
  type AddressRange,
  type Allocation,
  type Evidence,
  intersectRanges,
  type Network,
  networkRange,
  type Reservation,
  rangeOfOccupant,
  type Sighting,
  silentSinceMs,
  type Verdict,
  verdictOf,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { occupantPages } from '../addresses/addresses.js'
import { visitInSlices } from '../time-slicer.js'

const SIGHTINGS_PER_READ = 128

/** An address that has a verdict. */
export type Finding = {
  readonly address: Address
  readonly verdict: Verdict
  readonly sighting: Sighting | null
  readonly allocation: Allocation | null
  readonly reservation: Reservation | null
  readonly silentSinceMs: number | null
}

export type ScanSummary = {
  readonly network: Network
  readonly lastScanMs: number | null
  /** When a scan last found a device, if that was after the last scan of the whole network. Exact to an hour. */
  readonly lastPartialScanMs: number | null
  readonly counts: Record<Verdict, number>
}

type Question = AddressRange & { readonly limit: number; isWanted(verdict: Verdict): boolean }

export function findingAt(reads: Reads, network: Network, { value }: Address): Finding | null {
  const [finding = null] = findingsIn(reads, network, { first: value, last: value })
  return finding
}

/** A page, in address order. Call `read` first. */
export async function readFindings(access: Access, network: Network, question: Question) {
  const { reads } = access.view
  const { limit, isWanted } = question
  const lastScanMs = reads.plan.sightings.scan(network.id)?.lastScanMs ?? null
  const found: Finding[] = []
  function* untilFull() {
    for (const finding of findingsIn(reads, network, question)) {
      yield finding
      if (found.length > limit) return
    }
  }
  await visitInSlices(access, untilFull(), finding => {
    if (finding !== null && isWanted(finding.verdict)) found.push(finding)
  })
  return { findings: found.slice(0, limit), hasMore: found.length > limit, lastScanMs }
}

/**
 * @param only null = all that were scanned; a network also counts if it has only sightings
 * @param page in the order of the networks' ids; null for all
 */
export async function summarizeScans(
  access: Access,
  only: Network | null,
  page: { readonly afterId: number; readonly limit: number } | null = null,
): Promise<ScanSummary[]> {
  const { reads } = access.view
  const { sightings } = reads.plan
  const summaries: ScanSummary[] = []
  function* counting() {
    const all = only ? [only.id] : sightings.scans().map(({ networkId }) => networkId)
    const ids = page === null ? all : all.filter(id => id > page.afterId).sort((a, b) => a - b)
    for (const networkId of ids) {
      if (summaries.length === page?.limit) return
      const network = reads.network(networkId)
      if (network === null || network.isOutside) continue
      const lastScanMs = sightings.scan(networkId)?.lastScanMs ?? null
      const counts = { silent: 0, unknown: 0, 'other-mac': 0, seen: 0 }
      let foundMs = 0
      for (const finding of findingsIn(reads, network, networkRange(network))) {
        if (finding !== null) counts[finding.verdict] += 1
        if (finding?.sighting && finding.sighting.source !== 'dhcp')
          foundMs = Math.max(foundMs, finding.sighting.seenMs)
        yield
      }
      const lastPartialScanMs = foundMs > (lastScanMs ?? 0) ? foundMs : null
      if (lastScanMs !== null || Object.values(counts).some(count => count > 0))
        summaries.push({ network, lastScanMs, lastPartialScanMs, counts })
      yield
    }
  }
  await visitInSlices(access, counting(), () => {})
  return summaries
}

/** Of the network's own addresses. Yields null for one without a verdict, so that the caller can pause there too. */
function* findingsIn(reads: Reads, network: Network, range: AddressRange) {
  const { id, vrfId, family } = network
  const { sightings } = reads.plan
  const scan = sightings.scan(id)
  if (range.first > range.last) return
  if (scan === null && sightings.page(vrfId, { ...range, family }, 1).length === 0) return
  for (const page of occupantPages(reads, id, range))
    for (const occupant of page) {
      const { first, last } = intersectRanges(rangeOfOccupant(occupant), range) ?? range
      const address = { family, value: first }
      if (first === last) {
        yield findingOf(address, { occupant, sighting: sightings.at(vrfId, address), scan })
        continue
      }
      yield null
      for (const sighting of sightingsIn(reads, network, { first, last }))
        yield findingOf({ family, value: sighting.address }, { occupant, sighting, scan })
    }
}

function* sightingsIn({ plan }: Reads, { vrfId, family }: Network, { first, last }: AddressRange) {
  for (let from = first; from <= last;) {
    const page = plan.sightings.page(vrfId, { family, first: from, last }, SIGHTINGS_PER_READ)
    yield* page
    from = (page[SIGHTINGS_PER_READ - 1]?.address ?? last) + 1n
  }
}

function findingOf(address: Address, evidence: Evidence): Finding | null {
  const { occupant, sighting } = evidence
  const verdict = verdictOf(evidence)
  if (verdict === null) return null
  return {
    ...{ address, verdict, sighting },
    allocation: occupant?.kind === 'allocation' ? occupant.allocation : null,
    reservation: occupant?.kind === 'reservation' ? occupant.reservation : null,
    silentSinceMs: verdict === 'silent' ? silentSinceMs(evidence) : null,
  }
}
