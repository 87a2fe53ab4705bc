// Judges from a command's recorded changes, whatever its type, that automatic choice picks only what nothing uses.
// Whatever a command creates at an address that it does not name counts as chosen. Shares no code with the ledger.
import {
  type AddressRange,
  type Change,
  type Command,
  dhcpOf,
  formatAddress,
  type Ledger,
  type Network,
  networkRange,
  parseAddress,
  parseCidr,
  rangeContains,
  rangesOverlap,
  UNUSED_CHOICE_VERSION,
} from '../../../src/ledger/index.js'
import { isFailure, isMadeAsAggregate, statusOf } from '../../../src/lib/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'
import { ALL } from './plan-checks.js'
import { clusterTimeAt, nodesIn, type Place, referencesIn, seenIn } from './uses.js'

type Image = NonNullable<Change['before']>
type PlacedChange = Change & { readonly place: Place }

/** The fields in which commands name an address or a CIDR. */
const NAMING_FIELD = /^(ip|address|first|cidr|gateway)$/

/** These name their addresses without spelling them. */
const NAMED_ELSEWHERE: { readonly [Type in Command['type']]?: string } = {
  'import.advance': 'the stored steps name every address',
  'deletion.undo': 'it restores what the deletion removed',
  'merge.undo': 'it restores the networks that were merged',
  'network.split': 'the parts follow from the network',
  'network.merge': 'the result follows from the networks',
}

/** Call before the step. @returns what to call after it, which throws if the command chose something that is in use */
export function watchChoices(
  ledger: Ledger,
  reads: Reads,
  { command, version, timeMs }: Step,
): (changes: readonly Change[]) => void {
  const isUndoOfMerge =
    command.type === 'transaction' && command.steps.some(({ type }) => type === 'merge.undo')
  if (version < UNUSED_CHOICE_VERSION || command.type in NAMED_ELSEWHERE || isUndoOfMerge)
    return () => {}
  const references = referencesIn(reads)
  const claims = claimsIn(reads)
  const seen = seenIn(ledger, reads, clusterTimeAt(reads, timeMs))
  const groups = groupsIn(ledger, reads)
  return changes => {
    const named = namedIn(command)
    const freed: Place[] = []
    const placed = changes.flatMap(change => {
      const place = placeOf(ledger, change)
      return place === null ? [] : { ...change, place }
    })
    for (const [index, change] of placed.entries()) {
      const { place } = change
      if (hasFreed(change)) freed.push(place)
      const earlier = placed.slice(0, index)
      if (!isChosen(change, named, placed)) continue
      // An earlier step may have removed a reference, or moved the claims and sightings to another VRF.
      const remaining = referencesIn(reads)
      const hasMoved = earlier.some(
        ({ before, after }) => before && before.vrf_id !== after?.vrf_id,
      )
      const uses = {
        'that a record or setting refers to': references.filter(one => overlaps(remaining, one)),
        'that a hold or lease has': hasMoved ? [] : claims.filter(one => !overlaps(freed, one)),
        'that a node has': nodesIn(ledger),
        'that a scan has just seen': hasMoved ? [] : seen,
        'that it has just freed': freed.filter(one => !isNamedAgain(one, earlier)),
      }
      for (const [what, places] of Object.entries(uses))
        if (overlaps(places, place)) fail(command, `an address ${what}`, place)
      const networkId = Number(change.after?.network_id)
      const isHost = change.entity === 'allocation' && change.after?.allocated_cidr === null
      const isInGroup = groups.has(networkId) && groupsIn(ledger, reads).has(networkId)
      if (isHost && isInGroup && !namesNetwork(command))
        fail(command, 'a network that only groups others', place)
    }
  }
}

function fail({ type }: Command, what: string, { family, first }: Place): never {
  throw new Error(`${type} chose ${what}\n  ${formatAddress(family, first)}`)
}

function overlaps(places: readonly Place[], place: Place): boolean {
  return places.some(
    one => one.vrfId === place.vrfId && one.family === place.family && rangesOverlap(one, place),
  )
}

function placeOf({ rows }: Ledger, { entity, entityId, before, after }: Change): Place | null {
  const image = after ?? before
  if (image === null || !['allocation', 'reservation', 'network', 'range'].includes(entity))
    return null
  const vrfId = Number(image.vrf_id ?? rows.reservation(entityId)?.vrfId)
  const span = spanOf(image.cidr) ?? spanOf(image.ip ?? image.first)
  if (span === null) throw new Error(`the change of a ${entity} has no address`)
  return { ...span, vrfId, last: spanOf(image.end_ip ?? image.last)?.last ?? span.last }
}

