// Which commands can be steps of a transaction, and how large a transaction may be.
import { BULK_STEPS_MAX, type Command, type TransactionStep } from './commands.js'

/** From this version, every write of the NetBox API can be a step, and the limits below apply. */
export const WHOLE_LISTS_VERSION = 9
/** A list of `BULK_STEPS_MAX` prefixes, each of which is checked, resized, moved and edited. */
export const TRANSACTION_STEPS_MAX = 4 * BULK_STEPS_MAX
/** Just below `CHANGES_PER_REVISION`. */
export const TRANSACTION_ROWS_MAX = 4000

/**
 * The command version from which each may be a step. Its rule may change only in-memory state that `UndoList` rolls
 * back.
 */
export const stepVersions: { readonly [Type in TransactionStep['type']]: number } = {
  'network.create': 3,
  'allocation.create': 3,
  'allocation.release': 3,
  'reservation.add': 3,
  'reservation.drop': 3,
  'pool.create': 3,
  'block.allocate': 3,
  'block.release': 3,
  'number-pool.create': 3,
  'number.allocate': 3,
  'number.release': 3,
  'allocation.restore': 7,
  'allocation.update': 7,
  'allocation.renew': 7,
  'network.update': 7,
  'subnet.update': 7,
  'vrf.create': 9,
  'vrf.update': 9,
  'vrf.delete': 9,
  'network.resize': 9,
  'network.move': 9,
  'network.delete': 9,
  'subnet.create': 9,
  'tag.create': 9,
  'tag.update': 9,
  'tag.delete': 9,
  'custom-field.create': 9,
  'custom-field.update': 9,
  'custom-field.delete': 9,
  'number-pool.update': 9,
  'number-pool.delete': 9,
  'number.update': 9,
  'range.create': 10,
  'range.update': 10,
  'range.delete': 10,
  'range.open': 10,
  'reservation.update': 10,
  'network.merge': 10,
  'holder.release': 11,
  'zone.create': 11,
  'zone.update': 11,
  'zone.delete': 11,
  'record.create': 11,
  'record.delete': 11,
  'dhcp.set': 11,
  'dhcp.off': 11,
}

export function isStepType(type: Command['type']): type is TransactionStep['type'] {
  return Object.hasOwn(stepVersions, type)
}
