// Commands for number pools and their numbers.

import { createDetailsField, detailChanges } from '../../core/catalogue/details.js'
import type { NumberKind } from '../../core/entities.js'
import { byValue, command, since } from '../../declarations/command.js'
import {
  ACTION_UNDO_VERSION,
  ENDING_VERSION,
  HOLDER_VERSION,
  MODEL_VERSION,
  NUMBER_POOL_VERSION,
  VLAN_DOMAIN_VERSION,
  VRF_NUMBERS_VERSION,
} from '../../declarations/command-versions.js'
import { flag, maybe, number, oneOf, optional, text } from '../../declarations/field.js'
import { numberKinds, routeFormats } from '../../declarations/names.js'
import { changes } from '../../declarations/record.js'

const target = { name: text, ifRevision: maybe(number) }
/** Refuses if a network is in a VLAN that would go; otherwise it keeps the bare number. */
const unlessUsed = since(MODEL_VERSION, optional(flag))
const kindVersion = (kind: NumberKind): number => (kind === 'vni' ? NUMBER_POOL_VERSION : 1)

export const numberCommands = {
  'number-pool.create': command(27, 3, 'update', {
    name: text,
    description: maybe(text),
    kind: byValue(kindVersion, oneOf(numberKinds)),
    format: maybe(oneOf(routeFormats)),
    administrator: maybe(text),
    rangeStart: number,
    rangeEnd: number,
    details: optional(createDetailsField),
  }).asStep(3),
  'number-pool.update': command(28, 3, 'update', {
    ...target,
    set: changes({
      description: maybe(text),
      ...detailChanges,
      /** Only of a VLAN pool: its layer-2 domain. */
      administrator: since(VLAN_DOMAIN_VERSION, maybe(text)),
      rangeStart: since(NUMBER_POOL_VERSION, number),
      rangeEnd: since(NUMBER_POOL_VERSION, number),
    }),
  }).asStep(9),
  /** Releases its numbers too. */
  'number-pool.delete': command(29, 3, 'update', {
    ...target,
    unlessUsed,
    /** Without it, a pool of VLAN ids, VNIs or AS numbers must be empty. */
    withContents: since(ENDING_VERSION, optional(flag)),
  }).asStep(9),
  'number.allocate': command(30, 3, 'allocate', {
    pool: text,
    /** In the pool's format (`65000:1000`, `100`); null picks the lowest free number. */
    value: maybe(text),
    description: maybe(text),
    owner: maybe(text),
    name: since(7, optional(text)),
    details: optional(createDetailsField),
    holder: since(HOLDER_VERSION, optional(text)),
    /** Refuses a `value` that a VRF uses, instead of warning. */
    unlessUsed: since(VRF_NUMBERS_VERSION, optional(flag)),
    /** In an undo, the released claim whose id the number gets again. Networks are linked to their VLAN by that id. */
    formerId: since(ACTION_UNDO_VERSION, optional(number)),
  }).asStep(3),
  /** The number must be allocated. */
  'number.update': command(200, 8, 'update', {
    pool: text,
    value: text,
    ifRevision: maybe(number),
    set: changes({
      name: maybe(text),
      description: maybe(text),
      owner: maybe(text),
      ...detailChanges,
      /** Another free number of the pool; the networks in a VLAN follow it. */
      value: since(MODEL_VERSION, text),
    }),
  }).asStep(9),
  'number.release': command(31, 3, 'release', {
    pool: text,
    value: text,
    ifRevision: maybe(number),
    unlessUsed,
    /** Also removes a route target from the VRFs that import or export it. */
    fromVrfs: since(VRF_NUMBERS_VERSION, optional(flag)),
  }).asStep(3),
}