function spanOf(text: unknown): (AddressRange & Pick<Place, 'family'>) | null {
  if (typeof text !== 'string') return null
  const address = parseAddress(text)
  if (address !== null) return { family: address.family, first: address.value, last: address.value }
  const cidr = parseCidr(text)
  return isFailure(cidr) ? null : { family: cidr.family, ...networkRange(cidr) }
}

function isOccupying(image: Image | null): boolean {
  return image?.status === 'allocated' || image?.status === 'active' || Boolean(image?.held_until)
}

function hasFreed({ entity, before, after }: Change): boolean {
  const isOccupant = entity === 'allocation' || entity === 'reservation'
  return isOccupant && isOccupying(before) && !isOccupying(after) && after?.status !== 'converted'
}

function isChosen(
  { action, place }: PlacedChange,
  named: readonly AddressRange[],
  changes: readonly PlacedChange[],
): boolean {
  if (action !== 'allocation.created' && action !== 'network.created') return false
  if (named.some(({ first }) => first === place.first)) return false
  // A conversion names its reservation, and a step may name the block that an earlier step got.
  const isSource = (one: Change): boolean =>
    one.action === 'reservation.converted' ||
    (action === 'network.created' &&
      one.entity === 'allocation' &&
      one.after?.allocated_cidr !== null)
  return !changes.some(one => isSource(one) && one.place.first === place.first)
}

/** Whether the command has since turned the freed addresses into a network or a range. */
function isNamedAgain(freed: Place, earlier: readonly PlacedChange[]): boolean {
  const created = earlier.filter(({ action }) => /^(network|range)\.created$/.test(action))
  return (
    freed.first < freed.last &&
    overlaps(
      created.map(({ place }) => place),
      freed,
    )
  )
}

function namedIn(value: unknown, key = ''): AddressRange[] {
  if (typeof value === 'string') return NAMING_FIELD.test(key) ? [spanOf(value) ?? []].flat() : []
  return Object.entries(value ?? {}).flatMap(([name, part]) =>
    name === 'filter' ? [] : namedIn(part, name),
  )
}

/** Whether the command, or one of its steps, names a network by its id, in a list, by its CIDR or through a range. */
function namesNetwork(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false
  if ('among' in value && value.among !== undefined) {
    const { filter } = value.among as { readonly filter: { readonly cidr: unknown } | null }
    return filter === null || filter.cidr !== null
  }
  if ('steps' in value && Array.isArray(value.steps)) return value.steps.some(namesNetwork)
  return 'rangeId' in value || 'regionId' in value || 'networkId' in value
}

/** Live allocations, which include leases, and holds. A block that contains a network is meant to be used. */
function claimsIn(reads: Reads): Place[] {
  const networks = networksIn(reads).map(one => ({ ...one, ...networkRange(one) }))
  // A hold that was deleted with its network keeps its row until it is due.
  const hidden = reads.vrfs().flatMap(({ id }) => reads.plan.outsideNetworks(id))
  const networkIds = new Set([...networks, ...hidden].map(({ id }) => id))
  const page = { afterId: 0, limit: ALL }
  return reads
    .allocationPage({ networkId: null, ended: true }, page)
    .filter(({ status, heldUntilMs }) => status === 'allocated' || heldUntilMs !== null)
    .filter(({ networkId }) => networkIds.has(networkId))
    .filter(
      claim =>
        claim.kind !== 'block' ||
        !overlaps(
          networks.filter(one => rangeContains(claim, one)),
          claim,
        ),
    )
}

/** The ids of the networks that are no link, and that are containers, pools or aggregates, or have subnets for hosts. */
function groupsIn(ledger: Ledger, reads: Reads): Set<number> {
  const all = networksIn(reads)
  const hasLans = ({ id, family }: Network): boolean =>
    all.some(
      one =>
        ledger.parentNetwork(one.id)?.id === id && one.prefixLength < (family === 4 ? 30 : 126),
    )
  const isGroup = (network: Network): boolean => {
    const { subnet, pool, tags } = network
    if (statusOf(tags) === 'container') return true
    if (subnet?.gateway || subnet?.vlanId || dhcpOf(network) !== null) return false
    return pool !== null || isMadeAsAggregate(subnet?.customFields) || hasLans(network)
  }
  return new Set(all.filter(isGroup).map(({ id }) => id))
}

function networksIn(reads: Reads): Network[] {
  return reads.vrfs().flatMap(({ id }) => [...reads.networksInTreeOrder(id)])
}
