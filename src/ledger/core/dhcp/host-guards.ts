// Which addresses may have MACs and DHCP settings, and who may give them. Every rule that gives them asks here.

import { formatAddress } from '../../space/address/address-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { type GrantCheckContext, refuseTouches } from '../access/touch.js'
import { placeOf } from '../access/touch-targets.js'
import type { AllocationFacts } from '../allocation-facts.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused } from '../decision.js'
import type { Allocation } from '../entities.js'
import { checkMayUseMac } from './dhcp-guards.js'
import { hasHostTerms, hasMac, macsOf } from './host.js'
import { isDhcpLease } from './leases.js'
import { checkMacNotShared } from './shared-macs.js'

type Claim = Pick<Allocation, 'kind' | 'first' | 'last' | 'details'>

/** For an allocation that is made, restored or moved. @param former what it was before a restore or move */
export function checkArrivingHost(
  context: CommandContext,
  node: NetworkNode,
  claim: Claim,
  former?: Allocation,
): Refused | null {
  const staysInNetwork = former?.status === 'allocated' && former.networkId === node.network.id
  const refused =
    hasHostTerms(claim) && !staysInNetwork
      ? (checkManages(context, node, claim, former) ?? checkHostTerms(node.network.family, claim))
      : null
  return refused ?? checkMacs(context, node, claim, macsOf(claim))
}

export function checkEditedHost(
  context: CommandContext,
  node: NetworkNode,
  { old, edited }: Record<'old' | 'edited', Allocation>,
  set: Pick<AllocationFacts, 'otherMacs'>,
): Refused | null {
  const mac = edited.details?.mac
  // With a new device's MAC, the further ones of the old device would get the same address.
  if (old.details?.otherMacs && mac !== old.details.mac && set.otherMacs === undefined)
    return invalid(
      'mac_address',
      mac,
      'cannot change while the address has other_macs; remove those first',
    )
  const refused = changesHostTerms(old, edited)
    ? (checkManages(context, node, edited, old) ?? checkHostTerms(old.family, edited))
    : null
  const added = macsOf(edited).filter(one => !hasMac(old, one))
  return refused ?? checkMacs(context, node, edited, added)
}

/** Beside further MACs, the first one counts too: together they say what is one device. */
export function changesHostTerms(old: Claim, edited: Claim): boolean {
  const macs = (claim: Claim) => claim.details?.otherMacs?.concat(claim.details.mac ?? []).join()
  return old.details?.dhcpSettings !== edited.details?.dhcpSettings || macs(old) !== macs(edited)
}

/** Refuses settings and further MACs that such an allocation cannot have. */
export function checkHostTerms(family: Allocation['family'], claim: Claim): Refused | null {
  if (claim.details === null || !hasHostTerms(claim)) return null
  const { mac, otherMacs } = claim.details
  const unfit = (reason: string) => invalid('ip', formatAddress(family, claim.first), reason)
  if (family !== 4 || claim.kind !== 'address')
    return unfit('is no single IPv4 address, so it cannot have DHCP settings or further MACs')
  if (isDhcpLease(claim))
    return unfit('is a DHCP lease; make it static before it gets settings or further MACs')
  if (otherMacs === undefined) return null
  if (mac === null)
    return invalid('other_macs', otherMacs.join(', '), 'the address needs a mac_address first')
  return otherMacs.includes(mac) ? invalid('other_macs', mac, 'is the mac_address already') : null
}

/** A router or boot file gives control of the device, as the scope's settings do. */
function checkManages(
  context: CommandContext,
  { network: { id: networkId, vrfId, family } }: NetworkNode,
  { first, last }: Claim,
  existing: Allocation | undefined,
): Refused | null {
  if (context.rights === null) return null
  const touch = {
    places: [placeOf(context, { networkId, vrfId, family, first, last })],
    what: () => `the DHCP settings and further MACs of ${formatAddress(family, first)}`,
    creators: () => (existing === undefined ? [] : [existing.creatorId ?? null]),
  }
  return refuseTouches(context as GrantCheckContext, 'manage', [touch])
}

function checkMacs(
  context: CommandContext,
  node: NetworkNode,
  claim: Claim,
  macs: readonly string[],
): Refused | null {
  for (const mac of macs) {
    const refused =
      checkMayUseMac(context, node, mac) ??
      (isDhcpLease(claim) ? null : checkMacNotShared(context, node.network.id, claim, mac))
    if (refused !== null) return refused
  }
  return null
}
