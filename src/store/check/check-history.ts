// Verifies the history: each change's `before` equals its entity's previous `after`, and each row matches its latest
// change. `before` and `after` are images: JSON copies of the entity.
import { type Change, withoutCutMarks } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { changeNumberOf, formatPosition, revisionOf } from '../tables/change-encoding.js'
import { ChangeLines } from '../tables/change-lines.js'
import type { State } from '../tables/state-row.js'
import { checkChain } from './check-chain.js'
import { Continuity } from './continuity.js'
import { type Findings, ReversedFindings } from './findings.js'
import { type RowImage, type RowSource, rowSources } from './row-sources.js'

/** Reading this many rows with one statement takes half the time of reading them one by one. */
const BATCH_ROWS = 64

type CheckedChange = { readonly position: number; readonly change: Change }

/** Also verifies the hash chain, in the same pass. @returns how many changes were verified */
export function checkHistory(db: Database, state: State, findings: Findings): number {
  const gaps = new ReversedFindings()
  const continuities = new Map<string, Continuity>()
  const rows = new RowCheck(db)
  const count = checkChain(db, state, findings, (position, stored) => {
    const change = withoutCutMarks(stored)
    const { entity } = change
    // Cluster changes are events without rows.
    if (entity === 'cluster') return
    let continuity = continuities.get(entity)
    if (continuity === undefined) {
      continuity = new Continuity(entity, gaps)
      continuities.set(entity, continuity)
    }
    const isNewest = continuity.visit(position, change)
    if (isNewest) rows.add({ position, change })
  })
  rows.flush()
  // The anchor is the last pruned change. After pruning, an entity's creation, or all its changes, may be gone.
  const isPruned = state.anchorPosition > 0
  if (!isPruned)
    for (const continuity of continuities.values()) continuity.reportMissingCreations(findings)
  gaps.copyTo(findings)
  rows.mismatches.copyTo(findings)
  if (!isPruned) rows.reportRowsWithoutHistory(findings)
  return count
}

/** Compares rows with their newest changes. */
class RowCheck {
  readonly mismatches = new ReversedFindings()
  readonly #sources: ReadonlyMap<string, RowSource>
  readonly #rowsWithHistory = new Map<string, number>()
  /** Before command version 9, ended rows could be deleted while a part of their last revision was still in history. */
  readonly #halfPrunedRevision: number | null
  /** Changes of one kind of entity whose rows have not been read yet. */
  readonly #batch: CheckedChange[] = []

  constructor(db: Database) {
    const oldest = new ChangeLines(db, () => {}).after(-1, 1)[0]?.position ?? 0
    this.#halfPrunedRevision = changeNumberOf(oldest) > 0 ? revisionOf(oldest) : null
    this.#sources = new Map(Object.entries(rowSources(db)))
  }

  add(newest: CheckedChange): void {
    const isSameKind = this.#batch[0]?.change.entity === newest.change.entity
    if (!isSameKind || this.#batch.length === BATCH_ROWS) this.flush()
    this.#batch.push(newest)
  }

  flush(): void {
    const batch = this.#batch.splice(0)
    const source = batch[0] && this.#sources.get(batch[0].change.entity)
    if (source === undefined) return
    const rows = source.images(batch.map(({ change }) => change.entityId))
    for (const [index, newest] of batch.entries())
      this.#compare(newest, { source, row: rows[index] ?? null })
  }

  #compare(newest: CheckedChange, { source, row }: CurrentRow): void {
    const { entity, revision, after } = newest.change
    if (row !== null)
      this.#rowsWithHistory.set(entity, (this.#rowsWithHistory.get(entity) ?? 0) + 1)
    else if (after !== null && source.mayBeMissing?.(after) === true) return
    else if (after !== null && revision === this.#halfPrunedRevision && hasEnded(after)) return
    checkRow(newest, { source, row }, this.mismatches)
  }

  reportRowsWithoutHistory(findings: Findings): void {
    for (const [entity, source] of this.#sources) {
      const count = source.count() - (this.#rowsWithHistory.get(entity) ?? 0)
      if (count > 0) findings.add('history', `${count} rows of kind ${entity} have no history.`)
    }
  }
}

function hasEnded({ status }: RowImage): boolean {
  return status !== undefined && status !== 'allocated' && status !== 'active'
}

type CurrentRow = {
  /** Reads the rows of this kind of entity. */
  readonly source: RowSource
  /** null if the row does not exist. */
  readonly row: RowImage | null
}

function checkRow(
  newest: CheckedChange,
  { source, row }: CurrentRow,
  findings: ReversedFindings,
): void {
  const { entity, entityId: id, after } = newest.change
  if (row !== null && after !== null && differsOnlyInTimes(row, asStored(entity, after))) return
  const change = `Change ${formatPosition(newest.position)}`
  if (after === null) {
    if (row === null) return
    findings.add('history', `${entity} ${id} exists, but ${change} deleted it.`)
  } else if (row === null) {
    findings.add('history', `${entity} ${id} is missing; ${change} left it.`)
  } else {
    const image = asStored(entity, after)
    const field = comparedFields(source, row, image).find(
      name => !sameValue(row[name], image[name]),
    )
    if (field === undefined) return
    findings.add(
      'history',
      `${entity} ${id} has ${field} ${formatValue(row[field])}, and ${change} left ${formatValue(image[field])}.`,
    )
  }
}

/** The fast path for nearly all rows, which need no other exception of `comparedFields`. */
function differsOnlyInTimes(row: RowImage, image: RowImage): boolean {
  let fieldCount = 0
  for (const name in image) {
    const value = row[name]
    if (value === undefined) return false
    if (!sameValue(value, image[name]) && !TIME_FIELD.test(name)) return false
    fieldCount++
  }
  return fieldCount === Object.keys(row).length
}

/** Times are not compared, because a clock correction shifts them without a history entry. */
const TIME_FIELD = /(?:_at|_until|^last_login)$/

/** `untrackedFields` change without a history entry. `isPartial` means that `row` has only some of the fields. */
function comparedFields(
  { untrackedFields = [], isPartial }: RowSource,
  row: RowImage,
  image: RowImage,
): string[] {
  const fields = new Set([...Object.keys(row), ...(isPartial ? [] : Object.keys(image))])
  return [...fields].filter(name => !TIME_FIELD.test(name) && !untrackedFields.includes(name))
}

/** History records a route target as `65000:12`, while the row stores only the number, 12. */
function asStored(entity: string, image: RowImage): RowImage {
  if (entity !== 'number') return image
  const value = String(image.value)
  return { ...image, value: Number(value.slice(value.lastIndexOf(':') + 1)) }
}

function formatValue(value: unknown): string {
  return value === undefined ? 'unset' : JSON.stringify(value)
}

function sameValue(left: unknown, right: unknown): boolean {
  if (left === right) return true
  if (typeof left === 'string' || typeof right === 'string') return false
  if (Array.isArray(left) && Array.isArray(right) && left.length === right.length) {
    if (left.every((item, index) => item === right[index])) return true
  }
  return JSON.stringify(left) === JSON.stringify(right)
}
