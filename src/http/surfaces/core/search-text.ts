// Parses search input and matches networks against it.
import { Type } from '@sinclair/typebox'
import {
  type Address,
  formatCidr,
  lastAddress,
  type Network,
  parseAddress,
  type Vrf,
} from '../../../ledger/index.js'
import { foldCase } from '../../../lib/index.js'

export const searchText = Type.String({ minLength: 1, maxLength: 200 })

/** Text that looks like a CIDR is a search for a network, not for an address. */
const CIDR = /^\s*[\da-f.:]+\/\d+\s*$/i

export const isCidr = (text: string): boolean => CIDR.test(text)

/** Accepts a scheme, port, path or brackets around the address. @returns null for a CIDR or any other non-address */
export function addressIn(text: string): Address | null {
  if (isCidr(text)) return null
  const [, authority = ''] = /^(?:\w+:\/\/)?([^/\s]+)/.exec(text.trim()) ?? []
  const withoutPort =
    /^\[([^\]]+)\](?::\d+)?$/.exec(authority)?.[1] ?? authority.replace(/^([\d.]+):\d+$/, '$1')
  return parseAddress(withoutPort)
}

/** If the text is an address, matches networks that contain it; otherwise, networks that match every word. */
export function networkMatcher(text: string): (network: Network, vrf: Vrf) => boolean {
  const address = addressIn(text)
  if (address !== null) return network => containsAddress(network, address)
  // `foldCase` lowercases and normalizes Unicode.
  const words = foldCase(text).split(/\s+/).filter(Boolean)
  return (network, vrf) => {
    const haystack = searchableText(network, vrf)
    return words.every(word => haystack.includes(word))
  }
}

function containsAddress(network: Network, { family, value }: Address): boolean {
  return network.family === family && network.first <= value && value <= lastAddress(network)
}

function searchableText(network: Network, vrf: Vrf): string {
  const { description, subnet, tags } = network
  const fields = [formatCidr(network), vrf.name, description, subnet?.location, ...tags]
  if (subnet?.vlanId) fields.push(`vlan ${subnet.vlanId}`)
  return foldCase(fields.filter(part => part !== null && part !== undefined).join('\n'))
}
