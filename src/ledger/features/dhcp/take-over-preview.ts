// What a take-over would make of a network and of a client's imported leases. It shares its steps with the rule.
import { isFailure } from '../../../lib/index.js'
import { holdersOf } from '../../core/claims/holder.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { scopeToTakeOver } from '../../core/dhcp/dhcp-fields.js'
import {
  type ClientClaims,
  claimsOfClient,
  type DhcpClient,
  isDhcpLease,
  isImportedLease,
  leaseHolder,
} from '../../core/dhcp/leases.js'
import { staticsInside } from '../../core/dhcp/served.js'
import type { Allocation, Network } from '../../core/entities.js'
import { asLease, prepareScope } from './dhcp-scopes.js'

/** Valid until the next command. */
export type TakenOver = {
  readonly network: Network
  /** Each becomes a range with the same id, and its addresses free. In address order. */
  readonly runs: readonly Allocation[]
  claimsOfClient(client: DhcpClient): ClientClaims
}

export function takenOver(context: CommandContext, id: number): TakenOver | Refused {
  const node = context.space.node(id)
  if (node === null) return refuse({ code: 'network-not-found', id })
  const scope = scopeToTakeOver(node.network, {
    rangesOf: () => node.ranges?.overlapping(node.range) ?? [],
    imported: (...question) => context.rows.dhcp.imported(...question),
  })
  const prepared = isFailure(scope) ? scope : prepareScope(context, node, { scope, takeOver: true })
  if (isFailure(prepared)) return prepared
  const network = { ...node.network, dhcp: JSON.stringify(prepared.scope) }
  return {
    network,
    runs: prepared.runs,
    claimsOfClient: client => claimsAfter(context, network, client),
  }
}

function claimsAfter(context: CommandContext, network: Network, client: DhcpClient): ClientClaims {
  const { rows, space } = context
  const holder = leaseHolder(client.key)
  const after = (claim: Allocation) => (isImportedLease(claim) ? asLease(context, claim) : claim)
  // Of two leases with one holder, the one that ends last stays.
  const byEnd = (a: Allocation, b: Allocation) =>
    Number(b.expiresMs) - Number(a.expiresMs) || Number(a.first - b.first)
  const withMac = claimsOfClient(rows, network, client).withMac.map(after).sort(byEnd)
  const named = rows.holders
    .named(holder, 'allocation', network.id)
    .flatMap(({ id }) => rows.allocation(id) ?? [])
  const held = [...named.map(after), ...withMac]
    .sort(byEnd)
    .find(claim => isDhcpLease(claim) && holdersOf(claim).includes(holder))
  return {
    lease: held ?? claimsOfClient(rows, network, client, withMac).lease,
    withMac: [...withMac, ...staticsInside(rows, space, network, client.mac)],
  }
}
