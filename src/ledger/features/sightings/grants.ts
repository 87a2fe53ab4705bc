// What the commands for sightings touch.

import { anywhere } from '../../core/access/command-scopes.js'
import type { GrantCheckContext, Touches } from '../../core/access/touch.js'
import { ofNetwork, seenNetwork, seenVrfId, using } from '../../core/access/touch-targets.js'
import type { Command } from '../../core/commands.js'

/** The rule checks each network, and ignores those that the caller does not manage. */
export function ofReport(
  context: GrantCheckContext,
  command: Command<'sightings.record'>,
): Touches {
  const vrfId = seenVrfId(context, command.vrf)
  return typeof vrfId === 'number' ? anywhere('manage')[1](context, command) : vrfId
}

export function ofForgetting(
  context: GrantCheckContext,
  { networkId }: Command<'sightings.forget'>,
): Touches {
  return using(seenNetwork(context, networkId), node => [ofNetwork(node)])
}
