// A grant names a CIDR, so it would reach the next tenant of the space that a network gives up. Every command that
// deletes or reshapes networks therefore cuts that space out of the grants. A grant is never edited: a "cut" deletes
// it, and creates one grant for each part that remains.
import { valueAt } from '../../../lib/index.js'
import { Grant, scopeKey } from '../../core/access/entities.js'
import { isOwnGrant } from '../../core/access/granted-space.js'
import { isPast } from '../../core/access/identities.js'
import type { ScopeIndex } from '../../core/access/scope-index.js'
import { isSignedInAdmin } from '../../core/access/token-limits.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { gapsIn } from '../../core/dhcp/passed-over.js'
import type { Network } from '../../core/entities.js'
import { GRANT_END_VERSION } from '../../declarations/command-versions.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { imageOf } from '../../declarations/record.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import {
  type AddressRange,
  type Cidr,
  cidrContains,
  lastAddress,
  networkRange,
} from '../../space/address/range.js'
import { blocksOf } from '../../space/networks/free-blocks.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodesWithin } from '../../space/networks/tree-queries.js'
import { GRANTS_MAX } from './commands.js'

/** `parts` are the CIDRs that remain. The grant ends if there are none. */
export type GrantCut = { readonly grant: Grant; readonly parts: readonly string[] }

export type GrantCuts = {
  /** In the order of the grants' ids. */
  readonly cuts: readonly GrantCut[]
  /** The narrowed tokens that still cover the space afterwards. */
  readonly tokenCount: number
}

export type GrantWarning =
  /** `names` lists the first few that the caller may see, and may be empty. */
  | { readonly code: 'grants-end'; readonly count: number; readonly names: string }
  | { readonly code: 'grants-shrink'; readonly count: number; readonly names: string }
  | { readonly code: 'grants-not-restored'; readonly count: number; readonly names: string }
  | { readonly code: 'tokens-stay-wider'; readonly count: number }

export type Departure = {
  /** The networks that are deleted or reshaped, as they are before the command. */
  readonly nodes: Iterable<NetworkNode>
  /** The networks that replace them. */
  readonly successors?: readonly Network[]
  /** The grants that follow their network instead. */
  readonly carried?: readonly Grant[]
}

/** The items that have one scope, and the outermost departing networks in it. */
type Affected<Item> = {
  readonly vrfId: number
  readonly cidr: Cidr
  readonly items: Set<Item>
  readonly nodes: Set<NetworkNode>
}

const NO_CUTS: GrantCuts = { cuts: [], tokenCount: 0 }
const NAMED_MAX = 3

/** Writes nothing. Call it before the networks change, and pass the result to `writeGrantCuts`. */
export function planGrantCuts(context: CommandContext, departure: Departure): GrantCuts | Refused {
  if (context.version < GRANT_END_VERSION) return NO_CUTS
  const { access } = context.identities
  const { successors = [] } = departure
  const leaving = new Set(departure.nodes)
  const carried = new Set(departure.carried)
  const cuts: GrantCut[] = []
  for (const scope of affectedScopes(access.grantScopes, leaving)) {
    const lost = lostRanges(scope, leaving, successors)
    if (lost.length === 0) continue
    const parts = staysInUse(context, scope, leaving, successors) ? partsOf(scope.cidr, lost) : []
    for (const grant of scope.items)
      if (!carried.has(grant) && !isSpared(context, grant)) cuts.push({ grant, parts })
  }
  cuts.sort((a, b) => a.grant.id - b.grant.id)
  const rows = cutChangeCount({ cuts })
  if (rows > COMMAND_ROWS_MAX)
    return refuse({ code: 'too-many-grant-changes', rows, rowsMax: COMMAND_ROWS_MAX })
  const added = rows - 2 * cuts.length
  if (access.grantCount + added > GRANTS_MAX)
    return refuse({ code: 'too-many-grants', max: GRANTS_MAX })
  return { cuts, tokenCount: countTokens(context, leaving, successors) }
}

/** How many changes `writeGrantCuts` records at most. */
export function cutChangeCount({ cuts }: Pick<GrantCuts, 'cuts'>): number {
  return cuts.reduce((count, { parts }) => count + 1 + parts.length, 0)
}

/** The images say which changes belong together, so that `returnGrantsOf` can take them back. */
export function writeGrantCuts(context: CommandContext, { cuts, tokenCount }: GrantCuts): void {
  const { access } = context.identities
  const { timeMs: createdMs, revision } = context
  for (const { grant, parts } of cuts) {
    access.deleteGrant(grant)
    const image = { ...imageOf(Grant, grant), with_network: true, remaining_cidrs: parts }
    context.record('grant.deleted', 'grant', grant.id, image, null)
    const partIds: number[] = []
    for (const cidr of parts) {
      const terms = { ...grant, scope: { ...grant.scope, cidr } }
      if (access.grantWith(terms) !== null) continue
      const part = { ...terms, id: context.rows.nextId('grant'), createdMs, revision }
      access.addGrant(part)
      const partImage = { ...imageOf(Grant, part), with_network: true, part_of: grant.id }
      context.record('grant.created', 'grant', part.id, null, partImage)
      partIds.push(part.id)
    }
    context.taken?.push({ kind: 'grant', grant, parts, partIds })
  }
  const grantsWhere = (ends: boolean): Grant[] =>
    cuts.filter(({ parts }) => (parts.length === 0) === ends).map(({ grant }) => grant)
  warnOfGrants(context, 'grants-end', grantsWhere(true))
  warnOfGrants(context, 'grants-shrink', grantsWhere(false))
  if (tokenCount > 0) context.warn({ code: 'tokens-stay-wider', count: tokenCount })
}

