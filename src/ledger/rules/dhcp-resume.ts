// Ends the time in which scopes are unsure, on an operator's word.
import type { Command } from '../commands.js'
import type { CommandContext } from './command-context.js'
import { type Decision, done, refuse } from './decision.js'

export function resumeDhcp(context: CommandContext, command: Command<'dhcp.resume'>): Decision {
  const { rows, state, space } = context
  const { networkId: id } = command
  if (id !== null && space.node(id) === null) return refuse({ code: 'network-not-found', id })
  if (state.cluster?.lostLeases === undefined) return done()
  const { lostLeases, ...sure } = state.cluster
  if (id !== null && lostLeases.resumed.includes(id)) return done()
  const resumed = id === null ? null : [...lostLeases.resumed, id]
  state.cluster = resumed ? { ...sure, lostLeases: { ...lostLeases, resumed } } : sure
  rows.saveCluster(state.cluster)
  return done()
}
