// The ledger's warnings in the rows of an import. The stored rows have those of the preview. Once the import is applied
// or undone, the warnings that its steps really gave take their place.

import {
  type Clause,
  clause,
  partsOfRows,
  type Reason,
  reasonOf,
  type Sentence,
} from '../../../../import/index.js'
import type { Import, ImportExceptions, Warning } from '../../../../ledger/index.js'
import type { Access, ImportMetadata } from '../../../../service/index.js'
import { shownWarning } from '../../../warnings/warnings.js'

const CODE_PREFIX = 'warning.'

export function wordWarning(warning: Warning): Clause {
  const { code, message, details } = shownWarning(warning)
  return { code: CODE_PREFIX + code, fields: details, text: message.replace(/\.$/, '') }
}

export function isWarning({ code }: Clause): boolean {
  return code?.startsWith(CODE_PREFIX) ?? false
}

export class ImportWarnings {
  /** The parts in which a row may have a warning. */
  readonly parts: ReadonlySet<number>
  /** By the index of the row. It is null until the import has been applied or undone. */
  readonly #given: ReadonlyMap<number, readonly Warning[]> | null

  constructor(access: Access, stored: Import, { warnedParts }: ImportMetadata) {
    const hasEnded = stored.state === 'applied' || stored.state === 'undone'
    this.#given = hasEnded ? givenWarnings(access, stored) : null
    this.parts = this.#given === null ? new Set(warnedParts) : partsOfRows(this.#given.keys())
  }

  /** The reason of the row with this index, with the warnings that apply now. */
  reasonOf(index: number, reason: Reason): Reason {
    if (this.#given === null) return reason
    const given = this.#given.get(index) ?? []
    if (given.length === 0 && !reason.clauses.some(isWarning)) return reason
    return reasonOf([...reason.clauses.filter(one => !isWarning(one)), ...given.map(wordWarning)])
  }

  /** The import's notes, in which the number of rows with warnings is up to date. */
  notesOf(planned: readonly Sentence[]): readonly Sentence[] {
    if (this.#given === null) return planned
    const others = planned.filter(([first]) => first?.code !== 'row-warned')
    const { size: n } = this.#given
    return n === 0 ? others : [...others, [clause('row-warned', { n })]]
  }
}

function givenWarnings(access: Access, { uid, state }: Import): Map<number, Warning[]> {
  const byRow = new Map<number, Warning[]>()
  const news = access.view.reads.imports.firstExceptions(uid) ?? '{}'
  const { warnings } = JSON.parse(news) as Partial<ImportExceptions>
  if (warnings?.isUndo !== (state === 'undone')) return byRow
  // An admin's undo of a member's import may name what is hidden from that member.
  if (access.visibility !== null && warnings.userId !== access.caller?.user.id) return byRow
  for (const [row, warning] of warnings.rows) byRow.set(row, [...(byRow.get(row) ?? []), warning])
  return byRow
}
