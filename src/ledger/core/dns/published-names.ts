// Prevents DNS name hijacking: a caller who is limited by grants must not be able to direct the traffic for somebody
// else's name to their own address.

import {
  NAME_OWNER_VERSION,
  PROMISE_VERSION,
  TTL_RIGHTS_VERSION,
} from '../../declarations/command-versions.js'
import { type GrantCheckContext, refuseTouches } from '../access/touch.js'
import { placeOf } from '../access/touch-targets.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import { hasClientsName, isClientNamed } from '../dhcp/leases.js'
import type { Allocation } from '../entities.js'
import { hostNameRuleIn } from '../hosts/host-names.js'
import { dnsOnlyOf } from './name-fields.js'
import { areDualStackPair, type NameUse, obstacleTo, readNameUse } from './name-rule.js'
import { keyOfName, keysOf } from './names.js'
import { fqdnOf, isUnpublished, type Publisher, recordsOf, withBothRecords } from './published.js'

export type Publication = { readonly unpublished: boolean }

const PUBLISHED: Publication = { unpublished: false }
const UNPUBLISHED: Publication = { unpublished: true }

/**
 * Decides whether the allocation's host name is published in DNS. The request is refused if the name belongs to an
 * allocation in a place where the caller may not allocate, or to a record in a zone that they do not manage. For other
 * obstacles (see `obstacleTo`), the request succeeds with a warning and the name stays unpublished.
 * @param allocation if it is already marked as unpublished, it stays so
 * @param before the allocation before an edit, which may keep the name that it already has
 * @param uses a cache of name queries from other allocations, which is valid only if nothing was written since
 */
export function decidePublication(
  context: CommandContext,
  allocation: Publisher,
  before: Publisher | null = null,
  uses?: Map<string, NameUse>,
): Publication | Refused {
  if (isUnpublished(allocation)) return UNPUBLISHED
  const { rights, state } = context
  if (rights === null || state.zones.isEmpty) return PUBLISHED
  const name = publishedName(context, allocation)
  const zone = name === null ? null : state.zones.longestFor(name)
  if (name === null || zone === null) return PUBLISHED
  const hadName = before !== null && hadSameName(context, allocation, before, name)
  if (hadName && !isUnpublished(before)) return PUBLISHED
  const guarded = context as GrantCheckContext
  if (context.version < PROMISE_VERSION)
    return checkRightsOverName(guarded, name, allNamesakes(context, name)) ?? PUBLISHED

  const use = uses?.get(name) ?? readNameUse(context, name)
  uses?.set(name, use)
  const refused = checkRightsOverName(guarded, name, use.namesakes)
  // An edit that resends the allocation's existing name is not refused. At worst, the name stays unpublished.
  if (refused !== null && !hadName) return refused
  if (refused === null && rights.allows('manage', { zoneId: zone.id })) return PUBLISHED
  // A matching MAC address is weak proof of being the same device, because anybody can learn it. It therefore allows
  // sharing only a name that a DHCP client chose. Any other name needs permission to edit the other allocation.
  const mayShareName = (other: Allocation) =>
    (isClientNamed(other) && areDualStackPair(allocation, other)) || mayEdit(guarded, other)
  const reason = refused === null ? obstacleTo(context, allocation, use, mayShareName) : 'taken'
  if (reason === null) return PUBLISHED
  context.warn({ code: 'name-not-published', name, reason })
  return UNPUBLISHED
}

/**
 * Like `decidePublication`, for a host that keeps its host name while it is moved or restored. An admin or manager who
 * does that has not chosen the name, so the rights of its author count.
 */
export function decideArrival(
  context: CommandContext,
  host: Allocation,
  before: Allocation | null = null,
  uses?: Map<string, NameUse>,
): Publication | Refused {
  const isCallersChoice = context.rights !== null || context.version < NAME_OWNER_VERSION
  if (isCallersChoice || isUnpublished(host)) return decidePublication(context, host, before, uses)
  const name = fqdnOf(withBothRecords(host), context.state.zones)
  if (name === null || hasClientsName(host)) return PUBLISHED
  if (before !== null && hadSameName(context, host, before, name)) return PUBLISHED
  if (hostNameRuleIn(context).isChosenByManager(name, host)) return PUBLISHED
  const use = uses?.get(name) ?? readNameUse(context, name)
  uses?.set(name, use)
  return decideForAuthor(context, host, use)
}

