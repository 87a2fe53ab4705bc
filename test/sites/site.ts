// The site of the folder `files`: its clients, the names to ask for, and the orders in which its files can be imported.
//
//   10.1.0.0/24   the servers' own wire   the DHCP server writes its clients' names into the zones
//   10.3.0.0/24   behind a relay          the zones name each address of the pool, and call the fixed host otherwise
import { join } from 'node:path'
import type { Visitor } from '../dhcp/sites/site.js'
import type { Question } from '../dns/sites/questions.js'
import { reverseNameOf } from '../dns/sites/records.js'
import { projectRoot } from '../support/processes.js'

export const FILES = join(projectRoot(), 'test/sites/files')
export const DOMAIN = 'lab.example'
export const REVERSE_ZONES = ['0.1.10.in-addr.arpa', '0.3.10.in-addr.arpa']
export const OLD_ADDRESS = '10.1.0.5'
export const RELAY = '10.3.0.1'

const near = (name: string, last: number, options: Visitor['options'] = {}): Visitor => ({
  name,
  network: '10.1.0.0/24',
  mac: `02:00:00:00:00:${last}`,
  options,
})
const far = (name: string, last: number, options: Visitor['options'] = {}): Visitor => ({
  ...near(name, last, options),
  network: '10.3.0.0/24',
  relay: RELAY,
})

/** Option 81: the server shall write this name, which is in the format of DNS. */
const FULL_NAME = '\x05\0\0\x04dora\x03lab\x07example\0'

export const CLIENTS = {
  anna: near('anna', 11, { 12: 'anna' }),
  bert: near('bert', 12, { 12: 'Bert', 61: [1, 2, 0, 0, 0, 0, 0x12] }),
  carl: near('carl', 13, { 12: 'carl' }),
  dora: near('dora', 14, { 81: FULL_NAME }),
  emil: near('emil', 15, { 12: 'emil' }),
  mill: far('mill', 21),
  gina: far('gina', 22, { 12: 'gina' }),
  guest: far('guest', 23),
  visitor: far('visitor', 24),
}

const LABELS = 'gw ns nas files mill pool-100 pool-101 pool-102 anna bert carl dora emil'
const ADDRESSES = [
  ...[1, 5, 30, 100, 101, 102, 103, 104].map(last => `10.1.0.${last}`),
  ...[21, 100, 101, 102].map(last => `10.3.0.${last}`),
]

/** Not `gina`, `scanner` and `mill-eth0`: BIND was never told of them, and here they may get their names. */
export const QUESTIONS: readonly Question[] = [
  ...LABELS.split(' ').map(label => ({ name: `${label}.${DOMAIN}.`, type: 'A' })),
  ...ADDRESSES.map(address => ({ name: reverseNameOf(address), type: 'PTR' })),
]

export const MANUAL_ORDER = ['configuration', 'forward', 'reverse', 'hosts', 'leases'] as const
export type Part = (typeof MANUAL_ORDER)[number]

export const ORDERS_WITH_PACKETS: readonly (readonly Part[])[] = [
  MANUAL_ORDER,
  MANUAL_ORDER.toReversed(),
]

/** A zone's file needs `--zones` and its `--origin`, and a lease file `--leases`. */
export type SiteFile = { readonly path: string; readonly origin?: string; readonly leases?: true }
export type SiteFiles = { readonly [part in Part]: readonly SiteFile[] }

export function ordersOf(parts: readonly Part[]): Part[][] {
  if (parts.length === 0) return [[]]
  return parts.flatMap(first =>
    ordersOf(parts.filter(part => part !== first)).map(rest => [first, ...rest]),
  )
}
