// Keeps a caller who depends on grants from drawing the traffic of somebody else's DNS name to their own address.

import { PROMISE_VERSION, TTL_RIGHTS_VERSION } from '../../declarations/command-versions.js'
import { type Guarded, refuseTouches } from '../access/touch.js'
import { placeOf } from '../access/touch-targets.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import { isClientNamed } from '../dhcp/leases.js'
import type { Allocation } from '../entities.js'
import { dnsOnlyOf } from './name-fields.js'
import { areTwins, keysOf, type NameUse, obstacleTo, readNameUse } from './name-rule.js'
import { keyOfName } from './names.js'
import { fqdnOf, isUnpublished, type Publisher, recordsOf, withBothRecords } from './published.js'

export type Publication = { readonly unpublished: boolean }

const PUBLISHED: Publication = { unpublished: false }
const UNPUBLISHED: Publication = { unpublished: true }

/**
 * Decides whether the allocation's name goes into DNS, and warns if not. Refuses a name that an address has where the
 * caller may not allocate, or a record in a zone that they do not manage.
 * @param allocation stays unpublished if it is marked so
 * @param before the same allocation, which may keep the name that it has
 * @param uses what was read for other allocations, if nothing was written since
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
  const hadIt =
    before?.vrfId === allocation.vrfId &&
    name === publishedName(context, { ...before, details: null })
  if (hadIt && !isUnpublished(before)) return PUBLISHED
  const guarded = context as Guarded
  if (context.version < PROMISE_VERSION)
    return checkInReach(guarded, name, allNamesakes(context, name)) ?? PUBLISHED

  const use = uses?.get(name) ?? readNameUse(context, name)
  uses?.set(name, use)
  const refused = checkInReach(guarded, name, use.namesakes)
  // An edit that repeats the name must not fail for it.
  if (refused !== null && !hadIt) return refused
  if (refused === null && rights.allows('manage', { zoneId: zone.id })) return PUBLISHED
  // Anybody can learn a MAC, so it opens only a name that a client chose.
  const mayJoin = (other: Allocation) =>
    (isClientNamed(other) && areTwins(allocation, other)) || mayEdit(guarded, other)
  const reason = refused === null ? obstacleTo(context, use, mayJoin) : 'taken'
  if (reason === null) return PUBLISHED
  context.warn({ code: 'name-not-published', name, reason })
  return UNPUBLISHED
}

/**
 * Whoever named a host with `dns_only: ptr` gave it no address record. So taking that away is judged like giving the
 * name. @returns null if the edit does not do that
 */
export function decideAddressRecord(
  context: CommandContext,
  edited: Allocation,
  before: Allocation,
): Publication | Refused | null {
  const isJudged = context.version >= TTL_RIGHTS_VERSION && context.rights !== null
  if (!isJudged || dnsOnlyOf(before) !== 'ptr') return null
  const name = fqdnOf(edited, context.state.zones)
  if (name === null) return null
  const use = readNameUse(context, name)
  const namesakes = use.namesakes.filter(({ id }) => id !== edited.id)
  return decidePublication(context, edited, null, new Map([[name, { ...use, namesakes }]]))
}

function checkInReach(
  context: Guarded,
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

function mayEdit(context: Guarded, other: Allocation): boolean {
  const creators = () => [other.creatorId ?? null]
  const touch = { places: [placeOf(context, other)], what: () => '', creators }
  return refuseTouches(context, 'allocate', [touch]) === null
}

/** Without a bound, as the rule before command version 13 had none. */
function* allNamesakes({ rows, state }: CommandContext, name: string): Generator<Allocation> {
  for (const key of keysOf(name))
    for (const other of rows.names.claimsNamed(key))
      if (fqdnOf(other, state.zones) === name) yield other
}

/** Also where only a PTR would name it, or a CNAME would hide it for now. */
function publishedName({ state }: CommandContext, allocation: Publisher): string | null {
  const [record] = recordsOf(withBothRecords(allocation), state.zones, () => false)
  return record === undefined ? null : record.type === 'PTR' ? record.data : record.name
}
