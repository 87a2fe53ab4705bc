// Finds the objects that have a site label of their own.
import {
  type CarrierKind,
  type Network,
  networkRange,
  numberKinds,
  type Place,
  placeOfContent,
  placeOfNetwork,
  type Span,
} from '../../ledger/index.js'
import { tagValue } from '../../lib/index.js'
import type { Reads } from '../../store/index.js'
import { occupantPages } from '../addresses/addresses.js'
import { allPages } from '../all-pages.js'
import { inTreeOrder } from '../networks/tree-order.js'
import { networksIn } from '../time-slicer.js'

export type Candidate = {
  readonly kind: CarrierKind
  readonly id: number
  /** The value of its site label. */
  readonly value: string | null
  /** Gives null if no grant can cover it. */
  readonly place: () => Place | null
}

type Tagged = { readonly tags: readonly string[] } | null
type Content = Span & { readonly networkId: number | null; readonly vrfId: number }

function candidate(
  kind: CarrierKind,
  id: number,
  tagged: Tagged,
  place: Candidate['place'],
): Candidate {
  return { kind, id, value: tagValue(tagged?.tags ?? [], 'site'), place }
}

/** Yields every object that may have one of the tags, so that the caller can pause between any two. */
export function* candidatesFor(reads: Reads, tags: readonly string[]): Generator<Candidate> {
  const { plan } = reads
  const isUsedOn = (kind: 'range' | 'allocation' | 'number'): boolean =>
    tags.some(tag => reads.tagUses().count(tag, kind) > 0)
  // Ranges and hosts usually inherit their site. Only if one has the label itself must all networks be searched.
  const hasContents = isUsedOn('range') || isUsedOn('allocation')
  const tagged = [...new Set(tags.flatMap(tag => plan.networksTagged(tag)))].sort(inTreeOrder)
  const taggedByVrf = hasContents ? null : Map.groupBy(tagged, ({ vrfId }) => vrfId)
  for (const { id, details } of reads.vrfs()) {
    yield candidate('vrf', id, details, () => null)
    for (const network of networksIn(reads, id, taggedByVrf)) {
      yield candidate('network', network.id, network, () => placeOfNetwork(network))
      yield* contentsOf(reads, network, tags)
    }
    for (const network of plan.outsideNetworks(id)) yield* contentsOf(reads, network, tags)
  }
  for (const reservation of allPages(page => reads.activeReservations(page))) {
    const place = () => placeIn(reads, { ...reservation, ...networkRange(reservation) })
    yield candidate('reservation', reservation.id, reservation.details, place)
  }
  const hasNumbers = isUsedOn('number')
  for (const { id: poolId, details } of plan.numberPools(numberKinds.names)) {
    yield candidate('number-pool', poolId, details, () => ({ poolId }))
    for (const claim of hasNumbers ? allPages(page => reads.numberPage(poolId, page)) : [])
      yield candidate('number', claim.id, claim.details, () => ({ poolId }))
  }
  for (const { id, details } of reads.catalogue().tags())
    yield candidate('tag', id, details, () => null)
}

function* contentsOf(
  reads: Reads,
  network: Network,
  tags: readonly string[],
): Generator<Candidate> {
  for (const range of reads.plan.rangesOf(network.id))
    yield candidate('range', range.id, range, () => placeIn(reads, range))
  const uses = reads.tagUses().inNetwork(network.id)
  if (!tags.some(tag => uses?.has(tag))) return
  for (const page of occupantPages(reads, network.id, networkRange(network)))
    for (const occupant of page) {
      if (!('allocation' in occupant)) continue
      const { allocation } = occupant
      const ifLive = allocation.status === 'allocated' ? allocation : null
      yield candidate('allocation', allocation.id, ifLive, () => placeIn(reads, allocation))
    }
}

function placeIn(reads: Reads, content: Content): Place {
  const network = content.networkId === null ? null : reads.network(content.networkId)
  return placeOfContent(network, content.vrfId, content)
}
