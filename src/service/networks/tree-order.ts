import { compareCidrs, type Network } from '../../ledger/index.js'

/** Orders networks by VRF id and then by address, with IPv4 first and parents before their children. */
export function inTreeOrder(a: Network, b: Network): number {
  return a.vrfId - b.vrfId || compareCidrs(a, b)
}
