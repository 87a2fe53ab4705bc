// Writes the address ranges ("places") that each change in history affected. When an allocation, reservation or gateway
// goes to another VRF, its earlier places go with it. Its history is then whole in the new VRF and absent from the old
// one, however much of it had been indexed before.
import {
  type Address,
  type AddressRange,
  type Change,
  type Image,
  networkRange,
  parseAddress,
} from '../../../ledger/index.js'
import type { Database, Statement } from '../../open.js'
import { packChangePosition } from '../../tables/change-encoding.js'
import { KIND_ALLOCATION, KIND_GATEWAY, KIND_RESERVATION } from '../occupant.js'
import { addressKey, spanClass, type VrfAndFamily } from '../row-keys.js'
import type { OccupantRows } from './occupant-rows.js'
import { RowInserter } from './row-inserter.js'

type Place = {
  /** Identifies the VRF, the family and log2 of the range's size. */
  readonly spanClass: number
  readonly first: Uint8Array
  readonly last: Uint8Array
}
/** `ref` is the occupant's id; for a gateway, the id of its network. */
type Source = { readonly position: number; readonly kind: number; readonly ref: number }

export class PlaceTable {
  readonly #rows: OccupantRows
  readonly #places: RowInserter
  readonly #move: Statement
  readonly #moveReservation: Statement
  /** Rows that are inserted together: at the end of `add`, or before a move that may concern them. */
  #pending: unknown[][] = []

  constructor(db: Database, rows: OccupantRows) {
    this.#rows = rows
    this.#places = new RowInserter(db, 'places', 'IGNORE')
    this.#move = db.prepare(
      'UPDATE places SET class = ? WHERE class = ? AND first = ? AND kind = ? AND ref = ?',
    )
    this.#moveReservation = db.prepare(
      `UPDATE places INDEXED BY places_by_reservation SET class = ?
       WHERE kind = ${KIND_RESERVATION} AND ref = ?`,
    )
  }

  /** Changes must be added in the order of history. */
  add(changes: readonly Change[]): void {
    this.#pending = []
    for (const change of changes) this.#addChange(packChangePosition(change), change)
    this.#flush()
  }

  #flush(): void {
    this.#places.insert(this.#pending.splice(0))
  }

  #addChange(position: number, change: Change): void {
    const { entity, entityId: ref } = change
    if (entity === 'allocation')
      this.#addAllocation({ position, kind: KIND_ALLOCATION, ref }, change)
    if (entity === 'network') this.#addGateways({ position, kind: KIND_GATEWAY, ref }, change)
    if (entity === 'reservation')
      this.#addReservation({ position, kind: KIND_RESERVATION, ref }, change)
  }

  #addAllocation(source: Source, { before, after }: Change): void {
    const place = allocationPlace(after ?? before)
    if (changesVrf(before, after)) this.#moveEarlier(source, allocationPlace(before), place)
    this.#write(source, place)
  }

  #addGateways(source: Source, { before, after }: Change): void {
    const [old, current] = [gatewayPlace(before), gatewayPlace(after)]
    if (changesVrf(before, after)) this.#moveEarlier(source, old, current)
    else this.#write(source, old)
    this.#write(source, current)
  }

  /** Its images name no VRF, so the current row decides. If that is ahead of this change, a move is yet to be added. */
  #addReservation(source: Source, { action }: Change): void {
    const reservation = this.#rows.storedReservation(source.ref)
    if (reservation === null) return
    const place = placeOf(reservation, networkRange(reservation))
    if (action === 'reservation.moved') {
      this.#flush()
      this.#moveReservation.run(place.spanClass, source.ref)
    }
    this.#write(source, place)
  }

  /** A move to another VRF never changes the addresses. */
  #moveEarlier({ kind, ref }: Source, from: Place | null, to: Place | null): void {
    if (from === null || to === null) return
    this.#flush()
    this.#move.run(to.spanClass, from.spanClass, from.first, kind, ref)
  }

  #write({ position, kind, ref }: Source, place: Place | null): void {
    if (place !== null)
      this.#pending.push([place.spanClass, place.first, position, place.last, kind, ref])
  }
}

function changesVrf(before: Image | null, after: Image | null): boolean {
  return before !== null && after !== null && before.vrf_id !== after.vrf_id
}

function allocationPlace(image: Image | null): Place | null {
  return image && imagePlace(image, image.ip, image.end_ip ?? image.ip)
}

function gatewayPlace(image: Image | null): Place | null {
  return image && imagePlace(image, image.gateway, image.gateway)
}

/** null unless both ends are addresses. */
function imagePlace({ vrf_id }: Image, from: unknown, to: unknown): Place | null {
  const first = addressOf(from)
  const last = to === from ? first : addressOf(to)
  if (!first || !last) return null
  const space = { vrfId: vrf_id as number, family: first.family }
  return placeOf(space, { first: first.value, last: last.value })
}

function addressOf(ip: unknown): Address | null {
  return typeof ip === 'string' ? parseAddress(ip) : null
}

function placeOf(space: VrfAndFamily, { first, last }: AddressRange): Place {
  const firstKey = addressKey(space.family, first)
  const lastKey = last === first ? firstKey : addressKey(space.family, last)
  return { spanClass: spanClass(space, first, last), first: firstKey, last: lastKey }
}
