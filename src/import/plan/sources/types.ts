// What the planner needs to know about the source whose listing it plans.
import type { Allocation, Network, Reservation, SourceMarks } from '../../../ledger/index.js'

/** Something that a source can own. `vrf` is the name of its VRF. */
export type SourceEntry = { readonly vrf: string } & (
  | { readonly kind: 'network'; readonly stored: Network }
  | { readonly kind: 'allocation'; readonly stored: Allocation }
  | { readonly kind: 'reservation'; readonly stored: Reservation }
)

/** Who last wrote each field, by its name in the history, as in `owner`, `tags public` or `custom_fields rack`. */
export type FieldAuthors = ReadonlyMap<string, 'source' | 'person'>

export type SourceTerms = {
  readonly name: string
  /** null before the first run. */
  readonly id: number | null
  /** null: missing entries are never removed. */
  readonly pruneAfterMs: number | null
  readonly adopt: boolean
  readonly force: boolean
  /** False if a line was unread or unparsable. Such a line may list any entry. */
  readonly isComplete: boolean
  readonly nowMs: number
  /** The source's live entries that the caller may see and the run does not exclude, networks first. Yields null for the others. */
  ownedEntries(): Iterable<SourceEntry | null>
  /** Whether any source owns the entry. */
  hasSource(stored: SourceMarks): boolean
  /** It lacks the fields whose last change is no longer in the history. */
  authorsOf(stored: Allocation): FieldAuthors
  /** The names that the VRF has had since the source's last run, other than its current one. */
  formerNamesOf(vrfId: number): readonly string[]
  /** Records that a row matches an existing entry which the source does not own. It may be called repeatedly. */
  noteListed(entry: SourceEntry): void
  /** The oldest other source whose last run listed the entry. */
  heirOf(entry: SourceEntry): { readonly id: number; readonly name: string } | null
  /** The name of the source that owns the entry, or null if none does. */
  ownerNameOf(entry: SourceEntry): string | null
}
