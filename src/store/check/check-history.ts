// Verifies the history: each change's `before` equals its entity's previous `after`, and each row matches its latest
// change. `before` and `after` are images: JSON copies of the entity. History is read twice from its start, because
// reading single changes would inflate a block for each.
import { createHash } from 'node:crypto'
import { type Change, DamagedHistoryError, type Image } from '../../ledger/index.js'
import type { Database } from '../open.js'
import {
  changeNumberOf,
  formatPosition,
  parseChangeLine,
  revisionOf,
} from '../tables/change-encoding.js'
import { ChangeLines } from '../tables/change-lines.js'
import type { Findings } from './findings.js'
import { type RowImage, type RowSource, rowSources } from './row-sources.js'

/** As many as a number holds. */
const DIGEST_BYTES = 6

/** `ordinal` counts the changes that are checked, from 0. */
type CheckedChange = {
  readonly position: number
  readonly ordinal: number
  readonly change: Change
}
/** Keeps only the ordinal of each entity's latest change, by kind and id, as there may be millions. */
type LatestOrdinals = ReadonlyMap<string, ReadonlyMap<number, number>>

type HistoryContext = { readonly pruned: boolean; readonly lines: ChangeLines }

/** @param pruned whether old changes were pruned, so an entity's oldest change need not be its creation */
export function checkHistory(db: Database, pruned: boolean, findings: Findings): void {
  const lines = new ChangeLines(db, () => {})
  const newest = checkContinuity({ pruned, lines }, findings)
  checkRows(db, { pruned, lines, newest }, findings)
}

/** Skips cluster changes, which are events without rows, and what cannot be read, which `checkChain` reports. */
function* changesIn(lines: ChangeLines): Generator<CheckedChange> {
  let ordinal = 0
  for (const { position, line } of lines.allAfter(-1)) {
    try {
      const change = parseChangeLine(line)
      if (change.entity !== 'cluster') yield { position, ordinal: ordinal++, change }
    } catch (error) {
      if (!(error instanceof DamagedHistoryError)) throw error
    }
  }
}

function checkContinuity({ pruned, lines }: HistoryContext, findings: Findings): LatestOrdinals {
  const newest = new Map<string, Map<number, number>>()
  const afterDigests: number[] = []
  for (const { position, ordinal, change } of changesIn(lines)) {
    const { entity, entityId: id } = change
    const ordinals = newest.get(entity) ?? new Map<number, number>()
    newest.set(entity, ordinals)
    const last = ordinals.get(id)
    ordinals.set(id, ordinal)
    afterDigests.push(digestOf(change.after))
    const previous = last === undefined ? digestOf(null) : afterDigests[last]
    if (digestOf(change.before) === previous || (last === undefined && pruned)) continue
    findings.add(
      'history',
      `Change ${formatPosition(position)} of ${entity} ${id} does not begin where the one before it ended.`,
    )
  }
  return newest
}

/** Images can be compared as text because one function writes them all, field by field. */
function digestOf(image: Image | null): number {
  if (image === null) return -1
  return createHash('sha256').update(JSON.stringify(image)).digest().readUIntBE(0, DIGEST_BYTES)
}

function checkRows(
  db: Database,
  { pruned, lines, newest }: HistoryContext & { readonly newest: LatestOrdinals },
  findings: Findings,
): void {
  // Before command version 9, ended rows could be deleted while a part of their last revision was still in history.
  const oldest = lines.after(-1, 1)[0]?.position ?? 0
  const halfPruned = changeNumberOf(oldest) > 0 ? revisionOf(oldest) : null
  const sources = new Map(Object.entries(rowSources(db)))
  const rowsWithHistory = new Map<string, number>()
  for (const checked of changesIn(lines)) {
    const { entity, entityId: id, revision, after } = checked.change
    const source = sources.get(entity)
    if (source === undefined || newest.get(entity)?.get(id) !== checked.ordinal) continue
    const row = source.image(id)
    if (row !== null) rowsWithHistory.set(entity, (rowsWithHistory.get(entity) ?? 0) + 1)
    else if (after !== null && source.mayBeMissing?.(after) === true) continue
    else if (after !== null && revision === halfPruned && hasEnded(after)) continue
    checkRow(checked, { source, row }, findings)
  }
  for (const [entity, source] of pruned ? [] : sources) {
    const rowsWithoutHistory = source.count() - (rowsWithHistory.get(entity) ?? 0)
    if (rowsWithoutHistory > 0)
      findings.add('history', `${rowsWithoutHistory} rows of kind ${entity} have no history.`)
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

function checkRow(newest: CheckedChange, { source, row }: CurrentRow, findings: Findings): void {
  const { entity, entityId: id, after } = newest.change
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
  return JSON.stringify(left) === JSON.stringify(right)
}
