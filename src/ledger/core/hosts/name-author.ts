// Remembers who chose a host's name. The name can meet another owner long after it was set, when a zone begins to cover
// the host or when it is pushed to another server, and the rights of that author then count. The author is stored only
// if it is not the address's creator, so the creator also stands for names that are older than this field.
import { NAME_OWNER_VERSION } from '../../declarations/command-versions.js'
import type { AllocationFacts } from '../allocation-facts.js'
import { EMPTY_DETAILS } from '../claims/allocation-details.js'
import type { CommandContext } from '../command-context.js'
import { isClientNamed } from '../dhcp/leases.js'
import { fqdnOf } from '../dns/published.js'
import type { Allocation } from '../entities.js'

/** As an author: an admin or manager, or an anonymous caller who may write. */
export const ANY_MANAGER = 0
/** As an author: a user who manages the zone, but used a token whose scope does not include it. */
export const SCOPED_TOKEN = -1

type NameEdit = Pick<AllocationFacts, 'namedBy'> & { readonly hostname?: string | null }

/** A user's id, `ANY_MANAGER` or `SCOPED_TOKEN`. */
export function nameAuthorOf({ details, creatorId }: Allocation): number {
  return details?.namedBy ?? creatorId ?? ANY_MANAGER
}

/**
 * Call this for every new, edited, moved or restored allocation.
 * @param before the host's earlier state, which has ended if it is being restored; null for a new host
 */
export function withNameAuthor(
  context: CommandContext,
  host: Allocation,
  before: Allocation | null,
  set: NameEdit = {},
): Allocation {
  const isCreatorsChoice = before === null && !context.rights?.narrowing
  if (isCreatorsChoice || context.version < NAME_OWNER_VERSION) return host
  const fallback = host.creatorId ?? ANY_MANAGER
  const hasAuthor = host.hostname !== null && !isClientNamed(host)
  const author = hasAuthor ? nextAuthor(context, host, before, set) : fallback
  if (author === nameAuthorOf(host)) return host
  const { namedBy: _, ...others } = host.details ?? EMPTY_DETAILS
  return { ...host, details: author === fallback ? others : { ...others, namedBy: author } }
}

function nextAuthor(
  context: CommandContext,
  host: Allocation,
  before: Allocation | null,
  set: NameEdit,
): number {
  if (set.namedBy !== undefined) return set.namedBy
  if (before === null || isClientNamed(before)) return callerAsAuthor(context, host)
  const setsName = set.hostname !== undefined
  if (context.rights === null) {
    if (!setsName) return nameAuthorOf(host)
    // An undo omits `namedBy` if the former name was the creator's.
    const bringsBack = context.isUndo || context.isReverting
    return bringsBack ? (host.creatorId ?? ANY_MANAGER) : callerAsAuthor(context, host)
  }
  const { zones } = context.state
  const name = fqdnOf(host, zones)
  const zone = name === null ? null : zones.longestFor(name)
  const confirmsName =
    setsName && zone !== null && context.rights.allows('manage', { zoneId: zone.id })
  const keepsName =
    name === null
      ? before.status === 'allocated' && host.hostname === before.hostname
      : name === fqdnOf(before, zones)
  return keepsName && !confirmsName ? nameAuthorOf(host) : callerAsAuthor(context, host)
}

function callerAsAuthor(context: CommandContext, host: Allocation): number {
  const { rights, identities, state } = context
  if (rights === null) return host.creatorId === context.creatorId ? context.creatorId : ANY_MANAGER
  if (rights.narrowing === null) return rights.userId
  const name = fqdnOf(host, state.zones)
  const zone = name === null ? null : state.zones.longestFor(name)
  const unscoped = identities.rightsOf(rights.userId, null)
  const exceedsToken =
    zone === null
      ? unscoped.permits('update')
      : unscoped.allows('manage', { zoneId: zone.id }) &&
        !rights.allows('manage', { zoneId: zone.id })
  return exceedsToken ? SCOPED_TOKEN : rights.userId
}
