// Finds the VRF that an ended allocation or reservation belongs to now. What has ended does not move with its network,
// so its row may name a VRF that the network has left, or a network that a split or merge has replaced.
import { isFailure } from '../../../lib/index.js'
import type { Network, Vrf } from '../../core/entities.js'
import type { Change } from '../../core/history/change.js'
import type { Image } from '../../declarations/image.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import type { Family } from '../../space/address/family.js'
import { addressBits } from '../../space/address/family.js'
import { type Cidr, networkRange, rangeContains } from '../../space/address/range.js'
import type { RelatedNetworks } from '../../space/networks/tree-queries.js'

/** The most log entries to look at for one address; more would stall the log. */
const ENTRIES_MAX = 256

/** Where something was when it ended at `revision`. Of a range, the first address decides. */
export type FormerPlace = {
  readonly networkId: number
  readonly vrfId: number
  readonly family: Family
  readonly first: bigint
  readonly revision: number
}

export type NetworkLookup = {
  readonly vrfs: readonly Vrf[]
  network(id: number): Network | null
  surroundings(vrfId: number, cidr: Cidr): RelatedNetworks
  /** What one log entry did to networks, in order; null if history no longer has all of it, or too much was read. */
  networkChangesOf(revision: number): readonly Change[] | null
}

/** A network as one log entry left it. */
type NetworkVersion = Pick<Network, 'id' | 'revision'>

/**
 * The VRF of the former network, if that still contains the address; else of the network that got the address from it
 * by splits and merges; else the former VRF.
 * @returns null if a network in another VRF may have got the address, and history does not tell
 */
export function currentVrfId(lookup: NetworkLookup, place: FormerPlace): number | null {
  const former = lookup.network(place.networkId)
  if (former !== null && containsPlace(former, place)) return former.vrfId
  const { family, first } = place
  const address = { family, first, prefixLength: addressBits(family) }
  let entryCount = 0
  let isSure = true
  for (const { id: vrfId } of lookup.vrfs) {
    if (vrfId === place.vrfId) continue
    const { exact, containing } = lookup.surroundings(vrfId, address)
    const pending: NetworkVersion[] = exact === null ? [...containing] : [...containing, exact]
    for (let version = pending.pop(); version !== undefined; version = pending.pop()) {
      if (version.id === place.networkId) return vrfId
      if (version.revision < place.revision) continue
      entryCount += 1
      if (entryCount > ENTRIES_MAX) return null
      const changes = lookup.networkChangesOf(version.revision)
      if (changes === null) isSure = false
      else pending.push(...predecessorsOf(changes, version, place))
    }
  }
  return isSure ? place.vrfId : null
}

/** Who had the address before the version's log entry: the network itself, and those that gave it up in that entry. */
function predecessorsOf(
  changes: readonly Change[],
  { id }: NetworkVersion,
  place: FormerPlace,
): NetworkVersion[] {
  const own = changes.find(({ entityId }) => entityId === id)
  if (own === undefined) return []
  const gaveUp = ({ before, after }: Change) =>
    before?.vrf_id === own.after?.vrf_id && !imageContains(after, place)
  return changes
    .filter(change => (change === own || gaveUp(change)) && imageContains(change.before, place))
    .map(({ entityId, before }) => ({ id: entityId, revision: Number(before?.revision) }))
}

function imageContains(network: Image | null, place: FormerPlace): boolean {
  if (network === null) return false
  const cidr = parseCidr(String(network.cidr))
  return !isFailure(cidr) && containsPlace(cidr, place)
}

function containsPlace(cidr: Cidr, { family, first }: FormerPlace): boolean {
  return cidr.family === family && rangeContains(networkRange(cidr), { first, last: first })
}
