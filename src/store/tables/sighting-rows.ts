// Sightings, and the questions that join them with scans and discovered reservations.
import {
  type Address,
  bytesToAddress,
  type Scan,
  type ScannedFilter,
  SILENT_AFTER_MS,
  type Sighting,
  type SightingRows,
  type Span,
  sightingSources,
} from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { type PreparedSelect, RecordReader } from '../records/record-table.js'
import { linkTables, storedTables } from '../records/stored-tables.js'
import { blobOf } from './address-blob.js'

const AT = 'vrf_id = ? AND family = ? AND address = ?'
const IN_SPAN = 'vrf_id = ? AND family = ? AND address BETWEEN ? AND ?'
const DISCOVERED = 'reservations r INDEXED BY reservations_discovered'
const SAME_ADDRESS = 's.vrf_id = r.vrf_id AND s.family = r.family AND s.address = r.first'
const DHCP = sightingSources.codeOf('dhcp')
const SNMP = sightingSources.codeOf('snmp')

export class SqliteSightingRows implements SightingRows {
  /** It is never reset, so a rollback needs no care. */
  mayHaveScanned: boolean
  readonly #select: Record<'at' | 'page' | 'seenBefore', PreparedSelect<unknown[], Sighting>>
  readonly #scans: Record<'one' | 'all', PreparedSelect<unknown[], Scan>>
  readonly #ids: Record<'discovered' | 'silent', Statement<unknown[], number>>
  readonly #count: Statement<unknown[], number>
  readonly #scanned: Statement<unknown[], Uint8Array>
  readonly #withMac: Statement<unknown[], Uint8Array>
  readonly #write: Record<'save' | 'delete' | 'deleteVrf' | 'move' | 'capTimes', Statement>

  constructor(db: Database) {
    const sightings = new RecordReader(db, linkTables.sightings)
    const scans = new RecordReader(db, storedTables.scans)
    const pluck = <Value>(sql: string) => db.prepare(sql).pluck() as Statement<unknown[], Value>
    this.#select = {
      at: sightings.select(`WHERE ${AT}`),
      page: sightings.select(`WHERE ${IN_SPAN} ORDER BY address LIMIT ?`),
      seenBefore: sightings.select(
        'WHERE seen_ms < ? ORDER BY seen_ms, vrf_id, family, address LIMIT ?',
      ),
    }
    this.#scans = { one: scans.select('WHERE network_id = ?'), all: scans.select('ORDER BY 1') }
    this.#ids = {
      discovered: pluck(
        `SELECT id FROM ${DISCOVERED} WHERE discovered = 1 AND network_id = ? ORDER BY first LIMIT ?`,
      ),
      silent: pluck(
        `SELECT r.id FROM scans CROSS JOIN ${DISCOVERED} ON r.discovered = 1 AND r.network_id = scans.network_id
         LEFT JOIN sightings s ON ${SAME_ADDRESS}
         WHERE last_scan_ms - first_scan_ms > ${SILENT_AFTER_MS} AND last_scan_ms - ifnull(s.seen_ms, 0) > ${SILENT_AFTER_MS}
         ORDER BY scans.network_id, r.first LIMIT ?`,
      ),
    }
    this.#count = pluck(`SELECT count(*) FROM (SELECT 1 FROM sightings WHERE ${IN_SPAN} LIMIT ?)`)
    this.#scanned = pluck(
      `SELECT address FROM sightings WHERE ${IN_SPAN} AND +seen_ms >= ? AND source NOT IN (${DHCP}, ?)
       ORDER BY address LIMIT ?`,
    )
    this.mayHaveScanned =
      pluck(`SELECT 1 FROM sightings WHERE source <> ${DHCP} LIMIT 1`).get() !== undefined
    this.#withMac = pluck(
      `SELECT s.address FROM sightings s INDEXED BY sightings_by_mac
       CROSS JOIN ${DISCOVERED} ON r.discovered = 1 AND r.network_id = ? AND ${SAME_ADDRESS}
       WHERE s.mac = ? ORDER BY s.vrf_id, s.family, s.address LIMIT ?`,
    )
    this.#write = {
      save: db.prepare(
        `REPLACE INTO sightings (${linkTables.sightings.columns}) VALUES (?, ?, ?, ?, ?, ?, ?)`,
      ),
      delete: db.prepare(`DELETE FROM sightings WHERE ${AT}`),
      deleteVrf: db.prepare('DELETE FROM sightings WHERE vrf_id = ?'),
      move: db.prepare(`UPDATE OR REPLACE sightings SET vrf_id = ? WHERE ${IN_SPAN}`),
      capTimes: db.prepare(
        'UPDATE sightings SET seen_ms = ?, first_seen_ms = min(first_seen_ms, ?) WHERE seen_ms > ?',
      ),
    }
  }

  at(vrfId: number, { family, value }: Address): Sighting | null {
    return this.#select.at.get(vrfId, family, blobOf(value))
  }

  page(vrfId: number, span: Span, limit: number): Sighting[] {
    return this.#select.page.all(vrfId, ...spanToRaw(span), limit)
  }

  count(vrfId: number, span: Span, limit: number): number {
    return this.#count.get(vrfId, ...spanToRaw(span), limit) ?? 0
  }

  scanned(vrfId: number, span: Span, filter: ScannedFilter, limit: number): bigint[] {
    const ignored = filter.trustsSnmp ? DHCP : SNMP
    return this.#scanned
      .all(vrfId, ...spanToRaw(span), filter.sinceMs, ignored, limit)
      .map(bytesToAddress)
  }

  scan(networkId: number): Scan | null {
    return this.#scans.one.get(networkId)
  }

  scans(): Scan[] {
    return this.#scans.all.all()
  }

  seenBefore(timeMs: number, limit: number): Sighting[] {
    return this.#select.seenBefore.all(timeMs, limit)
  }

  discovered(networkId: number, limit: number): number[] {
    return this.#ids.discovered.all(networkId, limit)
  }

  silent(limit: number): number[] {
    return this.#ids.silent.all(limit)
  }

  discoveredWithMac(networkId: number, mac: string, limit: number): bigint[] {
    return this.#withMac.all(networkId, mac, limit).map(bytesToAddress)
  }

  save(sighting: Sighting): void {
    if (sighting.source !== 'dhcp') this.mayHaveScanned = true
    this.#write.save.run(...linkTables.sightings.toRow(sighting))
  }

  delete({ vrfId, family, address }: Sighting): void {
    this.#write.delete.run(vrfId, family, blobOf(address))
  }

  deleteVrf(vrfId: number): void {
    this.#write.deleteVrf.run(vrfId)
  }

  move(span: Span, { from, to }: { readonly from: number; readonly to: number }): void {
    this.#write.move.run(to, from, ...spanToRaw(span))
  }

  capTimes(latestMs: number): void {
    this.#write.capTimes.run(latestMs, latestMs, latestMs)
  }
}

function spanToRaw({ family, first, last }: Span): unknown[] {
  return [family, blobOf(first), blobOf(last)]
}
