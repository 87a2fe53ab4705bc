// Finds the network in which an address, or a network that is yet to be made, lies.
import { BlockList } from 'node:net'
import type { Api, Client } from '../client/index.js'
import { familyOf } from './parse.js'
import { nullIfValueRefused } from './refusal-kinds.js'

/** @param inner an address or a CIDR */
export function cidrHolds(cidr: string, inner: string): boolean {
  const [first = '', length] = cidr.split('/')
  const [address = '', innerLength = 128] = inner.trim().split('/')
  const family = `ipv${familyOf(cidr)}` as const
  const block = new BlockList()
  block.addSubnet(first, Number(length), family)
  return Number(length) <= Number(innerLength) && block.check(address, family)
}

/** The innermost one. Text that is no address or CIDR lies in none. */
export async function readNetworkAround(
  client: Client,
  vrf: string,
  inner: string,
): Promise<Api.Network | undefined> {
  const query = { vrf, contains: inner.trim() }
  const around = await client
    .call({ method: 'GET', path: '/api/v1/networks', query })
    .catch(nullIfValueRefused)
  const lengthOf = ({ cidr }: Api.Network): number => Number(cidr.split('/')[1])
  return around?.toSorted((a, b) => lengthOf(a) - lengthOf(b)).at(-1)
}
