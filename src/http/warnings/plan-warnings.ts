// Sentences for the warnings about VLANs, a network's labels, and a host's other address.
import type { PlanWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

export const planWarnings: Sentences<PlanWarning> = {
  'vlan-ids-shared': ({ pool, other }) =>
    `The pool ${pool} shares VLAN ids with ${other}: an id taken in one is taken in both. If they serve separate sites, give ${pool} a layer-2 domain of its own.`,
  'vlan-not-linked': ({ cidr, vlan, id }) =>
    `${cidr} has only a VLAN number, and is not linked to the VLAN ${vlan}. To link it, set its vlan to ${id}.`,
  'other-family-stays': ({ name, ip }) =>
    `${name} also has the address ${ip}, which stays as it is.`,
}
