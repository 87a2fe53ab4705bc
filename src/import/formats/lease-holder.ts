// Keeps the client identifier of an imported lease.
import { leaseHolder } from '../../ledger/index.js'
import type { AddressItem, Held } from '../rows.js'

/**
 * A lease needs a holder only if it ends, and its client identifier is not the usual one.
 * @param id bytes in hex, with colons
 */
export function heldBy(
  id: string,
  { mac, expiresMs }: Pick<AddressItem, 'mac' | 'expiresMs'>,
): Held {
  if (mac === null || expiresMs === null || !/^[\da-f]{1,2}(?::[\da-f]{1,2})+$/i.test(id)) return {}
  const key = id.toLowerCase().replace(/\b\w\b/g, '0$&')
  return key === `01:${mac}` ? {} : { holders: [leaseHolder(key.replaceAll(':', ''))] }
}
