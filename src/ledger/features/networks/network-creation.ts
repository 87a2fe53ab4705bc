// Creates a network with all its fields, at a given CIDR or in the lowest free block of another.

import { isFailure } from '../../../lib/index.js'
import { readTags } from '../../core/catalogue/tags.js'
import { checkHoldHours, checkPrefixLength } from '../../core/checks.js'
import { inFirstWithRoom, obstacleOf } from '../../core/choice/first-with-room.js'
import { chooseSubnet } from '../../core/choice/next-free.js'
import { heldBy } from '../../core/claims/holder.js'
import { holderRowsOf, noteFirstRequest, noteRepeat } from '../../core/claims/holder-requests.js'
import { checkHolder, heldNetwork } from '../../core/claims/holders.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import { resolveVrfCidr, type VrfCidr } from '../../core/vrf-cidr.js'
import { GATEWAY_END_VERSION } from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { addressBits } from '../../space/address/family.js'
import { gatewayTextIn, isGatewayEnd } from './gateway-ends.js'
import { effectsOf, type Prepared, written } from './network-effects.js'
import { makeNetwork, networkExists, plannedNetwork } from './networks.js'
import { planSubnet, readOptionalFacet } from './subnets.js'

export function createNetwork(
  context: CommandContext,
  command: Command<'network.create'>,
): Decision {
  return written(prepareCreation(context, command))
}

export function prepareCreation(
  context: CommandContext,
  request: Command<'network.create'>,
): Prepared | Refused {
  const command = withChosenParent(context, request)
  if (isFailure(command)) return command
  const { description, holdHours, place, allUsable = false } = command
  const again = checkHolder(command.holder) ?? prepareAgain(context, command)
  if (again !== null) return again
  const tagList = readTags(command.tags)
  if (isFailure(tagList)) return tagList
  const refused = checkHoldHours(holdHours)
  if (refused !== null) return refused
  const site =
    'cidr' in place
      ? resolveVrfCidr(context, command.vrf, place.cidr)
      : firstFreeSite(context, place.parentId, place.prefixLength)
  const facet = readOptionalFacet(context, withGatewayAddress(context, command, site))
  if (isFailure(facet)) return facet
  if (isFailure(site)) return site
  const plan = planSubnet(context, { ...site, cidr: { ...site.cidr, allUsable } }, facet.gateway)
  if (isFailure(plan)) return plan
  const facts = {
    description,
    tags: tagList.tags,
    holdHours,
    subnet: facet.subnet,
    region: null,
    scopeSite: command.scopeSite ?? null,
    ...heldBy(command.holder),
  }
  return {
    effects: () =>
      effectsOf(context, [], [{ ...plan, target: plannedNetwork(context, plan, facts) }]),
    write: () => {
      const network = makeNetwork(context, plan, facts)
      if ('parentId' in place) noteFirstRequest(context, command.holder, network, place.parentId)
      return answer({ type: 'network', network })
    },
  }
}

/** Where there is no room, that is the refusal, and not that `first` is no address. */
function withGatewayAddress(
  context: CommandContext,
  command: Command<'network.create'>,
  site: VrfCidr | Refused,
): Command<'network.create'> {
  const { subnet, allUsable = false } = command
  if (context.version < GATEWAY_END_VERSION || !isGatewayEnd(subnet?.gateway)) return command
  const gateway = isFailure(site)
    ? null
    : gatewayTextIn(context, subnet.gateway, { ...site.cidr, allUsable })
  return { ...command, subnet: { ...subnet, gateway } }
}

function withChosenParent(
  context: CommandContext,
  { among, ...command }: Command<'network.create'>,
): Command<'network.create'> | Refused {
  const { place, holder } = command
  if (among === undefined) return command
  if ('cidr' in place) return invalid('cidr', place.cidr, 'leaves no parent to choose')
  return inFirstWithRoom(context, among, {
    kind: 'network',
    holder,
    wanted: `/${place.prefixLength}`,
    hasRoom: ({ network }) => {
      const site = firstFreeSite(context, network.id, place.prefixLength)
      return !isFailure(site) || obstacleOf(site)
    },
    naming: ({ network }) => ({ ...command, place: { ...place, parentId: network.id } }),
  })
}

/** null if a new network is to be made. */
function prepareAgain(
  context: CommandContext,
  { holder: name, place }: Command<'network.create'>,
): Prepared | Refused | null {
  if (name === undefined) return null
  if ('cidr' in place)
    return invalid('holder', name, 'is only for the next free network of a parent')
  const network = heldNetwork(context, name, place)
  if (network === null) return null
  const [row] = holderRowsOf(context, network, [name])
  if (![network.prefixLength, row?.requestedLength].includes(place.prefixLength))
    return refuse({ code: 'holder-differs', name, value: formatCidr(network) })
  return {
    effects: () => effectsOf(context, [], []),
    write: () => {
      noteRepeat(context, name, network, place.parentId)
      return answer({ type: 'network', network, repeated: true })
    },
  }
}

function firstFreeSite(
  context: CommandContext,
  parentId: number,
  prefixLength: number,
): VrfCidr | Refused {
  const parent = context.space.node(parentId)
  if (parent === null) return refuse({ code: 'network-not-found', id: parentId })
  const { network } = parent
  const refused = checkPrefixLength(prefixLength, addressBits(network.family))
  if (refused !== null) return refused
  const wanted = `/${prefixLength}`
  if (prefixLength === network.prefixLength) return networkExists(parent)
  if (prefixLength < network.prefixLength) {
    return refuse({ code: 'larger-than-network', wanted, size: `/${network.prefixLength}` })
  }
  const block = chooseSubnet(context, parent, prefixLength)
  if (isFailure(block)) return block
  return {
    vrfId: network.vrfId,
    cidr: { family: network.family, first: block.first, prefixLength },
  }
}
