// Keeps the ordinary steps of a source's import from changing anything that the source does not own.

import { isFailure } from '../../../lib/index.js'
import { isUnheld, reservationAt } from '../../core/claims/address-holders.js'
import { isOwnedByRun } from '../../core/claims/source-marks.js'
import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused } from '../../core/decision.js'
import { isImportedLease, isImportedScope } from '../../core/dhcp/leases.js'
import { resolveVrfCidr } from '../../core/vrf-cidr.js'
import { FOLLOW_VERSION } from '../../declarations/command-versions.js'
import { parseAddress } from '../../space/address/address-text.js'
import { networkRange, rangeContains } from '../../space/address/range.js'
import { gatewayOf } from '../../space/networks/network-node.js'
import { nodeAtAddress } from '../../space/networks/tree-queries.js'
import type { ClaimStep, NetworkStep, PlainStep } from '../imports/steps.js'
import { networkExists } from '../networks/networks.js'
import { checkOwned, liveEntry } from './entries.js'
import type { EntryReference } from './steps.js'

/** Call it after the step's grant check, because its refusals name addresses. */
export function checkStepOfSource(context: CommandContext, step: PlainStep): Refused | null {
  if (context.sourceId === null) return null
  switch (step.type) {
    case 'subnet.create':
      return checkNewNetwork(context, step)
    case 'allocation.create':
      return checkNewClaim(context, step)
    case 'subnet.update':
    case 'region.update':
      return checkEdit(context, { kind: 'network', id: step.id })
    case 'pool.update': {
      const id = context.space.pool(step.name)?.network.id
      return id === undefined ? null : checkEdit(context, { kind: 'network', id })
    }
    case 'allocation.update':
    case 'allocation.release':
      return checkEdit(context, { kind: 'allocation', id: step.id })
    case 'reservation.update':
      return checkEdit(context, { kind: 'reservation', id: step.id })
    case 'address.keep':
      return context.version >= FOLLOW_VERSION ? null : notForSources(step.type)
    case 'block.place':
    case 'reservation.add':
    case 'tag.create':
    case 'vrf.create':
    case 'custom-field.create':
    case 'range.create':
    case 'number-pool.create':
    case 'number.allocate':
    case 'zone.create':
    case 'record.create':
      return null
    default:
      return notForSources(step.type)
  }
}

export function notForSources(type: string): Refused {
  return invalid('steps', type, 'is not allowed in the import of a source')
}

function checkEdit(context: CommandContext, reference: EntryReference): Refused | null {
  const entry = liveEntry(context, reference)
  return isFailure(entry) ? entry : checkOwned(context, entry)
}

/** The step would fill in the fields of an existing network, and take over a gateway that lies inside a new one. */
function checkNewNetwork(context: CommandContext, step: NetworkStep): Refused | null {
  const site = resolveVrfCidr(context, step.vrf, step.cidr)
  if (isFailure(site)) return null
  const { exact, parent } = context.space.locate(site.vrfId, site.cidr)
  if (exact !== null) return isOwnedByRun(context, exact.network) ? null : networkExists(exact)
  const gateway = parent && gatewayOf(parent.network)
  if (parent === null || gateway === null) return null
  const takesGateway = rangeContains(networkRange(site.cidr), { first: gateway, last: gateway })
  return takesGateway ? checkOwned(context, { kind: 'network', row: parent.network }) : null
}

/**
 * The step would convert the caller's reservation of its address, and a lease would replace an imported lease or scope.
 * Reservations of nobody's give way to any import.
 */
function checkNewClaim(
  context: CommandContext,
  { vrf, place, isLease }: ClaimStep,
): Refused | null {
  const { rows, space, vrfs } = context
  const address = parseAddress('ip' in place ? place.ip : 'first' in place ? place.first : '')
  const vrfId = vrfs.named(vrf)?.id
  if (address === null || vrfId === undefined) return null
  const { family, value } = address
  const node = nodeAtAddress(space, vrfId, address)
  const reservation =
    node === null
      ? rows.reservationsOutside({ vrfId, family, first: value, last: value }, 2).at(-1)
      : reservationAt(context, node, value)
  if (reservation && !isUnheld(reservation))
    return checkOwned(context, { kind: 'reservation', row: reservation })
  const [claim] = isLease && node ? rows.claimsIn(node.network.id, value, value, 1) : []
  const isReplaced =
    claim?.status === 'allocated' && (isImportedLease(claim) || isImportedScope(claim))
  return isReplaced ? checkOwned(context, { kind: 'allocation', row: claim }) : null
}
