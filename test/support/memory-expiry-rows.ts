// ExpiryRows in plain Maps: the part of MemoryRows that tracks which expiry times a clock correction has to shift.
// The list `recent` holds those set since the last downtime, and `moving` those still to be shifted.

import type {
  Allocation,
  Expiry,
  ExpiryList,
  ExpiryRows,
  Reservation,
  Share,
} from '../../src/ledger/index.js'
import { isDhcpLease } from '../../src/ledger/index.js'
import { IMPORTED_TAG } from '../../src/lib/index.js'

const kinds: readonly Expiry['kind'][] = ['claim', 'reservation', 'api-token', 'share']

/** Access to the rows that can expire. */
type ExpirableRows = {
  allocations(): readonly Allocation[]
  reservations(): readonly Reservation[]
  shares(): readonly Share[]
}

export class MemoryExpiryRows implements ExpiryRows {
  #lists: Readonly<Record<ExpiryList, Map<string, Expiry>>> = {
    recent: new Map(),
    moving: new Map(),
    kept: new Map(),
  }
  readonly #rows: ExpirableRows

  constructor(rows: ExpirableRows) {
    this.#rows = rows
  }

  add(list: ExpiryList, expiry: Expiry): void {
    this.#lists[list].set(keyOf(expiry), expiry)
  }

  has(list: ExpiryList, expiry: Expiry): boolean {
    return this.#lists[list].has(keyOf(expiry))
  }

  remove(list: ExpiryList, expiry: Expiry): void {
    this.#lists[list].delete(keyOf(expiry))
  }

  list(list: ExpiryList, limit: number): Expiry[] {
    const rank = ({ kind }: Expiry) => kinds.indexOf(kind)
    const all = [...this.#lists[list].values()]
    return all.sort((a, b) => rank(a) - rank(b) || a.id - b.id).slice(0, limit)
  }

  clear(list: ExpiryList): void {
    this.#lists[list].clear()
  }

  queueClaimsAndReservations(which: 'all' | 'recent' | 'others' | 'kept'): void {
    if (which === 'kept') {
      for (const lease of this.#leases().map(toExpiry('claim')))
        if (this.has('kept', lease)) this.add('moving', lease)
      return
    }
    const hasDeadline = ({ status, expiresMs, heldUntilMs }: Allocation) =>
      status === 'allocated' ? expiresMs !== null : heldUntilMs !== null
    const expiring: Expiry[] = [
      ...this.#rows.allocations().filter(hasDeadline).map(toExpiry('claim')),
      ...this.#rows
        .reservations()
        .filter(({ status, expiresMs }) => status === 'active' && expiresMs !== null)
        .map(toExpiry('reservation')),
    ]
    const isRecent = (expiry: Expiry) => this.#lists.recent.has(keyOf(expiry))
    const candidates = which === 'recent' ? this.#lists.recent.values() : expiring
    for (const expiry of candidates)
      if (which !== 'others' || !isRecent(expiry)) this.add('moving', expiry)
  }

  addLeases(list: ExpiryList, { afterMs, untilMs } = { afterMs: 0, untilMs: 0 }): void {
    for (const { id, status, expiresMs, heldUntilMs, tags } of this.#leases()) {
      const endMs = status === 'allocated' ? expiresMs : heldUntilMs
      if (endMs !== null && (endMs <= afterMs || endMs > untilMs || tags.includes(IMPORTED_TAG)))
        this.add(list, { kind: 'claim', id })
    }
  }

  unqueueLeases(): void {
    for (const { id } of this.#leases()) this.remove('moving', { kind: 'claim', id })
  }

  #leases(): Allocation[] {
    return this.#rows.allocations().filter(isDhcpLease)
  }

  queueShares({ beforeMs, afterMs }: Parameters<ExpiryRows['queueShares']>[0]): void {
    for (const { id, createdMs } of this.#rows.shares())
      if (createdMs < beforeMs || createdMs > afterMs) this.add('moving', { kind: 'share', id })
  }

  /** Returns a function that restores the current contents. */
  save(): () => void {
    const { recent, moving, kept } = this.#lists
    const lists = { recent: new Map(recent), moving: new Map(moving), kept: new Map(kept) }
    return () => {
      this.#lists = lists
    }
  }
}

function keyOf({ kind, id }: Expiry): string {
  return `${kind} ${id}`
}

function toExpiry(kind: Expiry['kind']) {
  return ({ id }: { readonly id: number }): Expiry => ({ kind, id })
}
