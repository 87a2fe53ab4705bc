// Finds the addresses that stand only in texts, such as a description, and so stay free.
import { type Address, isDhcpField, parseAddress } from '../../ledger/index.js'
import { addressesIn } from '../address-finder.js'
import { type Clause, clause } from '../clauses/clause.js'
import { OTHER_ROWS_MAX } from '../limits.js'
import type { AddressItem, Item } from '../rows.js'

const PER_NOTE = 10
const NAMED_MAX = 100

type Mentioned = { readonly vrf: string; readonly ip: string; readonly address: Address }

export class Mentions {
  readonly #free = new Map<string, Mentioned>()

  /** @param isFree whether it could be handed out, after the rows planned so far */
  constructor(readonly isFree: (vrf: string, address: Address) => boolean) {}

  /** Call it after the item is planned. */
  add(vrf: string, item: Item): void {
    for (const text of textsOf(item))
      for (const { ip } of typeof text === 'string' ? addressesIn(text) : []) {
        const address = parseAddress(ip)
        if (address !== null && this.#free.size < OTHER_ROWS_MAX && this.isFree(vrf, address))
          this.#free.set(`${vrf} ${ip}`, { vrf, ip, address })
      }
  }

  /** After the last row. @returns notes on the file */
  *finish(): Generator<null, Clause[]> {
    const ips: string[] = []
    for (const { vrf, ip, address } of this.#free.values()) {
      if (this.isFree(vrf, address)) ips.push(ip)
      yield null
    }
    const named = ips.slice(0, NAMED_MAX)
    if (ips.length > NAMED_MAX) named.push(`${named.pop()} … (${ips.length})`)
    const notes: Clause[] = []
    while (named.length > 0)
      notes.push(clause('row-mentioned', { addresses: named.splice(0, PER_NOTE).join(', ') }))
    return notes
  }
}

function textsOf(item: Item): unknown[] {
  const fields = (
    item.type === 'reservation' ? { ...item.details, description: item.description } : item
  ) as Partial<AddressItem>
  const { description, hostname, owner, location, deviceType, tags = [], customFields } = fields
  const texts: unknown[] = [description, hostname, owner, location, deviceType, ...tags]
  for (const name in customFields) if (!isDhcpField(name)) texts.push(customFields[name])
  return texts
}