/** Only admins learn whose grants they are. */
export function warnOfGrants(
  context: CommandContext,
  code: Extract<GrantWarning, { readonly names: string }>['code'],
  grants: readonly Grant[],
): void {
  if (grants.length === 0) return
  const { identities, principal } = context
  const nameOf = ({ teamId, userId, scope }: Grant): string => {
    const holder = identities.team(teamId ?? 0)?.name ?? identities.user(userId ?? 0)?.username
    return `${holder}: ${scope.cidr}`
  }
  const seen = isSignedInAdmin(identities, principal) ? grants : []
  const names = [...seen.slice(0, NAMED_MAX).map(nameOf), ...(seen.length > NAMED_MAX ? ['…'] : [])]
  context.warn({ code, count: grants.length, names: names.join(', ') })
}

/** An undo only returns to a former state, so the grants of that state stay. */
function isSpared(context: CommandContext, grant: Grant): boolean {
  return context.isSparedByUndo?.(grant) === true || isOwnGrant(context, grant)
}

/** A scope that also covers a network's parent loses nothing by that network, because its space returns to the parent. */
function affectedScopes<Item>(
  index: ScopeIndex<Item>,
  leaving: ReadonlySet<NetworkNode>,
): Iterable<Affected<Item>> {
  const byScope = new Map<string, Affected<Item>>()
  for (const node of leaving) {
    const { network, parent } = node
    const { vrfId } = network
    const lengths = { min: (parent?.network.prefixLength ?? -1) + 1, max: network.prefixLength }
    for (const { cidr, item } of index.overlapping(vrfId, network, lengths)) {
      const key = scopeKey({ kind: 'cidr', id: vrfId, cidr: formatCidr(cidr) })
      const empty: Affected<Item> = { vrfId, cidr, items: new Set(), nodes: new Set() }
      const scope = valueAt(byScope, key, empty)
      scope.items.add(item)
      scope.nodes.add(node)
    }
  }
  return byScope.values()
}

/** The addresses that lie in a network of the scope before the command, and in none after it. */
function lostRanges(
  scope: Affected<unknown>,
  leaving: ReadonlySet<NetworkNode>,
  successors: readonly Network[],
): AddressRange[] {
  const staying = (node: NetworkNode): AddressRange[] =>
    leaving.has(node) ? node.children.flatMap(staying) : [node.range]
  const arriving = successors.filter(network => isInScope(scope, network)).map(networkRange)
  return [...scope.nodes].flatMap(node => gapsIn(node.range, [...staying(node), ...arriving]))
}

/** Whether the scope still has a network, or an address outside every network, after the command. */
function staysInUse(
  { space }: CommandContext,
  scope: Affected<unknown>,
  leaving: ReadonlySet<NetworkNode>,
  successors: readonly Network[],
): boolean {
  const { vrfId, cidr } = scope
  if (successors.some(network => isInScope(scope, network))) return true
  for (const node of nodesWithin(space, vrfId, cidr)) if (!leaving.has(node)) return true
  const outside = space.outside.of(vrfId, cidr.family)
  return outside !== null && !outside.space.isFree(cidr.first, lastAddress(cidr))
}

function isInScope({ vrfId, cidr }: Affected<unknown>, network: Network): boolean {
  return network.vrfId === vrfId && cidrContains(cidr, network)
}

function partsOf(cidr: Cidr, lost: readonly AddressRange[]): string[] {
  return gapsIn(networkRange(cidr), lost)
    .flatMap(range => blocksOf(cidr.family, range, cidr.prefixLength))
    .map(formatCidr)
}

/**
 * A token never has more than its user, so the cut of a grant also applies to the user's tokens. This counts the tokens
 * of users who keep their access through a role or a grant on the whole VRF.
 */
function countTokens(
  { identities, timeMs }: CommandContext,
  leaving: ReadonlySet<NetworkNode>,
  successors: readonly Network[],
): number {
  const ids = new Set<number>()
  for (const scope of affectedScopes(identities.tokenScopes, leaving)) {
    const { vrfId, cidr } = scope
    const isTakenOver = successors.some(one => one.vrfId === vrfId && cidrContains(one, cidr))
    if (isTakenOver || lostRanges(scope, leaving, successors).length === 0) continue
    for (const { id, userId, expiresMs } of scope.items)
      if (!isPast(expiresMs, timeMs) && identities.rightsOf(userId, null).allows('view', { vrfId }))
        ids.add(id)
  }
  return ids.size
}
