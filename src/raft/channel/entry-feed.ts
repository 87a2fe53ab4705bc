// Passes committed entries from the Raft thread to the main thread, no faster than that applies them.
import { assert } from '../../lib/index.js'
import type { Entry, Index, Membership, RaftNode } from '../core/index.js'
import { decodeEntries, encodedBytes, viewOf, writeEntry } from '../entry-codec.js'
import type { ApplyEntry } from '../ports.js'
import type { EntryBatch } from './messages.js'

/** Entries in the channel are copies. Beyond this much, they wait here as references to the log. */
const UNACKNOWLEDGED_BYTES_MAX = 8 << 20
/** The main thread reports after applying this much, so that the feed does not run dry between two regular reports. */
export const ACKNOWLEDGE_BYTES = 1 << 20

export type EntryFeedDependencies = {
  readonly core: Pick<RaftNode, 'applyMembershipChange' | 'applied'>
  readonly send: (batch: EntryBatch) => void
  /** Called for each entry that the main thread has applied. */
  readonly onEntry: (entry: ApplyEntry) => void
}

type Batch = { readonly entries: readonly ApplyEntry[]; readonly bytes: number }

export class EntryFeed {
  readonly #dependencies: EntryFeedDependencies
  readonly #waiting: Batch[] = []
  readonly #sent: Batch[] = []
  #waitingBytes = 0
  #sentBytes = 0
  #acknowledged: Index = 0

  constructor(dependencies: EntryFeedDependencies) {
    this.#dependencies = dependencies
  }

  /** Whether the main thread is known to have applied every entry that was added. */
  get idle(): boolean {
    return this.#sent.length === 0
  }

  /** The size of the committed entries that are not known to be applied. */
  get unappliedBytes(): number {
    return this.#waitingBytes + this.#sentBytes
  }

  /** Takes the next committed entries. The core adopts a new membership at once, so that no quorum waits for a stall. */
  add(committed: readonly Entry[]): void {
    const { core } = this.#dependencies
    const entries = committed.map(entry =>
      withMembership(entry, entry.kind === 'membership' ? core.applyMembershipChange(entry) : null),
    )
    const bytes = encodedBytes(entries)
    this.#waiting.push({ entries, bytes })
    this.#waitingBytes += bytes
    this.#sendWaiting()
  }

  /** The main thread has applied the entries up to `index`. */
  acknowledge(index: Index): void {
    const previous = this.#acknowledged
    if (index <= previous) return
    const { core, onEntry } = this.#dependencies
    this.#acknowledged = index
    core.applied(index)
    let doneCount = 0
    for (const { entries, bytes } of this.#sent) {
      for (const entry of entries)
        if (entry.index > previous && entry.index <= index) onEntry(entry)
      if ((entries.at(-1)?.index ?? 0) > index) break
      this.#sentBytes -= bytes
      doneCount++
    }
    this.#sent.splice(0, doneCount)
    this.#sendWaiting()
  }

  #sendWaiting(): void {
    while (this.#sentBytes < UNACKNOWLEDGED_BYTES_MAX) {
      const batch = this.#waiting.shift()
      if (batch === undefined) return
      this.#waitingBytes -= batch.bytes
      this.#sentBytes += batch.bytes
      this.#sent.push(batch)
      this.#dependencies.send(encodeBatch(batch))
    }
  }
}

function encodeBatch({ entries, bytes: size }: Batch): EntryBatch {
  const bytes = Buffer.allocUnsafe(size)
  const view = viewOf(bytes)
  let offset = 0
  const memberships: Membership[] = []
  for (const entry of entries) {
    offset = writeEntry(bytes, view, offset, entry)
    if (entry.membership !== null) memberships.push(entry.membership)
  }
  return { latin1: bytes.toString('latin1'), memberships }
}

export function decodeBatch({ latin1, memberships }: EntryBatch): ApplyEntry[] {
  let changeCount = 0
  return decodeEntries(Buffer.from(latin1, 'latin1')).map(entry => {
    const membership = entry.kind === 'membership' ? memberships[changeCount++] : null
    assert(membership !== undefined, 'each membership entry comes with its membership')
    return withMembership(entry, membership)
  })
}

/** Written field by field, which is faster than copying with `...`. */
function withMembership(entry: Entry, membership: ApplyEntry['membership']): ApplyEntry {
  const { index, term, kind, timeMs, data } = entry
  return { index, term, kind, timeMs, data, membership }
}
