// The commands that create and change IP ranges, and what their refusals say. range-items.ts tells runs from ranges.

import {
  type AddressRange,
  type Command,
  type CustomFieldChanges,
  DEFAULT_VRF_ID,
  DEFAULT_VRF_NAME,
  formatAddress,
  lastAddress,
  type Network,
  type Refusal,
} from '../../../../ledger/index.js'
import { rangeMarker, tagsAfter } from '../../../../lib/index.js'
import { mergeBuiltInFields } from '../built-in-fields.js'
import type { AddressWithMask } from '../cidr-fields.js'
import type { Context } from '../context.js'
import { type FieldErrors, WrongFields } from '../errors.js'
import type { VrfReference } from '../networks/vrf-references.js'
import { vrfText } from '../networks/vrf-references.js'
import { allocationsIn } from './address-walk.js'
import {
  checkVrfStays,
  createClaimCommand,
  maskToKeep,
  setsExpiry,
  updateClaimCommands,
} from './claims.js'
import { displayName, findRange, type IpRange, isRun, openingOf, whyClosed } from './range-items.js'

type Input = Parameters<typeof tagsAfter>[1] & {
  readonly start_address?: AddressWithMask | undefined
  readonly end_address?: AddressWithMask | undefined
  readonly vrf?: VrfReference | undefined
  readonly role?: string | null | undefined
  readonly description?: string | undefined
  readonly comments?: string | undefined
  readonly mark_populated?: boolean | undefined
  readonly mark_utilized?: boolean | undefined
  readonly custom_fields?: CustomFieldChanges | undefined
}
type End = Pick<AddressWithMask, 'family' | 'value'>

/** Makes a run where that is possible, because programs on the other APIs see IP ranges as allocations. @throws WrongFields */
export function createRangeCommand(input: Input, context: Context): Command {
  const { reads } = context
  const start = input.start_address as AddressWithMask
  const end = input.end_address as AddressWithMask
  const place = endsAsText(start, end)
  const vrfId = vrfIdForNewRange(input, start, context)
  const network = reads.networkAt(vrfId, start)
  const mask = maskToKeep(start.prefixLength, network)
  const tags = tagsAfter([], input, { role: input.role })
  const ends = { first: start.value, last: end.value }
  const mayBeRun = network !== null && ends.first < ends.last
  if (mayBeRun && startsAsRun(network, ends, input, context)) {
    const stored = { ...storedFieldsOf(input), ...rangeMarker }
    return createClaimCommand(input, { networkId: network.id, place, mask }, tags, stored, context)
  }
  checkNoRunIn(network?.id ?? null, ends, null, context)
  const vrf = reads.vrf(vrfId)?.name ?? DEFAULT_VRF_NAME
  const details = detailsOf(input, tags, mask, context)
  return { type: 'range.create', networkId: null, vrf, outside: true, ...place, details }
}

/** Whether all the addresses are free, and none is the network's first or last, unless only a run will do. */
function startsAsRun(network: Network, ends: AddressRange, input: Input, context: Context) {
  const [free] = context.reads.plan.offered(network.id, ends.first, 1)
  if (free?.first !== ends.first || free.last < ends.last) return false
  const isInner = network.first < ends.first && ends.last < lastAddress(network)
  return isInner || network.pool !== null || setsExpiry(input, context)
}

/**
 * Terraform sets the VRF only in a second request, but a range cannot be moved. So if no prefix in the default VRF
 * contains the range, use the only VRF that has such a prefix.
 */
function vrfIdForNewRange({ vrf }: Input, start: AddressWithMask, { reads }: Context): number {
  const requestedId = vrf?.id ?? DEFAULT_VRF_ID
  if (requestedId !== DEFAULT_VRF_ID || reads.networkAt(requestedId, start) !== null)
    return requestedId
  const [only, other] = reads.vrfs().filter(({ id }) => reads.networkAt(id, start) !== null)
  if (other === undefined) return only?.id ?? requestedId
  throw new WrongFields({
    vrf: ['Several VRFs have a prefix for this range: unlike in NetBox, you must name one.'],
  })
}

