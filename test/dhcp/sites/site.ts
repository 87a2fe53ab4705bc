// A configuration for the judge. Nothing in this folder uses the import's readers, so their mistakes do not cancel out.
import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { numberOf, textOf } from '../messages.js'

export type Server = 'dhcpd' | 'kea' | 'dnsmasq'

export type Pool = { readonly first: number; readonly last: number }

export type Visitor = {
  readonly name: string
  /** The CIDR of the subnet in which it asks. */
  readonly network: string
  readonly mac: string
  /** What it sends, by code. Text is Latin-1. */
  readonly options?: { readonly [code: number]: string | readonly number[] }
  /** The address that it asks for. */
  readonly wish?: string
  /** The file names that address elsewhere too, as a host's or a server's. */
  readonly isWishTaken?: boolean
  /** By default the first address of its network. */
  readonly relay?: string
  /** It asks for some free address of this pool. */
  readonly pool?: Pool
  /** The pools of its wire, if others of its kind ask for each of them. */
  readonly choice?: readonly Pool[]
  /** The file names its MAC or identifier. */
  readonly isHost?: boolean
}

export type Site = {
  readonly file: string
  /** Such as `10.0.0.1/24`, or `eth1=10.0.0.1/24` if the file names the interface. */
  readonly oldServer?: readonly string[]
  /** Addresses by full name, for the old server's resolver and for the ledger. */
  readonly names?: { readonly [name: string]: string }
}

/** `text` has its includes pasted in, and no comments. */
export type Configuration = { readonly server: Server; readonly text: string }

const INCLUDE = /<\?include "(.+?)"\s*\?>|\binclude "(.+?)";|^conf-file=(.+)/gm

export function readConfiguration(file: string): Configuration {
  const read = (path: string): string =>
    readFileSync(resolve(dirname(file), path), 'utf8')
      .replace(/("(?:\\.|[^"\\\n])*")|(?<![^\s;{}])(?:#.*|\/\/.*|\/\*[\s\S]*?\*\/)/g, '$1')
      .replace(INCLUDE, (_, kea, dhcpd, dnsmasq) => read(kea ?? dhcpd ?? dnsmasq))
  const text = read(resolve(file))
  if (text.includes('"Dhcp4"')) return { server: 'kea', text: text.replace(/,(?=\s*[\]}])/g, '') }
  return { server: /^\s*dhcp-range\s*=/m.test(text) ? 'dnsmasq' : 'dhcpd', text }
}

export function interfacesOf(site: Site): { device: string; cidr: string; address: string }[] {
  return (site.oldServer ?? []).map((entry, position) => {
    const [cidr = '', device = `own${position}`] = entry.split('=').reverse()
    return { device, cidr, address: cidr.replace(/\/.*/, '') }
  })
}

export function boundsOf(cidr: string): { first: number; last: number } {
  const [address = '', length] = cidr.split('/')
  const size = 2 ** (32 - Number(length))
  const first = numberOf(address) - (numberOf(address) % size)
  return { first, last: first + size - 1 }
}

export function isIn(cidr: string, address: string): boolean {
  return isInPool(boundsOf(cidr), address)
}

export function relayOf({ relay, network }: Visitor): string {
  return relay ?? textOf(boundsOf(network).first + 1)
}

export function isInPool({ first, last }: Pool, address: string | undefined): boolean {
  return address !== undefined && numberOf(address) >= first && numberOf(address) <= last
}

/** Of each match the first group that is not empty, or else the whole. */
export function all(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map(match => match.slice(1).find(Boolean) ?? match[0])
}

/** @param head ends in an opening brace @returns each head with all up to its closing brace */
export function blocksOf(text: string, head: RegExp): string[] {
  return [...text.matchAll(head)].map(({ index }) => {
    let depth = 0
    for (const brace of text.slice(index).matchAll(/"[^"]*"|[{}]/g)) {
      if (brace[0] === '{') depth++
      if (brace[0] === '}' && --depth === 0) return text.slice(index, index + brace.index)
    }
    return text.slice(index)
  })
}
