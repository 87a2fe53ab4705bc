// ExpiryRows in plain Maps: the part of MemoryRows that keeps which ends move with the time.
import type {
  Allocation,
  Expiry,
  ExpiryList,
  ExpiryRows,
  Reservation,
  Share,
} from '../../src/ledger/index.js'

const kinds: readonly Expiry['kind'][] = ['claim', 'reservation', 'api-token', 'share']

/** What there is that may end. */
type Others = {
  allocations(): readonly Allocation[]
  reservations(): readonly Reservation[]
  shares(): readonly Share[]
}

export class MemoryExpiryRows implements ExpiryRows {
  #lists: Readonly<Record<ExpiryList, Map<string, Expiry>>> = {
    recent: new Map(),
    moving: new Map(),
  }
  readonly #others: Others

  constructor(others: Others) {
    this.#others = others
  }

  add(list: ExpiryList, end: Expiry): void {
    this.#lists[list].set(keyOf(end), end)
  }

  remove(list: ExpiryList, end: Expiry): void {
    this.#lists[list].delete(keyOf(end))
  }

  list(list: ExpiryList, limit: number): Expiry[] {
    const place = ({ kind }: Expiry) => kinds.indexOf(kind)
    const all = [...this.#lists[list].values()]
    return all.sort((a, b) => place(a) - place(b) || a.id - b.id).slice(0, limit)
  }

  clear(list: ExpiryList): void {
    this.#lists[list].clear()
  }

  queueClaimsAndReservations(which: 'all' | 'recent' | 'others'): void {
    const isOpen = ({ status, expiresMs, heldUntilMs }: Allocation) =>
      status === 'allocated' ? expiresMs !== null : heldUntilMs !== null
    const open: Expiry[] = [
      ...this.#others.allocations().filter(isOpen).map(endOf('claim')),
      ...this.#others
        .reservations()
        .filter(({ status, expiresMs }) => status === 'active' && expiresMs !== null)
        .map(endOf('reservation')),
    ]
    const isRecent = (end: Expiry) => this.#lists.recent.has(keyOf(end))
    const moving = which === 'recent' ? this.#lists.recent.values() : open
    for (const end of moving) if (which !== 'others' || !isRecent(end)) this.add('moving', end)
  }

  queueShares({ beforeMs, afterMs }: Parameters<ExpiryRows['queueShares']>[0]): void {
    for (const { id, createdMs } of this.#others.shares())
      if (createdMs < beforeMs || createdMs > afterMs) this.add('moving', { kind: 'share', id })
  }

  /** Returns a function that brings back what there is now. */
  save(): () => void {
    const { recent, moving } = this.#lists
    const lists = { recent: new Map(recent), moving: new Map(moving) }
    return () => {
      this.#lists = lists
    }
  }
}

function keyOf({ kind, id }: Expiry): string {
  return `${kind} ${id}`
}

function endOf(kind: Expiry['kind']) {
  return ({ id }: { readonly id: number }): Expiry => ({ kind, id })
}