/** A run whose ends change is opened first. @throws WrongFields */
export function updateRangeCommands(
  range: IpRange,
  input: Input,
  context: Context,
): readonly Command[] {
  const { id, revision: ifRevision, networkId, family, first, last } = range
  const { start_address: start, end_address: end } = input
  checkVrfStays(range, input.vrf, context)
  const tags = tagsAfter(range.tags, input, { role: input.role })
  const mask = start && maskToKeep(start.prefixLength, context.reads.network(networkId))
  const [from, to] = [start ?? { family, value: first }, end ?? { family, value: last }]
  const ends = endsAsText(from, to)
  const moves = from.family !== family || from.value !== first || to.value !== last
  if (isRun(range) && !moves) {
    const stored = { ...storedFieldsOf(input), mask_length: mask }
    return updateClaimCommands(range, input, tags, stored, context)
  }
  const reason = whyClosed(range, context)
  if (reason !== null)
    throw new WrongFields({ __all__: [`${reason} Until then, its ends cannot change.`] })
  if (moves) checkNoRunIn(networkId, { first: from.value, last: to.value }, id, context)
  const set = { ...(moves ? ends : {}), ...detailsOf(input, tags, mask, context) }
  if (!isRun(range)) return [{ type: 'range.update', id, ifRevision, set }]
  return [
    // Opening checks no revision if somebody else was first.
    { type: 'allocation.update', id, ifRevision, set: {} },
    ...openingOf(range),
    { type: 'range.update', id, ifRevision: null, set },
  ]
}

/** The ledger lets a range contain a run that this API did not mark, but here that is an IP range too. @throws WrongFields */
function checkNoRunIn(
  networkId: number | null,
  ends: AddressRange,
  ownId: number | null,
  context: Context,
): void {
  const { reads } = context
  if (networkId === null || reads.claimCount(networkId, 'run') === 0) return
  for (const other of allocationsIn(reads, networkId, 'run', ends))
    if (other.id !== ownId) throw new WrongFields(overlapErrors(other, context))
}

/** @throws WrongFields */
function endsAsText(start: End, end: End): { readonly first: string; readonly last: string } {
  const first = formatAddress(start.family, start.value)
  const wrong = (message: string) => new WrongFields({ end_address: [message] })
  if (end.family !== start.family) throw wrong('Starting and ending IP address versions must match')
  if (end.value < start.value)
    throw wrong(`Ending address must be greater than or equal to the starting address (${first})`)
  return { first, last: formatAddress(end.family, end.value) }
}

/** The NetBox fields that are stored as custom fields. */
function storedFieldsOf({ comments, mark_populated, mark_utilized }: Input) {
  return { comments, mark_populated, mark_utilized }
}

/** What the request sets of a range that is no run. @param mask undefined leaves it unchanged @throws WrongFields */
function detailsOf(
  input: Input,
  tags: readonly string[] | undefined,
  mask: number | null | undefined,
  context: Context,
): Command<'range.create'>['details'] {
  if (setsExpiry(input, context))
    throw new WrongFields({
      custom_fields: [
        'expires: A range can expire only while it occupies two or more addresses of a prefix.',
      ],
    })
  const { description, custom_fields: requested } = input
  const stored = { ...storedFieldsOf(input), mask_length: mask }
  const customFields = mergeBuiltInFields(requested, stored)
  return {
    ...(description === undefined ? {} : { description: description || null }),
    ...(tags === undefined ? {} : { tags }),
    ...(customFields === undefined ? {} : { customFields }),
  }
}

export function rangeRefusalErrors(refusal: Refusal, context: Context): FieldErrors | null {
  const unlike = (clause: string) => ({ __all__: [`Unlike in NetBox, ${clause}.`] })
  // `other` is null if it was an earlier item of the same list, and was rolled back with it.
  const overlap = (other: IpRange | null, addresses: string) =>
    other === null
      ? { __all__: [`Defined addresses overlap with ${addresses}, which is taken.`] }
      : overlapErrors(other, context)
  switch (refusal.code) {
    case 'range-in-the-way':
      return overlap(findRange(refusal.rangeId, context), refusal.range)
    case 'address-taken': {
      const { ip, holder } = refusal
      return overlap(holder.kind === 'allocation' ? findRange(holder.id, context) : null, ip)
    }
    case 'network-in-the-way':
      return unlike(
        `a range cannot reach into a prefix: ${refusal.cidr} overlaps ${refusal.network}`,
      )
    case 'too-many-ranges':
      return unlike(`${refusal.cidr} may have at most ${refusal.max} open ranges`)
    case 'invalid': {
      const { field, value, reason } = refusal
      return field === 'first' || field === 'last'
        ? unlike(`${value} is refused: it ${reason}`)
        : null
    }
    default:
      return null
  }
}

/** NetBox's sentence, by which netbox-operator recognizes the case. It calls the global table "None". */
function overlapErrors(other: IpRange, context: Context): FieldErrors {
  const { vrfId } = other
  const vrf = vrfId === DEFAULT_VRF_ID ? 'VRF None' : vrfText(vrfId, context)
  return {
    __all__: [`Defined addresses overlap with range ${displayName(other, context)} in ${vrf}`],
  }
}
