// Presents a stored import: its planned rows and their actual outcomes. Rows are stored in parts of `PART_ROWS` each.

import {
  type Clause,
  clause,
  english,
  importResults,
  type KeptGroup,
  PART_ROWS,
  type Reason,
  type RowResult,
  reasonOf,
  results,
  type ShownRow,
  sentenceFrom,
  unpackRows,
} from '../../../../import/index.js'
import type {
  Import,
  ImportCommand,
  ImportExceptions,
  KeptRow,
  PlannedThings,
  Refusal,
  WhyKept,
} from '../../../../ledger/index.js'
import {
  type Access,
  type ImportMetadata,
  itemsOfList,
  type ListedLoss,
  lengthOfList,
  type Reads,
  StoredLosses,
} from '../../../../service/index.js'
import { timestamp } from '../../../answer/timestamps.js'
import { describeRefusal } from '../../../refusals/describe-refusal.js'
import { formatId } from '../../../request/ids.js'
import { ImportWarnings, isWarning } from './import-warnings.js'

export type NumberedRow = {
  readonly id: number
  readonly row: Omit<ShownRow, 'clauses'> & { readonly reason_parts: ShownRow['clauses'] }
}
/** The outcome of a row that did not go as planned. */
type RowOutcome = {
  readonly result: RowResult
  readonly why: Reason
  /** The result that was expected; null for a row that an undo left in place. */
  readonly planned: RowResult | null
}

export class ImportView {
  /** The file's metadata. */
  readonly about: ImportMetadata
  readonly #reads: Reads
  readonly #losses: StoredLosses | undefined
  readonly #warnings: ImportWarnings
  /** By row index; only rows that did not go as planned. */
  readonly #outcomes = new Map<number, RowOutcome>()

  /** @param wouldStay the rows that a rehearsed undo left in place, which are shown as if it had been real */
  constructor(
    readonly access: Access,
    readonly stored: Import,
    private readonly wouldStay: readonly KeptRow[] = [],
  ) {
    const { reads } = access.view
    this.#reads = reads
    this.about = JSON.parse(stored.about) as ImportMetadata
    this.#losses = this.about.dhcp && new StoredLosses(access.view, stored, this.about.dhcp)
    this.#warnings = new ImportWarnings(access, stored, this.about)
    // Loading outcomes reads every part, so skip it while the import is running or if all went as planned.
    const isUnderWay = stored.state === 'applying' || stored.state === 'undoing'
    // `taken` counts the steps run, `made` those that changed something, and `kept` those that an undo skipped.
    const isAsPlanned =
      stored.taken === stored.made &&
      stored.refused + stored.kept === 0 &&
      stored.state !== 'stopped'
    // `partExceptions` returns, as JSON for each part, the rows that did not go as planned.
    const texts = isUnderWay || isAsPlanned ? [] : reads.imports.partExceptions(stored.uid)
    for (const text of texts) this.#recordOutcomes(JSON.parse(text) as ImportExceptions)
    this.#recordOutcomes({ refused: [], same: [], kept: wouldStay })
  }

