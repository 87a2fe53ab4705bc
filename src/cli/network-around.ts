// Finds the network in which an address, or a network that is yet to be made, lies.
import { BlockList } from 'node:net'
import type { Api, Client } from '../client/index.js'
import { familyOf } from './parse.js'

/** @param inner an address or a CIDR */
export function cidrHolds(cidr: string, inner: string): boolean {
  const [first = '', length] = cidr.split('/')
  const [address = '', innerLength = 128] = inner.trim().split('/')
  const family = `ipv${familyOf(cidr)}` as const
  const block = new BlockList()
  block.addSubnet(first, Number(length), family)
  return Number(length) <= Number(innerLength) && block.check(address, family)
}

/** The innermost one. It reads the whole tree, so it is for rare cases. */
export async function readNetworkAround(
  client: Client,
  vrf: string,
  inner: string,
): Promise<Api.NetworkInTree | undefined> {
  const tree = await client.call({ method: 'GET', path: '/api/v1/networks/tree', query: { vrf } })
  return tree.findLast(({ cidr }) => cidrHolds(cidr, inner))
}
