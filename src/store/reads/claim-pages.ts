// Pages through allocations that expire soon, have a MAC conflict or are a NAT's outside. Those in a deleted network
// count as released, though their rows still exist. In the SQL, status 0 is live, and a deletion of kind 0 is that of a
// network.

import { type Allocation, addressToBytes } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import {
  ALLOCATION_COLUMNS,
  type AllocationRaw,
  allocationFromRaw,
} from '../tables/allocation-row.js'
import { NAT_OUTSIDE } from '../tables/claim-rows.js'
import { anyMacSql, LEASE, type MacQuery } from '../tables/dhcp-rows.js'
import type { AddressReads, PageRequest } from './reads.js'

/** `all` is used when no deletion is pending; `notDeleted` filters out deleted networks. */
type Selects<Parameters extends unknown[]> = Readonly<
  Record<'all' | 'notDeleted', Statement<Parameters, AllocationRaw>>
>
type Cursor = Parameters<AddressReads['expiringLeasePage']>[1]

const START_CURSOR: NonNullable<Cursor> = { expiresMs: Number.MIN_SAFE_INTEGER, id: 0 }

export class ClaimPages {
  readonly #hasPendingDeletions: () => boolean
  readonly #expiring: Selects<[number, number, number, number]>
  readonly #conflicts: Selects<[number, number]>
  readonly #withMac: Selects<[MacQuery]>
  readonly #macPage: Selects<[MacQuery]>
  readonly #lastEnded: Statement<[number, Uint8Array], AllocationRaw>
  readonly #natOutside: Selects<[number, number]>

  constructor(db: Database, hasPendingDeletions: () => boolean) {
    this.#hasPendingDeletions = hasPendingDeletions
    const both = <P extends unknown[]>(sqlWith: (condition: string) => string): Selects<P> => {
      const prepare = (condition: string) =>
        db.prepare<P, AllocationRaw>(sqlWith(condition)).raw() as Statement<P, AllocationRaw>
      return {
        all: prepare(''),
        notDeleted: prepare('AND network_id NOT IN (SELECT id FROM deletions WHERE kind = 0)'),
      }
    }
    const select = <P extends unknown[]>(where: string, order: string) =>
      both<P>(
        more =>
          `SELECT ${ALLOCATION_COLUMNS} FROM claims ${where} ${more} ORDER BY ${order} LIMIT ?`,
      )
    this.#expiring = select(
      `INDEXED BY claims_by_expiry WHERE status = 0 AND expires_ms IS NOT NULL
         AND (expires_ms, id) > (?, ?) AND expires_ms <= ? AND ${LEASE} IS NULL`,
      'expires_ms, id',
    )
    this.#conflicts = select(
      `INDEXED BY claims_in_conflict WHERE status = 0 AND former_macs IS NOT NULL AND id > ?`,
      'id',
    )
    this.#withMac = both(more => anyMacSql(`AND network_id = @networkId ${more}`, 'id'))
    this.#macPage = both(more =>
      anyMacSql(`AND (network_id, id) > (@networkId, @id) ${more}`, 'network_id, id'),
    )
    this.#lastEnded = db
      .prepare(
        `SELECT ${ALLOCATION_COLUMNS} FROM past_allocations INDEXED BY past_clients_by_address
         WHERE network_id = ? AND first = ? AND mac IS NOT NULL ORDER BY revision DESC, id DESC LIMIT 1`,
      )
      .raw() as Statement<[number, Uint8Array], AllocationRaw>
    this.#natOutside = select(NAT_OUTSIDE, 'id')
  }

  expiringPage(untilMs: number, after: Cursor, limit: number): Allocation[] {
    const { expiresMs, id } = after ?? START_CURSOR
    return this.#choose(this.#expiring).all(expiresMs, id, untilMs, limit).map(allocationFromRaw)
  }

  inConflict({ afterId, limit }: PageRequest): Allocation[] {
    return this.#choose(this.#conflicts).all(afterId, limit).map(allocationFromRaw)
  }

  withMac(networkId: number, mac: string, limit: number): Allocation[] {
    return this.#choose(this.#withMac).all({ networkId, mac, limit }).map(allocationFromRaw)
  }

  macPage(mac: string, after: Allocation | null, limit: number): Allocation[] {
    const { networkId, id } = after ?? { networkId: 0, id: 0 }
    return this.#choose(this.#macPage).all({ mac, networkId, id, limit }).map(allocationFromRaw)
  }

  lastEndedAt(networkId: number, address: bigint): Allocation | null {
    const raw = this.#lastEnded.get(networkId, addressToBytes(address))
    return raw === undefined ? null : allocationFromRaw(raw)
  }

  natOutside(insideId: number, limit: number): Allocation[] {
    return this.#choose(this.#natOutside).all(insideId, limit).map(allocationFromRaw)
  }

  #choose<P extends unknown[]>(selects: Selects<P>): Statement<P, AllocationRaw> {
    return this.#hasPendingDeletions() ? selects.notDeleted : selects.all
  }
}
