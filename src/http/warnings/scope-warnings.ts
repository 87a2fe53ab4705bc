// Sentences for the warnings about DHCP scopes.
import { type Equipment, isServer, type ScopeWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

export const equipment: { readonly [What in Equipment]: string } = {
  gateway: "the network's gateway",
  node: 'the address of a node of this cluster',
  router: 'a router that the scope names',
  'dns-server': "the scope's DNS server",
  'ntp-server': "the scope's NTP server",
  'boot-server': "the scope's boot server",
}

export const scopeWarnings: Sentences<ScopeWarning> = {
  'range-has-equipment': ({ ip, what }) =>
    `${ip} is in a DHCP range, but it is ${equipment[what]}, so ${isServer(what) ? 'only the client that has it, or had it last, can lease it' : 'it is never leased'}.`,
  'leases-left-ranges': ({ cidr, count }) =>
    `${count === 1 ? '1 lease is' : `${count} leases are`} now outside the DHCP ranges of ${cidr}. Such a client must change its address at its next renewal, unless a range takes it in again.`,
  'options-do-not-fit': ({ subject, options }) =>
    `The DHCP options of ${subject} do not all fit a reply of 548 bytes. A client that asks for all, and takes no larger reply, goes without: ${options}.`,
  'left-behind': ({ cidr, count, list }) =>
    `Clients in ${cidr} may not get what the old server gave them. Entries in the list at ${list}: ${count}.`,
  'wire-not-joined': ({ cidr, places, scopes }) =>
    `${cidr} does not share the wire of ${places}: it would answer the clients of ${scopes}, which is served already. To join them, name ${places} in shares_wire_with, or with ipam dhcp set ${cidr} --shares-wire-with.`,
  'address-of-node': ({ ip, node }) =>
    `${ip} is an address of node ${node} of this cluster. Give it to no other machine.`,
}
