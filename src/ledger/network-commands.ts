// Commands for VRFs and networks.
// `command(code, firstVersion, fields)` declares one. A network's "subnet facet" is its optional LAN attributes.
// A `maybe` field may be null; an `optional` one may be absent. A `count` is a non-negative integer.
import { createDetailsField, detailChanges } from './details.js'
import { command } from './records/command.js'
import {
  count,
  customFieldChanges,
  customFields,
  field,
  flag,
  ids,
  maybe,
  number,
  optional,
  text,
  texts,
} from './records/field.js'
import { changes, inlinedRecord, part, type RecordOf, record } from './records/record.js'

const target = { id: number, ifRevision: maybe(number) }

/** Client-supplied subnet attributes. `gateway` is an address as text. */
const SubnetFacts = record({
  gateway: maybe(text),
  vlanId: maybe(number),
  location: maybe(text),
  customFields,
})
export type SubnetFacts = RecordOf<typeof SubnetFacts>

/** Since command version 10. */
const laterFields = {
  allUsable: optional(flag),
  /** The VLAN that the network is in: a claim of a VLAN pool. It sets the VLAN number too. */
  vlanClaimId: optional(number),
}

type NetworkPlace =
  | { readonly cidr: string }
  /** The lowest free aligned child of that length. */
  | { readonly parentId: number; readonly prefixLength: number }

export const networkCommands = {
  'vrf.create': command(1, 1, {
    name: text,
    description: maybe(text),
    details: optional(createDetailsField),
  }),
  'vrf.update': command(2, 1, {
    ...target,
    set: changes({ name: text, description: maybe(text), ...detailChanges }),
  }),
  'vrf.delete': command(3, 1, target),
  'network.create': command(4, 1, {
    /** VRF name; ignored when `place` names a parent, whose VRF is used instead. */
    vrf: text,
    place: field<NetworkPlace>('network-place'),
    description: maybe(text),
    tags: texts,
    holdHours: number,
    ...laterFields,
    /** Since command version 10. */
    subnet: optional(part(SubnetFacts)),
    /** Only for a next free child. Since command version 11. */
    holder: optional(text),
  }),
  'network.update': command(5, 1, {
    ...target,
    set: changes({ description: maybe(text), tags: texts, holdHours: number }),
  }),
  'network.delete': command(6, 1, target),
  /**
   * Creates a network with a subnet facet.
   * If the network exists without one, adds the facet and overwrites its description and tags.
   */
  'subnet.create': command(70, 5, {
    vrf: text,
    cidr: text,
    description: maybe(text),
    tags: texts,
    subnet: inlinedRecord(SubnetFacts),
    ...laterFields,
  }),
  /** Works on any network, adding the subnet facet if one of its fields is set. Omitted fields are unchanged. */
  'subnet.update': command(71, 5, {
    id: count,
    ifRevision: maybe(number),
    set: changes({
      gateway: maybe(text),
      vlanId: maybe(number),
      location: maybe(text),
      customFields: customFieldChanges,
      description: maybe(text),
      tags: texts,
      /** Since command version 7. */
      holdHours: number,
      /** Both since command version 10. A `vlanClaimId` of null leaves the bare number. */
      allUsable: flag,
      vlanClaimId: maybe(number),
    }),
  }),
  /** Proposed by the leader. Moves those of the allocations whose VRF is not their network's to that VRF. */
  'allocations.repair': command(201, 9, { ids }),
}
