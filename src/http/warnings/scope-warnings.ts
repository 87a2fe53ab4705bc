// Sentences for the warnings about DHCP scopes.
import type { Equipment, ScopeWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

const equipment: { readonly [What in Equipment]: string } = {
  gateway: "the network's gateway",
  node: 'the address of a node of this cluster',
  router: "a router in the scope's routes",
  'dns-server': "the scope's DNS server",
  'ntp-server': "the scope's NTP server",
  'boot-server': "the scope's boot server",
}

export const scopeWarnings: Sentences<ScopeWarning> = {
  'range-has-equipment': ({ ip, what }) =>
    `${ip} is in a DHCP range, but it is ${equipment[what]}, so it is never leased.`,
}
