// Detects loopback addresses.
import { BlockList, isIP } from 'node:net'

const loopback = new BlockList()
loopback.addSubnet('127.0.0.0', 8, 'ipv4')
loopback.addAddress('::1', 'ipv6')

/** True for 127.0.0.0/8, ::1 (also IPv4-mapped, also in brackets) and `localhost`; false for every other name. */
export function isLoopback(host: string): boolean {
  const bare = host.startsWith('[') && host.endsWith(']') ? host.slice(1, -1) : host
  const family = isIP(bare)
  if (family === 0) return bare.toLowerCase() === 'localhost'
  // Every request without a token comes here, and `check` creates a native object for each call.
  return family === 4 ? bare.startsWith('127.') : loopback.check(bare, 'ipv6')
}
