// How a part of an import stores its steps and its undo records: as JSON arrays, whose commonest items have a short
// form from `SHORT_IMPORT_VERSION` on. Both forms may stand side by side, and the long one is read for ever.
import { assert, type Writable } from '../../../lib/index.js'
import { SHORT_IMPORT_VERSION } from '../../declarations/command-versions.js'
import type { ClaimStep, ImportStep, RowUndoRecord } from './steps.js'

/** A step that takes one address. null is a field that the step lacks. */
type ShortStep = readonly [
  row: number,
  vrf: string,
  ip: string,
  hostname: string | null,
  description: string | null,
  tags?: ClaimStep['tags'] | null,
  facts?: ClaimStep['facts'],
]
/** The undo records of `count` consecutive rows, which made allocations with consecutive ids in one revision. */
type Run = [row: number, revision: number, id: number, count: number]

const shortFields: ReadonlySet<string> = new Set<keyof ClaimStep>([
  'type',
  'vrf',
  'place',
  'hostname',
  'description',
  'tags',
  'facts',
])

/** One item of a part's `steps`, as every node of a cluster at command `version` reads it. */
export function stepText(step: ImportStep, version: number): string {
  return JSON.stringify((version >= SHORT_IMPORT_VERSION && shorten(step)) || step)
}

function shorten({ row, command }: ImportStep): ShortStep | null {
  if (command.type !== 'allocation.create' || !('ip' in command.place)) return null
  for (const name in command) if (!shortFields.has(name)) return null
  const { vrf, place, hostname = null, description = null, tags = null, facts } = command
  if (facts !== undefined) return [row, vrf, place.ip, hostname, description, tags, facts]
  if (tags !== null) return [row, vrf, place.ip, hostname, description, tags]
  return [row, vrf, place.ip, hostname, description]
}

/** @throws if a step is malformed, which stops the import as any bug in a rule does */
export function parseSteps(text: string, version: number): readonly ImportStep[] {
  if (version < SHORT_IMPORT_VERSION) return JSON.parse(text)
  const stored: readonly (ImportStep | ShortStep)[] = JSON.parse(text)
  return stored.map(step => ('command' in step ? step : lengthen(step)))
}

function lengthen([row, vrf, ip, hostname, description, tags, facts]: ShortStep): ImportStep {
  const hasPlace = Number.isSafeInteger(row) && isText(vrf) && isText(ip)
  const hasTexts =
    isTextOrNull(hostname) && isTextOrNull(description) && (tags?.every(isText) ?? true)
  assert(hasPlace && hasTexts, 'a short step has a row, a VRF, an address, and texts or nulls')
  const command: Writable<ClaimStep> = {
    type: 'allocation.create',
    vrf,
    place: { ip },
  }
  if (hostname !== null) command.hostname = hostname
  if (description !== null) command.description = description
  if (tags != null) command.tags = tags
  if (facts !== undefined) command.facts = facts
  return { row, command }
}

function isText(value: unknown): boolean {
  return typeof value === 'string'
}

function isTextOrNull(value: unknown): boolean {
  return value === null || isText(value)
}

/** A part's `done`, as every node of a cluster at command `version` writes it. */
export function undoRecordsText(records: readonly RowUndoRecord[], version: number): string {
  if (version < SHORT_IMPORT_VERSION) return JSON.stringify(records)
  const stored: (RowUndoRecord | Run)[] = []
  for (const record of records) {
    const last = stored.at(-1)
    if (!('made' in record) || record.made !== 'allocation' || record.took) stored.push(record)
    else if (Array.isArray(last) && continues(last, record)) last[3]++
    else stored.push([record.row, record.revision, record.id, 1])
  }
  return JSON.stringify(stored)
}

function continues(
  [row, revision, id, count]: Run,
  next: RowUndoRecord & { readonly id: number },
): boolean {
  return next.row === row + count && next.revision === revision && next.id === id + count
}

export function parseUndoRecords(text: string): RowUndoRecord[] {
  const stored: readonly (RowUndoRecord | Run)[] = JSON.parse(text)
  return stored.flatMap(item => (Array.isArray(item) ? recordsOf(item) : item))
}

function recordsOf([row, revision, id, count]: Run): RowUndoRecord[] {
  return Array.from({ length: count }, (_, at) => ({
    row: row + at,
    revision,
    made: 'allocation',
    id: id + at,
  }))
}