/** Applies the rights of the member or DHCP client who chose the host's name, and warns if they do not suffice. */
export function decideForAuthor(
  context: CommandContext,
  host: Allocation,
  use: NameUse,
): Publication {
  const rule = hostNameRuleIn(context)
  const mayShareName = (other: Allocation): boolean =>
    isClientNamed(host)
      ? areDualStackPair(host, other)
      : other.id === host.id || isClientNamed(other) || rule.belongsToAuthor(host, other)
  const reason = obstacleTo(context, host, use, mayShareName)
  if (reason === null) return PUBLISHED
  context.warn({ code: 'name-not-published', name: use.name, reason })
  return UNPUBLISHED
}

/** A name that appeared only in a PTR record gives no right to an address record. */
function hadSameName(
  context: CommandContext,
  allocation: Publisher,
  before: Publisher,
  name: string,
): boolean {
  const former = { ...before, details: null }
  if (before.vrfId !== allocation.vrfId || name !== publishedName(context, former)) return false
  const { zones } = context.state
  const entersZone =
    fqdnOf(former, zones) === null && fqdnOf(withBothRecords(allocation), zones) !== null
  return !entersZone || context.version < NAME_OWNER_VERSION
}

/**
 * A host with `dns_only: ptr` has no A or AAAA record. Removing that setting publishes one, so the edit is checked as
 * if it gave the host its name for the first time.
 * @returns null if the edit publishes no new address record, or needs no check
 */
export function decideAddressRecord(
  context: CommandContext,
  edited: Allocation,
  before: Allocation,
): Publication | Refused | null {
  const needsCheck = context.version >= TTL_RIGHTS_VERSION && context.rights !== null
  if (!needsCheck || dnsOnlyOf(before) !== 'ptr') return null
  const name = fqdnOf(edited, context.state.zones)
  if (name === null) return null
  const use = readNameUse(context, name)
  const namesakes = use.namesakes.filter(({ id }) => id !== edited.id)
  return decidePublication(context, edited, null, new Map([[name, { ...use, namesakes }]]))
}

/** Refuses unless the caller has rights over the name's existing record and allocations (`namesakes`), if any. */
function checkRightsOverName(
  context: GrantCheckContext,
  name: string,
  namesakes: Iterable<Allocation>,
): Refused | null {
  const { rights, rows } = context
  const taken = refuse({ code: 'dns-name-taken', name })
  const [record] = (context.nameCache ?? rows.names).recordsNamed(keyOfName(name))
  if (record !== undefined && !rights.allows('manage', { zoneId: record.zoneId })) return taken
  for (const other of namesakes)
    if (!rights.allows('allocate', placeOf(context, other))) return taken
  return null
}

function mayEdit(context: GrantCheckContext, other: Allocation): boolean {
  const creators = () => [other.creatorId ?? null]
  const touch = { places: [placeOf(context, other)], what: () => '', creators }
  return refuseTouches(context, 'allocate', [touch]) === null
}

/** All allocations that publish the name. It reads without a limit, as the rule did before command version 13. */
function* allNamesakes({ rows, state }: CommandContext, name: string): Generator<Allocation> {
  for (const key of keysOf(name))
    for (const other of rows.names.claimsNamed(key))
      if (fqdnOf(other, state.zones) === name) yield other
}

/** The allocation's full DNS name, even if it appears only in a PTR record or a CNAME currently hides it. */
function publishedName({ state }: CommandContext, allocation: Publisher): string | null {
  const [record] = recordsOf(withBothRecords(allocation), state.zones, () => false)
  return record === undefined ? null : record.type === 'PTR' ? record.data : record.name
}
