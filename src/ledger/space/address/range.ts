// Arithmetic on ranges and networks. Addresses are plain integers; the caller tracks the family.
import type { Family } from './family.js'
import { addressBits } from './family.js'

/** Addresses first..last, inclusive; first <= last. */
export type AddressRange = { readonly first: bigint; readonly last: bigint }

/** A prefix with its host bits cleared. Every `Network` is also a `Cidr`. */
export type Cidr = {
  readonly family: Family
  readonly first: bigint
  readonly prefixLength: number
}

/** A network's size is 2^hostBits. */
export function hostBits(family: Family, prefixLength: number): number {
  return addressBits(family) - prefixLength
}

export function isSingleAddress({ family, prefixLength }: Cidr): boolean {
  return prefixLength === addressBits(family)
}

/** How many addresses the network spans, usable or not: 1 to 2^128. */
export function networkSize(network: Cidr): bigint {
  return 1n << BigInt(hostBits(network.family, network.prefixLength))
}

export function lastAddress(network: Cidr): bigint {
  return network.first + networkSize(network) - 1n
}

export function networkRange(network: Cidr): AddressRange {
  return { first: network.first, last: lastAddress(network) }
}

/** How many addresses the range spans. */
export function rangeSize(range: AddressRange): bigint {
  return range.last - range.first + 1n
}

/** True when every address of `inner` lies in `outer`; a range contains itself. */
export function rangeContains(outer: AddressRange, inner: AddressRange): boolean {
  return outer.first <= inner.first && inner.last <= outer.last
}

/** True when the ranges have an address in common. */
export function rangesOverlap(a: AddressRange, b: AddressRange): boolean {
  return a.first <= b.last && b.first <= a.last
}

/** A CIDR that hosts live in. Every `Network` is one. */
export type HostCidr = Cidr & { readonly allUsable?: boolean }

/**
 * The addresses that hosts may use; never empty. IPv4 excludes the network and broadcast addresses, and IPv6 the first
 * (subnet-router anycast, RFC 4291, 2.6.1). In a /31 (RFC 3021), /127 (RFC 6164), /32 or /128, all are usable.
 */
export function usableRange(network: HostCidr): AddressRange {
  const last = lastAddress(network)
  if (network.allUsable || hostBits(network.family, network.prefixLength) < 2)
    return { first: network.first, last }
  return { first: network.first + 1n, last: network.family === 4 ? last - 1n : last }
}

/** A CIDR contains itself. */
export function cidrContains(outer: Cidr, inner: Cidr): boolean {
  return outer.family === inner.family && rangeContains(networkRange(outer), networkRange(inner))
}
