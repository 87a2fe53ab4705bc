// Tells /api/v1/search where a typed prefix is free.
import {
  type Cidr,
  DEFAULT_VRF_ID,
  formatAddress,
  formatCidr,
  type Network,
  placeOfNetwork,
  type Vrf,
} from '../../../../ledger/index.js'
import { type Reads, typedPrefix, visitInSlices } from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { networkFields, type Result, siteField, writeResult } from './search-results.js'

type Place = {
  readonly vrf: Vrf
  readonly isNetwork: boolean
  readonly parent: Network | null
  readonly firstUsed: string | null
}

/** One result for each VRF that has something in or around the prefix, unless the prefix is a network there. */
export async function findPrefix(call: Call, q: string): Promise<Result[]> {
  const cidr = typedPrefix(q)
  if (cidr === null) return []
  const { reads } = call.view
  const places: Place[] = []
  await visitInSlices(call.access, reads.vrfs(), vrf => {
    // To a caller who sees only a part of the prefix, the rest would look free.
    const isHidden =
      call.access.rights?.allows('view', placeOfNetwork({ ...cidr, vrfId: vrf.id })) === false
    if (!isHidden) places.push(placeIn(reads, vrf, cidr))
  })
  const related = places.filter(({ parent, firstUsed }) => parent !== null || firstUsed !== null)
  const fallback = places.find(({ vrf }) => vrf.id === DEFAULT_VRF_ID) ?? places[0]
  const shown = related.length === 0 && fallback ? [fallback] : related
  return shown
    .filter(({ isNetwork }) => !isNetwork)
    .map(
      ({ vrf, parent, firstUsed }) =>
        () =>
          writeResult({
            kind: 'prefix',
            ...networkFields(parent, vrf),
            ...siteField(reads, parent),
            prefix: { cidr: formatCidr(cidr), first_used: firstUsed },
          }),
    )
}

function placeIn(reads: Reads, vrf: Vrf, cidr: Cidr): Place {
  const { exact, containing } = reads.surroundings(vrf.id, cidr, 0)
  const { family, first } = cidr
  // `firstThingIn` ignores an allocated block around the prefix, but that space belongs to somebody.
  const isOccupied = reads.plan.useOf(vrf.id, { family, value: first }).occupant !== null
  const firstUsed =
    reads.plan.firstThingIn(vrf.id, cidr) ?? (isOccupied ? formatAddress(family, first) : null)
  return { vrf, isNetwork: exact !== null, parent: containing.at(-1) ?? null, firstUsed }
}
