// Cursors for lists of one network's addresses.
import { type Network, networkRange } from '../../ledger/index.js'
import type { Call } from '../call.js'
import { invalidCursorError, KeyCursors } from './key-cursors.js'
import type { PagingQuery } from './lists.js'

export class AddressCursors {
  readonly #cursors: KeyCursors<[networkId: number, hexAddress: string]>

  /** The parameters are those of `KeyCursors`. */
  constructor(list: string, olderParameters: readonly string[]) {
    this.#cursors = new KeyCursors<[number, string]>(list, [0, ''], olderParameters)
  }

  /** @returns null for the first page @throws ApiError 400 */
  read(query: PagingQuery, network: Network): bigint | null {
    const key = this.#cursors.read(query)
    if (key === null) return null
    const [networkId, digits] = key
    if (networkId !== network.id || !/^[0-9a-f]{1,32}$/.test(digits))
      throw invalidCursorError(query.cursor)
    const address = BigInt(`0x${digits}`)
    const { first, last } = networkRange(network)
    if (address < first || address > last) throw invalidCursorError(query.cursor)
    return address
  }

  /** @param address undefined on the last page */
  headers(call: Call, network: Network, address: bigint | undefined, limit: number): string[] {
    if (address === undefined) return []
    return this.#cursors.headers(call, [network.id, address.toString(16)], limit)
  }
}
