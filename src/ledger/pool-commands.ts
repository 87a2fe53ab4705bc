// Commands for address pools and number pools.
// `command(code, firstVersion, fields)` declares one. A `maybe` field may be null; an `optional` one may be absent.
import { createDetailsField, detailChanges } from './details.js'
import { command } from './records/command.js'
import { flag, maybe, number, oneOf, optional, text } from './records/field.js'
import { numberKinds, routeFormats, strategies } from './records/names.js'
import { changes } from './records/record.js'

const target = { name: text, ifRevision: maybe(number) }
/** Refuses if a network is in a VLAN that would go; otherwise it keeps the bare number. Since command version 10. */
const unlessUsed = optional(flag)

export const poolCommands = {
  /** Adds a pool to the default VRF's network at that CIDR, creating the network if needed. */
  'pool.create': command(22, 3, {
    name: text,
    cidr: text,
    description: maybe(text),
    strategy: oneOf(strategies),
  }),
  'pool.update': command(23, 3, {
    ...target,
    set: changes({ description: maybe(text), strategy: oneOf(strategies) }),
  }),
  /** Releases its blocks and deletes its network; child networks move up. */
  'pool.delete': command(24, 3, target),
  /** Allocates a free aligned block using the pool's strategy. */
  'block.allocate': command(25, 3, {
    pool: text,
    prefixLength: number,
    description: maybe(text),
    owner: maybe(text),
    ttlMs: maybe(number),
    /** Since command version 11. */
    holder: optional(text),
  }),
  /** The CIDR must match a block exactly. */
  'block.release': command(26, 3, { pool: text, cidr: text, ifRevision: maybe(number) }),
  'number-pool.create': command(27, 3, {
    name: text,
    description: maybe(text),
    kind: oneOf(numberKinds),
    format: maybe(oneOf(routeFormats)),
    administrator: maybe(text),
    rangeStart: number,
    rangeEnd: number,
    details: optional(createDetailsField),
  }),
  'number-pool.update': command(28, 3, {
    ...target,
    set: changes({ description: maybe(text), ...detailChanges }),
  }),
  /** Releases its numbers too. */
  'number-pool.delete': command(29, 3, { ...target, unlessUsed }),
  'number.allocate': command(30, 3, {
    pool: text,
    /** In the pool's format (`65000:1000`, `100`); null picks the lowest free number. */
    value: maybe(text),
    description: maybe(text),
    owner: maybe(text),
    /** Since command version 7. */
    name: optional(text),
    details: optional(createDetailsField),
    /** Since command version 11. */
    holder: optional(text),
  }),
  /** The number must be allocated. */
  'number.update': command(200, 8, {
    pool: text,
    value: text,
    ifRevision: maybe(number),
    set: changes({
      name: maybe(text),
      description: maybe(text),
      owner: maybe(text),
      ...detailChanges,
      /** Another free number of the pool; the networks in a VLAN follow it. Since command version 10. */
      value: text,
    }),
  }),
  'number.release': command(31, 3, {
    pool: text,
    value: text,
    ifRevision: maybe(number),
    unlessUsed,
  }),
}
