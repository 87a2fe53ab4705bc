// A node tells the cluster where it serves DHCP, so that no node leases those addresses, also while that one is down.

import { because } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid, refuse } from '../../core/decision.js'
import { MANY_RELAYS_VERSION } from '../../declarations/command-versions.js'
import { parseAddress } from '../../space/address/address-text.js'

const ADDRESSES_MAX = 256
export const SELECTIONS_MAX = 1024
export const RELAYS_MAX = 16_384

/** How many entries of `dhcp.relays` a node can report at this command version. */
export function relaysMaxAt(version: number): number {
  return version < MANY_RELAYS_VERSION ? ADDRESSES_MAX : RELAYS_MAX
}

/** It is no part of history: nobody did anything. */
export function recordWires(
  { rows, state, version }: CommandContext,
  command: Command<'dhcp.wires'>,
): Decision {
  const { nodeId, addresses, wires, relays, canProbe, allAnswer, selections = [] } = command
  const { cluster } = state
  if (!cluster?.members.some(member => member.nodeId === nodeId))
    return refuse({ code: 'member-not-found', nodeId })
  for (const [field, list] of Object.entries({ addresses, wires, relays, allAnswer })) {
    const max = field === 'relays' ? relaysMaxAt(version) : ADDRESSES_MAX
    if (list.length > max) return invalid(field, list.length, `must have at most ${max} entries`)
  }
  if (selections.length > SELECTIONS_MAX)
    return invalid('selections', selections.length, `must have at most ${SELECTIONS_MAX} entries`)
  const isIpv4 = (text: string) => parseAddress(text.replace(/\/\d\d?$/, ''))?.family === 4
  const wrong = [...addresses, ...wires, ...selections.flatMap(pair => pair.split(' '))].find(
    text => !isIpv4(text),
  )
  if (wrong !== undefined) return invalid('addresses', wrong, because('ipv4'))
  const isOff = addresses.length + wires.length + relays.length === 0
  const members = cluster.members.map(member => {
    if (member.nodeId !== nodeId) return member
    const { dhcp: _, ...plain } = member
    const dhcp = { addresses, wires, relays, canProbe, allAnswer }
    return isOff
      ? plain
      : { ...plain, dhcp: selections.length === 0 ? dhcp : { ...dhcp, selections } }
  })
  state.cluster = { ...cluster, members }
  rows.saveCluster(state.cluster)
  return done()
}
