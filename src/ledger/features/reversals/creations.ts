// Takes back the creation of a network, pool or VRF. Unlike a deletion, this ends nothing that has been added since.

import { isFailure } from '../../../lib/index.js'
import type { Grant } from '../../core/access/entities.js'
import { checkRevision } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { checkDhcpOff } from '../../core/dhcp/dhcp-guards.js'
import { claimText } from '../../core/history/images.js'
import { READS_MAX } from '../../core/read-budget.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { addressBits } from '../../space/address/family.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { formatNumber } from '../../space/numbers/number-format.js'
import { checkChildrenMayRise } from '../networks/holder-clashes.js'
import { dropNetwork } from '../networks/networks.js'
import { NO_HOLDS } from '../networks/passing-holds.js'
import { deleteVrf } from '../networks/vrfs.js'
import { deleteNumberPool } from '../numbers/number-pools.js'
import { removePoolFacet } from '../pools/pools.js'
import { planGrantCuts, writeGrantCuts } from '../teams/grant-cuts.js'
import { changesOfEntry, filledSince, findHomes, isNewer } from './homes.js'
import { giveBackToParent, moveReservations, writeOrRollBack } from './moving-back.js'

type Undo = Command<'creation.undo'>

export function undoCreation(context: CommandContext, command: Undo): Decision {
  const { kind, id, revision } = command
  const isCreation = changesOfEntry(context, revision).some(
    ({ action, entityId }) => action === `${kind}.created` && entityId === id,
  )
  if (!isCreation) return invalid('revision', revision, 'did not create this object')
  if (kind === 'vrf') return undoVrf(context, command)
  if (kind === 'number-pool') return undoNumberPool(context, command)
  const node = context.space.node(id)
  if (node === null) return refuse({ code: 'network-not-found', id })
  const undo = kind === 'pool' ? undoPool : undoNetwork
  return checkRevision(command.ifRevision, node.network.revision) ?? undo(context, node, revision)
}

function undoNetwork(context: CommandContext, node: NetworkNode, revision: number): Decision {
  const { network } = node
  if (network.region !== null && context.rows.regions.commentCount('region', network.id) > 0)
    return invalid('region', formatCidr(network), 'has comments by now; retire it instead')
  const child = node.children.find(one => isNewer(context, one.network, revision))
  if (child !== undefined) return filledSince(network, formatCidr(child.network))
  const homes = findHomes(context, { node, formers: [], revision })
  if (isFailure(homes)) return homes
  const isGranted = grantsWithin(context, node).some(grant => isNewer(context, grant, revision))
  if (isGranted) return grantedSince(formatCidr(network))
  const cuts =
    checkDhcpOff(node) ?? checkChildrenMayRise(node) ?? planGrantCuts(context, { nodes: [node] })
  if (isFailure(cuts)) return cuts
  const refused = writeOrRollBack(context, () => {
    writeGrantCuts(context, cuts)
    moveReservations(context, homes, null)
    dropNetwork(context, node, NO_HOLDS)
    giveBackToParent(context, network, homes)
    return null
  })
  return refused ?? done()
}

/** The grants that overlap the network, except those that also cover its parent. */
function grantsWithin({ identities }: CommandContext, { network, parent }: NetworkNode): Grant[] {
  const lengths = {
    min: (parent?.network.prefixLength ?? -1) + 1,
    max: addressBits(network.family),
  }
  const scoped = identities.access.grantScopes.overlapping(network.vrfId, network, lengths)
  return Array.from(scoped, ({ item }) => item)
}

/** Single addresses do not depend on the pool, so only blocks are in the way. */
function undoPool(context: CommandContext, node: NetworkNode, revision: number): Decision {
  const { network, range } = node
  if (network.pool === null) return invalid('revision', revision, 'has been undone already')
  let reads = 0
  let first: bigint | undefined
  for (const stretch of context.rows.claimStretches(network.id)) {
    reads += stretch.count
    if (stretch.kind === 'block') first = stretch.first
    if (first !== undefined || reads > READS_MAX) break
  }
  const [block] = first === undefined ? [] : context.rows.claimsIn(network.id, first, range.last, 1)
  if (block !== undefined) return filledSince(network, claimText(block))
  if (reads > READS_MAX) return refuse({ code: 'too-many-rows', rows: reads, rowsMax: READS_MAX })
  return removePoolFacet(context, node)
}

function undoNumberPool(context: CommandContext, { id, ifRevision }: Undo): Decision {
  const pool = context.numbers.pool(id)
  if (pool === null) return refuse({ code: 'pool-not-found', kind: 'number', pool: String(id) })
  const { name } = pool
  const [claim] = context.rows.numberClaims(id, 1)
  if (claim !== undefined)
    return refuse({ code: 'filled-since', container: name, what: formatNumber(pool, claim.value) })
  const grants = context.identities.access.grantsOn({ kind: 'number-pool', id, cidr: null })
  if (grants.length > 0) return grantedSince(name)
  return deleteNumberPool(context, { type: 'number-pool.delete', name, ifRevision })
}

/** A deletion is refused for any other contents. */
function undoVrf(context: CommandContext, { id, ifRevision }: Undo): Decision {
  const vrf = context.vrfs.get(id)
  const isGranted = context.identities.access
    .grants()
    .some(({ scope }) => scope.id === id && (scope.kind === 'vrf' || scope.kind === 'cidr'))
  if (vrf !== null && isGranted) return grantedSince(vrf.name)
  return deleteVrf(context, { type: 'vrf.delete', id, ifRevision })
}

function grantedSince(container: string): Refused {
  return refuse({ code: 'granted-since', container })
}
