// The entries of `outbound.no_proxy`. They are compared with the host as a URL has it, without a DNS lookup.
import { BlockList, isIP } from 'node:net'
import { domainToASCII } from 'node:url'
import { parseHostName, parseHostPort, parseRange } from './values.js'

/** Tells whether the entry exempts a destination from the proxy. */
export type Exemption = (url: URL) => boolean

type HostTest = (host: string) => boolean

/** @returns null if the entry is invalid */
export function parseExemption(entry: string): Exemption | null {
  const { host, port } = parseHostPort(entry) ?? { host: withoutBrackets(entry), port: null }
  const matches = host === '*' ? () => true : (rangeTest(host) ?? domainTest(host))
  if (matches === null) return null
  return url =>
    (port === null || port === portOf(url)) &&
    matches(withoutBrackets(url.hostname).replace(/\.$/, ''))
}

function rangeTest(text: string): HostTest | null {
  if (parseRange(text) === null) return null
  const [address = '', length] = text.split('/')
  const range = new BlockList()
  if (length === undefined) range.addAddress(address, familyOf(address))
  else range.addSubnet(address, Number(length), familyOf(address))
  return host => isIP(host) !== 0 && range.check(host, familyOf(host))
}

function domainTest(text: string): HostTest | null {
  const name = text.replace(/^\*?\./, '').replace(/\.$/, '')
  // `domainToASCII` would drop a path in silence, and would complete a partial address such as 10.1.
  const domain = /[/\\?#]/.test(name) ? null : parseHostName(domainToASCII(name))
  if (domain === null || isIP(domain) !== 0) return null
  const includesItself = !text.startsWith('*.')
  return host => host.endsWith(`.${domain}`) || (includesItself && host === domain)
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return isIP(address) === 6 ? 'ipv6' : 'ipv4'
}

function portOf({ port, protocol }: URL): number {
  if (port !== '') return Number(port)
  return protocol === 'https:' ? 443 : 80
}

function withoutBrackets(host: string): string {
  return host.replace(/^\[(.*)\]$/, '$1')
}
