// Creates, updates and deletes ranges, and opens runs. No allocation changes by that, except the run that is opened.

import { assert, isFailure } from '../../../lib/index.js'
import { changeCustomFields } from '../../core/catalogue/custom-values.js'
import { changeTags } from '../../core/catalogue/tags.js'
import { checkLine, checkRevision, readAddress } from '../../core/checks.js'
import { endAllocation, liveAllocation } from '../../core/claims/allocation-changes.js'
import { makeRoomForRange } from '../../core/claims/kept-in-range.js'
import { withoutKeptMask } from '../../core/claims/kept-masks.js'
import { checkNoMarkedRunIn } from '../../core/claims/marked-runs.js'
import { nodeForAddress, storedNode } from '../../core/claims/outside.js'
import { Range, rangeText } from '../../core/claims/range.js'
import { checkRangeCount, rangeInTheWay, saveRange } from '../../core/claims/range-places.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { checkNotServed } from '../../core/dhcp/dhcp-guards.js'
import { servedIn, warnOfScopeChange } from '../../core/dhcp/dhcp-scope-warnings.js'
import type { Allocation } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import { changesNothing } from '../../core/no-change.js'
import type { CustomFields } from '../../declarations/image.js'
import { imageOf } from '../../declarations/record.js'
import { type Address, formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { type AddressRange, rangeContains, rangesOverlap } from '../../space/address/range.js'
import { indexAfter, type NetworkNode } from '../../space/networks/network-node.js'
import type { RangePlace } from '../../space/networks/range-table.js'

/** As long as a host name, which is what a run has. */
const NAME_CHARACTERS_MAX = 253

type RangeDetails = Pick<Range, 'name' | 'description' | 'tags' | 'customFields'>
const NO_DETAILS: RangeDetails = { name: null, description: null, tags: [], customFields: {} }

export function createRange(context: CommandContext, command: Command<'range.create'>): Decision {
  const first = readAddress('first', command.first)
  if (isFailure(first)) return first
  const last = readAddress('last', command.last)
  if (isFailure(last)) return last
  const node = networkFor(context, command, first)
  if (isFailure(node)) return node
  const ends = readEnds(node, first, last)
  if (isFailure(ends)) return ends
  const refused =
    checkRangePlace(context, node, ends, null) ?? checkNoMarkedRunIn(context, node, ends)
  if (refused !== null) return refused
  const details = readDetails(context, null, command.details)
  if (isFailure(details)) return details
  makeRoomForRange(context, node, ends, null)
  const { rows, timeMs } = context
  const times = { createdMs: timeMs, updatedMs: timeMs }
  const fields = { id: rows.nextId('allocation'), ...ends, ...details, ...times }
  const range = saveRange(context, 'range.created', storedNode(context, node), null, fields)
  return answer({ type: 'range', range })
}

export function updateRange(context: CommandContext, command: Command<'range.update'>): Decision {
  const found = findRange(context, command)
  if (isFailure(found)) return found
  const { node, range: old } = found
  const { set } = command
  const first = readAddress('first', set.first ?? formatAddress(old.family, old.first))
  if (isFailure(first)) return first
  const last = readAddress('last', set.last ?? formatAddress(old.family, old.last))
  if (isFailure(last)) return last
  const ends = readEnds(node, first, last)
  if (isFailure(ends)) return ends
  const grows = !rangeContains(old, ends)
  const refused =
    checkRangePlace(context, node, ends, old.id) ??
    (grows ? checkNoMarkedRunIn(context, node, ends) : null)
  if (refused !== null) return refused
  const details = readDetails(context, old, set)
  if (isFailure(details)) return details
  const namesMask = command.set.customFields?.mask_length !== undefined
  const after = {
    ...(namesMask ? withoutKeptMask(old) : old),
    ...ends,
    ...details,
    updatedMs: context.timeMs,
  }
  const isSame = changesNothing(context, old, after)
  if (grows) makeRoomForRange(context, node, ends, old)
  const served = servedIn(context, node)
  const range = isSame ? old : saveRange(context, 'range.updated', node, old, after)
  warnOfScopeChange(context, node, served)
  return answer({ type: 'range', range })
}

export function deleteRange(context: CommandContext, command: Command<'range.delete'>): Decision {
  const found = findRange(context, command)
  if (isFailure(found)) return found
  const { node, range } = found
  const refused = checkNotServed(node, [range])
  if (refused !== null) return refused
  context.rows.ranges.delete(range.id)
  context.space.ranges.delete(range.id)
  context.record('range.deleted', 'range', range.id, imageOf(Range, range), null)
  return done()
}

export function openRun(context: CommandContext, command: Command<'range.open'>): Decision {
  const opened = context.space.ranges.get(command.id)
  if (opened !== null) return answer({ type: 'range', range: opened.range })
  const run = liveAllocation(context, command)
  if (isFailure(run)) return run
  if (run.kind !== 'run') return invalid('id', claimText(run), 'is no run of several addresses')
  const node = context.space.node(run.networkId)
  assert(node !== null, `run ${run.id} lies in no network`)
  const refused = checkRangePlace(context, node, run, null)
  if (refused !== null) return refused
  return answer({ type: 'range', range: openClaim(context, node, run) })
}

/** Puts a range in the place of a live allocation, which has passed `checkRangePlace`. */
export function openClaim(context: CommandContext, node: NetworkNode, run: Allocation): Range {
  endAllocation(context, run, 'named', run.details, 0)
  const { id, first, last, hostname: name, description, tags, allocatedMs: createdMs } = run
  const keptMask = run.details?.keptMask
  const mask = keptMask === undefined ? {} : { keptMask }
  const details = { name, description, tags, customFields: customFieldsOf(run), ...mask }
  const fields = { id, first, last, ...details, createdMs, updatedMs: context.timeMs }
  return saveRange(context, 'range.created', node, null, fields)
}

/** A range has no fields for an owner or a device, so it keeps those of the run as custom fields. */
function customFieldsOf({ owner, details }: Allocation): CustomFields {
  const facts = {
    owner,
    mac: details?.mac,
    device_type: details?.deviceType,
    location: details?.location,
  }
  const given = Object.entries(facts).flatMap(([name, value]) => (value ? [[name, value]] : []))
  return { ...Object.fromEntries(given), ...details?.customFields }
}

function findRange(
  { space }: CommandContext,
  { id, ifRevision }: Pick<Command<'range.delete'>, 'id' | 'ifRevision'>,
): RangePlace | Refused {
  const found = space.ranges.get(id)
  if (found === null) return refuse({ code: 'range-not-found', id })
  return checkRevision(ifRevision, found.range.revision) ?? found
}

function networkFor(
  context: CommandContext,
  command: Command<'range.create'>,
  first: Address,
): NetworkNode | Refused {
  const { networkId: id } = command
  if (id === null) return nodeForAddress(context, command, first)
  return context.space.nodeOfClaims(id) ?? refuse({ code: 'network-not-found', id })
}

/** A range may include the network's first and last address, although it does not hand them out. */
function readEnds(node: NetworkNode, first: Address, last: Address): AddressRange | Refused {
  const { network, range } = node
  const textOf = ({ family, value }: Address) => formatAddress(family, value)
  if (last.family !== first.family)
    return invalid('last', textOf(last), 'must be of one family with first')
  if (last.value < first.value) return invalid('last', textOf(last), 'must not be below first')
  for (const [field, end] of [
    ['first', first],
    ['last', last],
  ] as const) {
    const isInside = rangeContains(range, { first: end.value, last: end.value })
    if (end.family !== network.family || !isInside)
      return invalid(
        field,
        textOf(end),
        `is not in ${formatCidr(network)}, and a range lies in one network`,
      )
  }
  return { first: first.value, last: last.value }
}

/** @param ownId the range whose ends change; null for a new one */
export function checkRangePlace(
  { space }: CommandContext,
  node: NetworkNode,
  ends: AddressRange,
  ownId: number | null,
): Refused | null {
  const { network, ranges } = node
  const { vrfId, family, isOutside } = network
  const text = rangeText({ ...ends, family })
  if (network.pool !== null)
    return invalid('first', text, `lies in the pool ${network.pool.name}, and pools have no ranges`)
  const inner = isOutside ? space.roots(vrfId, family) : node.children
  const nearest = inner[indexAfter(inner, ends.last) - 1]
  if (nearest !== undefined && rangesOverlap(nearest.range, ends)) {
    const obstacle = { networkId: nearest.network.id, network: formatCidr(nearest.network) }
    return refuse({ code: 'network-in-the-way', cidr: text, ...obstacle })
  }
  const other = ranges?.overlapping(ends, 2).find(({ id }) => id !== ownId)
  if (other !== undefined) return rangeInTheWay(text, other)
  return ownId !== null || isOutside ? null : checkRangeCount(network, (ranges?.count ?? 0) + 1)
}

/** Custom fields follow the definitions for addresses, as those of a run do. */
function readDetails(
  context: CommandContext,
  old: RangeDetails | null,
  set: Command<'range.create'>['details'],
): RangeDetails | Refused {
  const before = old ?? NO_DETAILS
  const { name = before.name, description = before.description } = set
  const refused = set.name == null ? null : checkLine('name', set.name, NAME_CHARACTERS_MAX)
  if (refused !== null) return refused
  const tagList = changeTags(context, before.tags, set.tags)
  if (isFailure(tagList)) return tagList
  const custom =
    set.customFields === undefined
      ? { fields: before.customFields }
      : changeCustomFields(context, 'range', old?.customFields ?? null, set.customFields)
  if (isFailure(custom)) return custom
  return { name, description, tags: tagList.tags, customFields: custom.fields }
}
