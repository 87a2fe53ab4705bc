// What the commands for address pools and their blocks touch.
import { isFailure } from '../../../lib/index.js'
import type { GrantCheckContext, Touches } from '../../core/access/touch.js'
import { touchToAllocate } from '../../core/access/touch-addresses.js'
import { inNetwork, ofNetwork, seenPool, using } from '../../core/access/touch-targets.js'
import type { Command } from '../../core/commands.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { withContents } from '../networks/grants.js'

export function ofNewBlock(
  context: GrantCheckContext,
  command: Command<'block.allocate'>,
): Touches {
  return using(seenPool(context, command.pool), node => [
    touchToAllocate(context, { node, touch: inNetwork(node) }, command, command.holder),
  ])
}

export function ofBlock(context: GrantCheckContext, command: Command<'block.release'>): Touches {
  return using(seenPool(context, command.pool), node => {
    const cidr = parseCidr(command.cidr)
    const { id } = node.network
    const claims = () =>
      isFailure(cidr) ? [] : context.rows.claimsIn(id, cidr.first, cidr.first, 1)
    const creators = () => claims().map(({ creatorId = null }) => creatorId)
    return [{ ...inNetwork(node), what: () => command.cidr, creators }]
  })
}

export function ofPool(
  context: GrantCheckContext,
  { type, name }: Command<'pool.update' | 'pool.delete'>,
): Touches {
  return using(seenPool(context, name), node => [
    type === 'pool.update' ? ofNetwork(node) : withContents(context, [node]),
  ])
}
