// What the commands for numbers touch.

import type { GrantCheckContext, Touches } from '../../core/access/touch.js'
import { ofNetwork, seenNumberPool, using } from '../../core/access/touch-targets.js'
import { heldNumber } from '../../core/claims/holders.js'
import type { Command } from '../../core/commands.js'
import { formatNumber, parseNumber } from '../../space/numbers/number-format.js'
import { networksInVlan } from '../networks/vlan-links.js'

/** The networks in a VLAN follow it to another number, so each needs `manage`. */
export function ofNumber(
  context: GrantCheckContext,
  command: Command<`number.${'allocate' | 'update' | 'release'}`>,
): Touches {
  return using(seenNumberPool(context, command.pool), pool => {
    const touch = { places: [{ poolId: pool.id }], what: () => `the pool ${pool.name}` }
    const holder = 'holder' in command ? command.holder : undefined
    const held = holder === undefined ? null : heldNumber(context, pool.id, holder)
    if (holder !== undefined && held !== null) {
      const what = () => formatNumber(pool, held.value)
      return [{ ...touch, holder, what, creators: () => [held.creatorId] }]
    }
    const value = command.type === 'number.allocate' ? null : parseNumber(pool, command.value)
    const claim = value === null ? null : context.rows.numberClaim(pool.id, value)
    if (claim === null) return [touch]
    const next = command.type === 'number.update' ? command.set.value : undefined
    const isMoved = next !== undefined && parseNumber(pool, next) !== value
    const followers = isMoved ? networksInVlan(context, { claim, pool }) : []
    const what = () => `the networks in VLAN ${value}`
    return [
      { ...touch, creators: () => [claim.creatorId] },
      ...followers.map(node => ({ ...ofNetwork(node), level: 'manage' as const, what })),
    ]
  })
}
