// What the rules need to know about a scenario's earlier actions.
import {
  type AddressRow,
  addressRowsOf,
  hostsOf,
  type Listing,
  optionalFields,
  overlaps,
  type Row,
  type Span,
} from './listing.js'
import type { Run, SourceName } from './scenario.js'
import { isSecured } from './securing.js'
import { isManual, type Seen, type Snapshot } from './snapshot.js'

export class Memory {
  /** Each source's listing in its last run. */
  readonly listings: Record<SourceName, Listing> = { first: [], second: [] }
  /** The rows that each source's last run has secured, as long as their entries stay as listed. */
  readonly secured: Record<SourceName, Listing> = { first: [], second: [] }
  /** By address, the source's host whose release has caused the hold that is there now. */
  readonly released = new Map<number, Seen>()
  /** By a thing's id, host name or MAC address, the fields and tags that any of its rows has had. */
  readonly #fields = new Map<number | string, ReadonlySet<string>>()
  /** The places that people have taken at any time. */
  readonly #manual: Span[] = []

  /** The fields and tags that the row lacks, but that its entry may keep from an earlier row of the same thing. */
  removedKeys(row: AddressRow): string[] {
    const present = fieldsOf(row)
    return [...(this.#fields.get(row.id) ?? [])].filter(name => !present.includes(name))
  }

  wasManual(span: Span): boolean {
    return this.#manual.some(one => overlaps(one, span))
  }

  /** Call it before the run. */
  noteListing(listing: Listing): void {
    for (const row of [...hostsOf(listing), ...addressRowsOf(listing)]) {
      const keys = row.kind === 'host' ? [row.id, row.hostname, row.mac ?? row.id] : [row.id]
      const earlier = keys.flatMap(key => [...(this.#fields.get(key) ?? [])])
      for (const key of keys) this.#fields.set(key, new Set([...earlier, ...fieldsOf(row)]))
    }
  }

  noteRun({ source, listing }: Run, before: Snapshot, after: Snapshot): void {
    this.listings[source] = listing
    this.secured[source] = listing
    for (const { first } of after.contents.filter(({ kind }) => kind === 'hold')) {
      const host = before.hostAt(first)
      if (host?.source === source) this.released.set(first, host)
    }
    this.noteState(after)
  }

  noteState(now: Snapshot): void {
    for (const source of ['first', 'second'] as const) {
      const isStillSecured = (row: Row): boolean => isSecured(row, this.listings[source], now)
      this.secured[source] = this.secured[source].filter(isStillSecured)
    }
    for (const address of this.released.keys())
      if (!now.at(address).some(({ kind }) => kind === 'hold')) this.released.delete(address)
    this.#manual.push(...now.contents.filter(one => isManual(one) && !this.wasManual(one)))
  }
}

function fieldsOf(row: AddressRow): string[] {
  if (row.kind !== 'host') return ['description']
  return [...optionalFields.filter(name => row[name]), ...(row.tags ?? [])]
}
