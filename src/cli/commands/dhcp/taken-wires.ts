// Prints whose clients the networks of a take-over would answer besides their own.
import type { Api } from '../../../client/index.js'

/** Empty if there is nothing to say. */
export function takenWiresText(wires: readonly Api.DhcpTakenWire[]): string {
  const lines = wires.flatMap(linesOf)
  return lines.length === 0 ? '' : `Shared segments:\n${lines.join('\n')}\n\n`
}

function linesOf(wire: Api.DhcpTakenWire): string[] {
  const { cidr, joins, left_out: leftOut } = wire
  const lines =
    joins.length === 0 ? [] : [`  ${cidr} also answers the clients of ${joins.join(', ')}`]
  if (leftOut.length === 0) return lines
  const places = [...wire.shares_wire_with, ...leftOut].join()
  return [
    ...lines,
    `  ${cidr} does not share the segment of ${leftOut.join(', ')}: it would answer the clients of ${wire.would_join.join(', ')}, which is served already`,
    `    To join them: ipam dhcp set ${cidr} --take-over --shares-wire-with ${places}`,
  ]
}