  present() {
    const { uid: id, name, state, stepCount, taken, made, kept, actor } = this.stored
    const { kind, encoding, columns } = this.about
    const findings = presentFindings(this.about, this.#summary())
    const { summary, unread_lines } = findings
    const noteParts = this.#warnings.notesOf(findings.note_parts)
    const { createdMs, endedMs, source } = this.stored
    return {
      id,
      name,
      ...(source && { source: source.name }),
      kind,
      encoding,
      notes: noteParts.map(english),
      note_parts: noteParts.map(note => [...note]),
      columns: [...columns],
      state,
      summary,
      unread_lines,
      steps: stepCount,
      done: taken,
      made,
      kept,
      actor,
      created_at: timestamp(createdMs),
      ended_at: endedMs === null ? null : timestamp(endedMs),
      rehearsed: this.about.isRehearsed ?? false,
      left_behind: this.#losses?.count() ?? 0,
      kept_addresses: lengthOfList(this.about.kept),
      configures_dhcp: this.#losses !== undefined,
    }
  }

  *losses(afterId: number): Generator<{ readonly id: number; readonly loss: ListedLoss }> {
    let id = afterId
    for (const loss of this.#losses?.losses(afterId) ?? []) yield { id: ++id, loss }
  }

  *keptAddresses(
    afterId: number,
    isGrouped = false,
  ): Generator<{ readonly id: number; readonly kept: KeptGroup }> {
    const { view } = this.access
    const list = (isGrouped && this.about.keptGroups) || this.about.kept
    let id = afterId
    for (const kept of list ? itemsOfList<KeptGroup>(view, this.stored.uid, list, afterId) : [])
      yield { id: ++id, kept }
  }

  /** The rows that an undo has left in place. */
  *stayingRows(afterId: number): Generator<NumberedRow> {
    if (this.stored.kept + this.wouldStay.length === 0) return
    for (const numbered of this.rows(afterId, 'add'))
      if (this.#outcomes.get(numbered.id - 1)?.planned === null) yield numbered
  }

  *warnedRows(afterId: number, result: RowResult | null): Generator<NumberedRow> {
    for (const numbered of this.rows(afterId, result, this.#warnings.parts))
      if (numbered.row.reason_parts.some(isWarning)) yield numbered
  }

  /**
   * Yields rows in file order.
   * @param result only rows with this result; null for all
   * @param parts only the rows of these parts
   */
  *rows(
    afterId: number,
    result: RowResult | null,
    parts?: ReadonlySet<number>,
  ): Generator<NumberedRow> {
    const { counts } = this.about
    for (let part = Math.floor(afterId / PART_ROWS); part < counts.length; part++) {
      if (parts?.has(part) === false) continue
      if (result !== null && !this.#partMayHave(part, result)) continue
      const storedPart = this.#reads.imports.part(this.stored.uid, part)
      // The part has not been written yet, or the import has been deleted.
      if (storedPart === null) return
      for (const [index, planned] of unpackRows(storedPart.rows).entries()) {
        const id = part * PART_ROWS + index + 1
        const outcome = this.#outcomes.get(id - 1)
        const actual = outcome?.result ?? planned.result
        if (id <= afterId || (result !== null && actual !== result)) continue
        const { reason, clauses } = this.#warnings.reasonOf(id - 1, outcome?.why ?? planned)
        yield { id, row: { ...planned, result: actual, reason, reason_parts: clauses } }
      }
    }
  }

  /** Avoids unpacking parts that cannot match. For example, most parts have no refused rows. */
  #partMayHave(part: number, result: RowResult): boolean {
    if ((this.about.counts[part]?.[results.indexOf(result)] ?? 0) > 0) return true
    if (this.#outcomes.size === 0) return false
    for (let row = part * PART_ROWS; row < (part + 1) * PART_ROWS; row++)
      if (this.#outcomes.get(row)?.result === result) return true
    return false
  }

  /** `same`: the entity already existed when its step ran. `kept`: an undo could not revert the row. */
  #recordOutcomes({ refused, same, kept, stopped }: ImportExceptions): void {
    const hasRow = ([, type]: readonly [number, string, ...unknown[]]) => type !== 'address.keep'
    const stops = stopped ? [[stopped[0], 'subnet.create', stopped[1]] as const] : []
    for (const [row, type, refusal] of [...refused.filter(hasRow), ...stops])
      this.#outcomes.set(row, {
        result: 'refused',
        why: reasonOf(whyNotApplied(this.access, type, refusal)),
        planned: plannedAs(type),
      })
    for (const [row, type] of same.filter(hasRow)) {
      const why = reasonOf([clause('row-done-by-other')])
      this.#outcomes.set(row, { result: 'same', why, planned: plannedAs(type) })
    }
    for (const [row, refusal, keepsReservations] of kept)
      this.#outcomes.set(row, {
        result: 'add',
        why: reasonOf([
          clause('row-stays'),
          whyNotUndone(this.access, refusal),
          ...(keepsReservations ? [clause('row-reservations-stay')] : []),
        ]),
        planned: null,
      })
  }

  #summary(): Record<string, number> {
    const summary = plannedSummary(this.about, this.stored.source !== null)
    for (const { planned, result } of this.#outcomes.values()) {
      if (planned === null) continue
      summary[planned] = (summary[planned] ?? 0) - 1
      summary[result] = (summary[result] ?? 0) + 1
    }
    return summary
  }
}

/** The number of rows that were planned with each result. */
export function plannedSummary(
  { counts }: ImportMetadata,
  isSource: boolean,
): Record<string, number> {
  const summary: Record<string, number> = {}
  for (const [index, result] of (isSource ? results : importResults).entries())
    summary[result] = counts.reduce((sum, ofPart) => sum + (ofPart[index] ?? 0), 0)
  return summary
}

/** What an import and a run without steps both say about their file. */
export function presentFindings(
  { notes, noteSpans, unread }: ImportMetadata,
  rowCounts: Record<string, number>,
) {
  return {
    notes: [...notes],
    note_parts: notes.map((note, at) => [...sentenceFrom(note, noteSpans?.[at])]),
    summary: { ...rowCounts, ...(unread?.count ? { unread: unread.count } : {}) },
    unread_lines: [...(unread?.lines ?? [])],
  }
}

/** The result of a row that has a step of this type. */
function plannedAs(type: ImportCommand['type']): RowResult {
  if (type === 'source.mark-missing') return 'missing'
  if (type.startsWith('source.remove') || type === 'source.clear') return 'remove'
  const isMark = type.startsWith('source.') || type === 'reservation.mark-cloud'
  return isMark || type.endsWith('.update') ? 'change' : 'add'
}

/** Only the edits of an exported file name the revision that they expect. */
function whyNotApplied(access: Access, type: string, refusal: Refusal): Clause[] {
  return refusal.code === 'revision-mismatch' && type.endsWith('.update')
    ? [clause('row-changed-since'), clause('row-export-again')]
    : [wordRefusal(access, refusal)]
}

export function whyNotUndone(access: Access, why: WhyKept): Clause {
  if (why.code === 'revision-mismatch') return clause('row-changed-since')
  if (why.code === 'network-stays') return clause('row-network-stays')
  if (why.code === 'subnet-stays') return clause('row-subnet-stays')
  return wordRefusal(access, why)
}

/** @param planned in a preview, what the refusal names and is not there yet */
export function wordRefusal(
  access: Pick<Access, 'refusalAsSeen' | 'view'>,
  refusal: Refusal,
  planned?: PlannedThings,
): Clause {
  const { reads } = access.view
  const among = <Thing extends { readonly id: number }>(
    things: readonly Thing[] = [],
    id: number,
  ) => things.find(thing => thing.id === id)
  const seen = access.refusalAsSeen(refusal)
  const { message, fields, why } = describeRefusal(seen, formatId, {
    vrf: id => among(planned?.vrfs, id) ?? reads.vrf(id),
    network: id => among(planned?.networks, id) ?? reads.network(id),
    allocation: id => among(planned?.allocations, id) ?? reads.allocation(id),
    reservation: id => reads.reservation(id),
    identities: () => reads.identities(),
    plan: reads.plan,
  })
  return {
    code: seen.code,
    fields: why ? { ...fields, why } : fields,
    text: message.replace(/\.$/, ''),
  }
}
