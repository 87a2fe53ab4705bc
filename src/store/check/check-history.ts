// Verifies the history: each change's `before` equals its entity's previous `after`, and each row matches its latest
// change. `before` and `after` are images: JSON copies of the entity. A change's `line` is a JSON array in which item 7
// is the entity kind, 8 its id, 9 `before` and 10 `after`.
import type { Database } from '../open.js'
import { changeNumberOf, revisionOf } from '../tables/change-encoding.js'
import { formatPosition } from './check-chain.js'
import type { Findings } from './findings.js'
import { type RowImage, type RowSource, rowSources } from './row-sources.js'

type HistoryRow = {
  readonly position: number
  readonly entity: string
  readonly id: number
  readonly before: string | null
}
type LatestChange = Omit<HistoryRow, 'before'> & { readonly after: string | null }
/** Keeps only the position of each entity's latest change, as there may be millions. Images are re-read. */
type LatestPositions = ReadonlyMap<string, ReadonlyMap<number, number>>

/** @param pruned whether old changes were pruned, so an entity's oldest change need not be its creation */
export function checkHistory(db: Database, pruned: boolean, findings: Findings): void {
  const afterAt = db
    .prepare<[number], string | null>(
      `SELECT json_extract(line, '$[10]') FROM changes WHERE position = ?`,
    )
    .pluck()
  const readAfter = (position: number) => afterAt.get(position) ?? null
  const newest = checkContinuity(db, { pruned, readAfter }, findings)
  checkRows(db, { pruned, readAfter, newest }, findings)
}

type HistoryContext = {
  readonly pruned: boolean
  /** The `after` image of the change at that position, as JSON text. */
  readonly readAfter: (position: number) => string | null
}

/**
 * Skips cluster changes, which are events without rows. Images can be compared as text because one function writes them
 * all, field by field.
 */
function checkContinuity(
  db: Database,
  { pruned, readAfter }: HistoryContext,
  findings: Findings,
): LatestPositions {
  const newest = new Map<string, Map<number, number>>()
  const changes = db.prepare<[], HistoryRow>(
    `SELECT position, json_extract(line, '$[7]') AS entity, json_extract(line, '$[8]') AS id,
            json_extract(line, '$[9]') AS before
     FROM changes WHERE json_valid(line) AND json_extract(line, '$[7]') <> 'cluster'
     ORDER BY position`,
  )
  for (const { position, entity, id, before } of changes.iterate()) {
    const positions = newest.get(entity) ?? new Map<number, number>()
    newest.set(entity, positions)
    const last = positions.get(id)
    positions.set(id, position)
    const previous = last === undefined ? null : readAfter(last)
    if (before === previous || (last === undefined && pruned)) continue
    findings.add(
      'history',
      `Change ${formatPosition(position)} of ${entity} ${id} does not begin where the one before it ended.`,
    )
  }
  return newest
}

function checkRows(
  db: Database,
  { pruned, readAfter, newest }: HistoryContext & { readonly newest: LatestPositions },
  findings: Findings,
): void {
  // Before command version 9, ended rows could be deleted while a part of their last revision was still in history.
  const oldest =
    db.prepare<[], number | null>('SELECT min(position) FROM changes').pluck().get() ?? 0
  const halfPruned = changeNumberOf(oldest) > 0 ? revisionOf(oldest) : null
  for (const [entity, source] of Object.entries(rowSources(db))) {
    let rowsWithHistory = 0
    for (const [id, position] of newest.get(entity) ?? []) {
      const after = readAfter(position)
      const row = source.image(id)
      if (row !== null) rowsWithHistory += 1
      else if (after !== null && source.mayBeMissing?.(JSON.parse(after)) === true) continue
      else if (after !== null && revisionOf(position) === halfPruned && hasEnded(after)) continue
      checkRow({ position, entity, id, after }, { source, row }, findings)
    }
    const rowsWithoutHistory = pruned ? 0 : source.count() - rowsWithHistory
    if (rowsWithoutHistory > 0)
      findings.add('history', `${rowsWithoutHistory} rows of kind ${entity} have no history.`)
  }
}

function hasEnded(image: string): boolean {
  const { status } = JSON.parse(image) as RowImage
  return status !== undefined && status !== 'allocated' && status !== 'active'
}

type CurrentRow = {
  /** Reads the rows of this kind of entity. */
  readonly source: RowSource
  /** null if the row does not exist. */
  readonly row: RowImage | null
}

function checkRow(newest: LatestChange, { source, row }: CurrentRow, findings: Findings): void {
  const { position, entity, id, after } = newest
  const change = `Change ${formatPosition(position)}`
  if (after === null) {
    if (row === null) return
    findings.add('history', `${entity} ${id} exists, but ${change} deleted it.`)
  } else if (row === null) {
    findings.add('history', `${entity} ${id} is missing; ${change} left it.`)
  } else {
    const image = parseImage(entity, after)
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

/** Parses an image. History records a route target as `65000:12`, while the row stores only the number, 12. */
function parseImage(entity: string, text: string): RowImage {
  const image = JSON.parse(text) as RowImage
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
