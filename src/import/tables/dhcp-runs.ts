// Joins the nameless addresses that a table marks as DHCP into ranges, wherever their rows stand. Rows that differ in
// anything but the address are not joined.
import { isDeepStrictEqual } from 'node:util'
import { parseAddress } from '../../ledger/index.js'
import { IMPORTED_TAG } from '../../lib/index.js'
import { type AddressItem, asRange, type ItemRow, type ParsedRow } from '../rows.js'

type AddressRow = ItemRow & { readonly item: AddressItem }
type Run = { readonly row: AddressRow; readonly from: bigint; to: bigint; last: string }

export class DhcpRuns {
  readonly #runs: Run[] = []

  /** @returns false if the row is no such address */
  take(row: ParsedRow): boolean {
    if (!('item' in row) || row.item.type !== 'address') return false
    const { ip, tags, hostname, mac, isGateway, expiresMs } = row.item
    if (!tags.includes(IMPORTED_TAG) || (hostname ?? mac ?? expiresMs) !== null || isGateway)
      return false
    const value = parseAddress(ip)?.value ?? 0n
    append(this.#runs, { row: row as AddressRow, from: value, to: value, last: ip })
    return true
  }

  finish(): ItemRow[] {
    const vrfOf = ({ row }: Run): string => row.item.vrf ?? ''
    this.#runs.sort(
      (one, other) => vrfOf(one).localeCompare(vrfOf(other)) || Number(one.from - other.from),
    )
    const joined: Run[] = []
    for (const run of this.#runs) append(joined, run)
    return joined.map(({ row, last }) =>
      last === row.item.ip ? row : { ...row, item: asRange(row.item, last) },
    )
  }
}

/** Adds a run, or extends the last one by it. */
function append(runs: Run[], run: Run): void {
  const previous = runs.at(-1)
  if (previous?.to === run.from - 1n && isDeepStrictEqual(detailsOf(previous), detailsOf(run)))
    Object.assign(previous, { to: run.to, last: run.last })
  else runs.push(run)
}

function detailsOf({ row: { item, notes } }: Run): object {
  return { ...item, ip: item.ip.includes(':'), notes }
}
