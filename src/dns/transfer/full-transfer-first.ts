// Once a zone's serial was set, a secondary may have a serial of another history that this one has reached too. So a
// node sends it a difference only from a state at least as new as a whole zone that it has sent it.
import { ZONES_MAX, type Zone } from '../../ledger/index.js'

type Sent = { readonly serialOffset: number; readonly revisions: Map<string, number> }

export class WholeFirst {
  /** By the zone's id; `revisions` by the secondary's address. */
  readonly #sent = new Map<number, Sent>()

  allowsDifference({ id, serialOffset }: Zone, secondary: string, since: number): boolean {
    if (serialOffset === undefined) return true
    const sent = this.#sent.get(id)
    return (
      sent?.serialOffset === serialOffset && since >= (sent.revisions.get(secondary) ?? Infinity)
    )
  }

  noteWhole({ id, serialOffset, changed, secondaries }: Zone, secondary: string): void {
    if (serialOffset === undefined) return
    // Deleted zones and former secondaries are forgotten with all others, which costs each a whole transfer.
    if (this.#sent.size > ZONES_MAX) this.#sent.clear()
    const old = this.#sent.get(id)
    const isCurrent = old?.serialOffset === serialOffset && old.revisions.size <= secondaries.length
    const sent = isCurrent ? old : { serialOffset, revisions: new Map<string, number>() }
    if (!sent.revisions.has(secondary)) sent.revisions.set(secondary, changed)
    this.#sent.set(id, sent)
  }
}
