// An address as SQLite stores and compares it.
import { ADDRESS_BYTES, addressToBytes } from '../../ledger/index.js'

/** Uses Node's buffer pool; a new typed array would have to be moved off the heap for SQLite to read it. */
export function blobOf(address: bigint): Uint8Array {
  return addressToBytes(address, Buffer.allocUnsafe(ADDRESS_BYTES))
}
