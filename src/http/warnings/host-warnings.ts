// Sentences for the warnings about the DHCP settings of a static address.
import type { HostWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

export const hostWarnings: Sentences<HostWarning> = {
  'host-router-outside': ({ ip, router }) =>
    `The DHCP settings of ${ip} name the router ${router}, which is no host of its network. The device may not reach it, so change the router.`,
  'host-server-in-range': ({ ip, address }) =>
    `The DHCP settings of ${ip} name ${address} as a router or server, and that lies in a DHCP range, so only the client that has it, or had it last, can lease it. Make it a static address.`,
}
