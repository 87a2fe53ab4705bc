// Counts the static addresses that the clients of a scope may still use.

import type { DhcpRows } from '../../core/dhcp/leases.js'
import { type PromiseClock, promisesOf } from '../../core/dhcp/promises.js'
import { READS_MAX } from '../../core/read-budget.js'
import type { NetworkNode } from '../../space/networks/network-node.js'

/** Includes the nested networks that the scope serves. Reads at most `READS_MAX` networks and addresses. */
export function countStaticClients(
  rows: DhcpRows,
  serving: NetworkNode,
  clock: PromiseClock,
): number {
  const served = [serving]
  let count = 0
  let readsLeft = READS_MAX
  for (const { network, children } of served) {
    if (readsLeft <= 0) break
    const claims = rows.withClients(network.id, readsLeft)
    readsLeft -= claims.length + 1
    count += claims.filter(one => promisesOf(one, clock, serving.network.id).length > 0).length
    for (const child of children) if (child.network.dhcp === undefined) served.push(child)
  }
  return count
}
