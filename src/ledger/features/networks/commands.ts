// Commands for VRFs and networks.
// A network's "subnet facet" is its optional LAN attributes.
// A `maybe` field may be null; an `optional` one may be absent. A `count` is a non-negative integer.

import { removableFields } from '../../core/allocation-facts.js'
import { createDetailsField, detailChanges } from '../../core/catalogue/details.js'
import { NetworkChoice } from '../../core/choice/terms.js'
import { byValue, command, since } from '../../declarations/command.js'
import {
  CARRY_VERSION,
  CHOICE_VERSION,
  HOLDER_VERSION,
  LINK_LOCAL_VERSION,
  MODEL_VERSION,
  READ_BACK_VERSION,
} from '../../declarations/command-versions.js'
import {
  count,
  customFields,
  field,
  flag,
  maybe,
  number,
  optional,
  text,
  texts,
} from '../../declarations/field.js'
import { changes, inlinedRecord, part, type RecordOf, record } from '../../declarations/record.js'
import { parseAddress } from '../../space/address/address-text.js'
import { isLinkLocal } from '../../space/address/link-local.js'

const target = { id: number, ifRevision: maybe(number) }

const gateway = byValue((text: string | null) => {
  const address = text ? parseAddress(text) : null
  return address !== null && isLinkLocal(address) ? LINK_LOCAL_VERSION : 1
}, maybe(text))

/** Client-supplied subnet attributes. `gateway` is an address as text. */
const SubnetFacts = record({
  gateway,
  vlanId: maybe(number),
  location: maybe(text),
  customFields,
})
export type SubnetFacts = RecordOf<typeof SubnetFacts>

const laterFields = {
  allUsable: since(MODEL_VERSION, optional(flag)),
  /** The VLAN that the network is in: a claim of a VLAN pool. It sets the VLAN number too. */
  vlanClaimId: since(MODEL_VERSION, optional(number)),
}

type NetworkPlace =
  | { readonly cidr: string }
  /** The lowest free aligned child of that length. */
  | { readonly parentId: number; readonly prefixLength: number }

export const networkCommands = {
  'vrf.create': command(1, 1, 'update', {
    name: text,
    description: maybe(text),
    details: optional(createDetailsField),
  }).asStep(9),
  'vrf.update': command(2, 1, 'update', {
    ...target,
    set: changes({ name: text, description: maybe(text), ...detailChanges }),
  }).asStep(9),
  'vrf.delete': command(3, 1, 'update', target).asStep(9),
  'network.create': command(4, 1, 'update', {
    /** VRF name; ignored when `place` names a parent, whose VRF is used instead. */
    vrf: text,
    place: field<NetworkPlace>('network-place'),
    description: maybe(text),
    tags: texts,
    holdHours: number,
    ...laterFields,
    subnet: since(MODEL_VERSION, optional(part(SubnetFacts))),
    /** Only for a next free child. */
    holder: since(HOLDER_VERSION, optional(text)),
    /** In place of `parentId`: the first of these that has room. */
    among: since(CHOICE_VERSION, optional(part(NetworkChoice))),
    scopeSite: since(READ_BACK_VERSION, optional(text)),
  }).asStep(3),
  'network.update': command(5, 1, 'update', {
    ...target,
    set: changes({ description: maybe(text), tags: texts, holdHours: number }),
  }).asStep(7),
  'network.delete': command(6, 1, 'update', {
    ...target,
    /** What is in it goes to the network around it. */
    toParent: since(CARRY_VERSION, optional(flag)),
    /** If the network is a NetBox aggregate too, it stays as that, and loses only the fields of its prefix. */
    keepsAggregate: since(READ_BACK_VERSION, optional(flag)),
  }).asStep(9),
  /**
   * Creates a network with a subnet facet.
   * If the network exists without one, adds the facet and overwrites its description and tags.
   */
  'subnet.create': command(70, 5, 'update', {
    vrf: text,
    cidr: text,
    description: maybe(text),
    tags: texts,
    subnet: inlinedRecord(SubnetFacts),
    ...laterFields,
    aggregate: since(READ_BACK_VERSION, optional(text)),
  }).asStep(9),
  /** Works on any network, adding the subnet facet if one of its fields is set. Omitted fields are unchanged. */
  'subnet.update': command(71, 5, 'update', {
    /** In a transaction, an object refers to an earlier step. */
    id: byValue((id: unknown) => (typeof id === 'object' ? 8 : 1), count),
    ifRevision: maybe(number),
    set: changes({
      gateway,
      vlanId: maybe(number),
      location: maybe(text),
      customFields: removableFields,
      description: maybe(text),
      tags: texts,
      holdHours: since(7, number),
      /** A `vlanClaimId` of null leaves the bare number. */
      allUsable: since(MODEL_VERSION, flag),
      vlanClaimId: since(MODEL_VERSION, maybe(number)),
      /** In the form of `aggregateText`. It replaces all the fields of the aggregate. */
      aggregate: since(READ_BACK_VERSION, maybe(text)),
      scopeSite: since(READ_BACK_VERSION, maybe(text)),
    }),
  }).asStep(7),
}
