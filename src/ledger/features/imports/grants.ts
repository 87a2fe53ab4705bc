// What the steps of an import touch.
import { isFailure } from '../../../lib/index.js'
import { refuseUngranted } from '../../core/access/command-scopes.js'
import type { GrantCheckContext, Touches } from '../../core/access/touch.js'
import { refuseTouches } from '../../core/access/touch.js'
import { atAddress, natReference, ONE, touchToAllocate } from '../../core/access/touch-addresses.js'
import { ifSeen, inNetwork, seenSite, using } from '../../core/access/touch-targets.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { invalid, type Refused, refuse } from '../../core/decision.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { ofNewReservation } from '../reservations/grants.js'
import type { BlockStep, ClaimStep, KeepStep, PlainStep, ReserveStep } from './steps.js'

export function ofImportedClaim(context: GrantCheckContext, step: ClaimStep): Touches {
  const { vrf, place, outside = false, facts } = step
  const ip = 'ip' in place ? place.ip : 'first' in place ? place.first : ''
  return using(atAddress(context, vrf, ip, outside), found => [
    touchToAllocate(context, found, place, holderOf(step)),
    ...natReference(context, facts?.customFields),
  ])
}

export function ofImportedBlock(context: GrantCheckContext, step: BlockStep): Touches {
  return using(seenSite(context, step.vrf, step.network), ({ vrfId, cidr }) => {
    const node = ifSeen(context, context.space.locate(vrfId, cidr).exact)
    if (node === null) return invalid('network', step.network, 'is not there')
    const block = parseCidr(step.cidr)
    if (isFailure(block)) return invalid('block', step.cidr, block.reason)
    return [
      touchToAllocate(context, { node, touch: inNetwork(node) }, block, holderOf(step)),
      ...natReference(context, step.facts?.customFields),
    ]
  })
}

function holderOf(step: { readonly type: string; readonly holder?: string }): string | undefined {
  return step.holder
}

/** For a step of an import or of its undo, which no `refuseCommand` has seen. */
export function refuseUngrantedStep(
  context: CommandContext,
  step: PlainStep | Command,
): Refused | null {
  if (context.rights === null) return null
  const guarded = context as GrantCheckContext
  if (step.type === 'address.keep') return refuseTouches(guarded, 'allocate', ofKept(guarded, step))
  if (isPlacing(step)) return refuseTouches(guarded, 'allocate', ofPlacing(guarded, step))
  if (typeof context.commands[step.type].grant !== 'string') return refuseUngranted(context, step)
  return refuse({ code: 'not-permitted', permission: 'update', userId: context.rights.userId })
}

/** A kept address counts for nobody, so it must not be a way around `addresses_max`. */
function ofKept(context: GrantCheckContext, { vrf, ip }: KeepStep): Touches {
  return using(atAddress(context, vrf, ip, false), ({ touch }) => [
    { ...touch, adds: ONE, holderId: null },
  ])
}

type Placing = ClaimStep | BlockStep | ReserveStep

/** These steps name their network by a VRF and an address. */
function isPlacing(step: PlainStep | Command): step is Placing {
  return /^(allocation\.create|block\.place|reservation\.add)$/.test(step.type) && 'vrf' in step
}

function ofPlacing(context: GrantCheckContext, step: Placing): Touches {
  if (step.type === 'block.place') return ofImportedBlock(context, step)
  return step.type === 'allocation.create'
    ? ofImportedClaim(context, step)
    : ofNewReservation(context, step)
}
