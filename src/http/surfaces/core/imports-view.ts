// Presents a stored import: its planned rows and their actual outcomes.
import {
  type Counts,
  type FileColumn,
  PART_ROWS,
  type RowResult,
  results,
  type ShownRow,
  unpackRows,
} from '../../../import/index.js'
import type { Import, ImportExceptions, Refusal } from '../../../ledger/index.js'
import type { Reads } from '../../../store/index.js'
import { timestamp } from '../../answer/timestamps.js'
import { messageOf } from '../../refusals/refusals.js'
import { spell } from '../../request/ids.js'

/** File metadata stored with an import. */
export type ImportMetadata = {
  readonly kind: string
  readonly encoding: string | null
  readonly notes: readonly string[]
  readonly columns: readonly FileColumn[]
  readonly counts: Counts
}

export type NumberedRow = { readonly id: number; readonly row: ShownRow }
/** The outcome of a row that did not go as planned. */
type RowOutcome = {
  readonly result: RowResult
  readonly reason: string
  readonly planned: RowResult | null
}

export class ImportView {
  readonly about: ImportMetadata
  readonly #news = new Map<number, RowOutcome>()

  constructor(
    readonly reads: Reads,
    readonly kept: Import,
  ) {
    this.about = JSON.parse(kept.about) as ImportMetadata
    // Loading outcomes reads every part, so skip it while the import is running or if all went as planned.
    const isUnderWay = kept.state === 'applying' || kept.state === 'undoing'
    if (isUnderWay || (kept.taken === kept.made && kept.refused + kept.kept === 0)) return
    for (const text of reads.imports.news(kept.uid))
      this.#learn(JSON.parse(text) as ImportExceptions)
  }

  present() {
    const { uid: id, name, state, stepCount, taken, made, kept, actor } = this.kept
    const { kind, encoding, notes, columns } = this.about
    const { createdMs, endedMs } = this.kept
    return {
      id,
      name,
      kind,
      encoding,
      notes: [...notes],
      columns: [...columns],
      state,
      summary: this.#summary(),
      steps: stepCount,
      done: taken,
      made,
      kept,
      actor,
      created_at: timestamp(createdMs),
      ended_at: endedMs === null ? null : timestamp(endedMs),
    }
  }

  /** Yields rows in file order. @param result only rows with this result; null for all */
  *rows(afterId: number, result: RowResult | null): Generator<NumberedRow> {
    const { counts } = this.about
    for (let part = Math.floor(afterId / PART_ROWS); part < counts.length; part++) {
      if (result !== null && !this.#mayHave(part, result)) continue
      const found = this.reads.imports.part(this.kept.uid, part)
      // The part has not been written yet, or the import has been deleted.
      if (found === null) return
      for (const [at, planned] of unpackRows(found.rows).entries()) {
        const id = part * PART_ROWS + at + 1
        const row = { ...planned, ...this.#told(id - 1) }
        if (id > afterId && (result === null || row.result === result)) yield { id, row }
      }
    }
  }

  #told(row: number): Partial<ShownRow> {
    const news = this.#news.get(row)
    return news === undefined ? {} : { result: news.result, reason: news.reason }
  }

  /** Avoids unpacking parts that cannot match. For example, most parts have no refused rows. */
  #mayHave(part: number, result: RowResult): boolean {
    if ((this.about.counts[part]?.[results.indexOf(result)] ?? 0) > 0) return true
    if (this.#news.size === 0) return false
    for (let row = part * PART_ROWS; row < (part + 1) * PART_ROWS; row++)
      if (this.#news.get(row)?.result === result) return true
    return false
  }

  #learn({ refused, same, kept }: ImportExceptions): void {
    const plannedAs = (type: string) => (type.endsWith('.update') ? 'change' : 'add')
    for (const [row, type, refusal] of refused)
      this.#news.set(row, { result: 'refused', reason: why(refusal), planned: plannedAs(type) })
    for (const [row, type] of same) {
      const reason = 'somebody had done it when its turn came'
      this.#news.set(row, { result: 'same', reason, planned: plannedAs(type) })
    }
    for (const [row, refusal] of kept)
      this.#news.set(row, { result: 'add', reason: `it stays: ${whyKept(refusal)}`, planned: null })
  }

  #summary(): Record<string, number> {
    const summary: Record<string, number> = {}
    for (const [at, result] of results.entries())
      summary[result] = this.about.counts.reduce((sum, counts) => sum + (counts[at] ?? 0), 0)
    for (const { planned, result } of this.#news.values()) {
      if (planned === null) continue
      summary[planned] = (summary[planned] ?? 0) - 1
      summary[result] = (summary[result] ?? 0) + 1
    }
    return summary
  }
}

function whyKept(refusal: Refusal): string {
  return refusal.code === 'revision-mismatch' ? 'somebody has changed it since' : why(refusal)
}

function why(refusal: Refusal): string {
  return messageOf(refusal, spell).replace(/\.$/, '')
}
