// Decides whether an output only adds to a recorded one: fields in JSON, columns at the end in CSV.
import { parse as parseCsv } from 'csv-parse/sync'
import { isLosslessNumber, parse, stringify } from 'lossless-json'
import type { Result } from './recorded-outputs-file.js'

/** Fields and columns whose values differ between runs or releases. They only have to stay. */
const VARYING =
  /^(bytes|bytesBefore|bytesAfter|stateBytes|headerBytes|databasePath|program|program_commit|server_commit|command_?version|schemaBefore)$/i

/** @returns what a program that read `recorded` would miss in `actual` */
export function breaks(recorded: Result, actual: Result): string[] {
  if (recorded.code !== actual.code) return [`exit code ${recorded.code} is now ${actual.code}`]
  const before = documentsOf(recorded.out)
  return before === null
    ? csvBreaks(recorded.out, actual.out)
    : jsonBreaks(before, documentsOf(actual.out), 'output')
}

/** Puts each JSON document on one line, which keeps the recording short. */
export function compacted(out: string): string {
  return (
    documentsOf(out)
      ?.map(document => `${stringify(document)}\n`)
      .join('') ?? out
  )
}

/** Null unless the text is one JSON document, or one on each line. */
function documentsOf(text: string): unknown[] | null {
  for (const parts of [[text], text.trimEnd().split('\n')])
    try {
      return parts.map(part => parse(part))
    } catch {
      // Not in this form.
    }
  return null
}

function jsonBreaks(before: unknown, now: unknown, path: string): string[] {
  const changed = [`${path}: ${stringify(before)} is now ${stringify(now)}`]
  const type = typeOf(before)
  if (now !== undefined && VARYING.test(path.split('.').at(-1) ?? '')) return []
  if (type !== typeOf(now)) return changed
  if (type !== 'array' && type !== 'object') return String(before) === String(now) ? [] : changed
  if (Array.isArray(before) && before.length !== (now as unknown[]).length) return changed
  return Object.entries(before as object).flatMap(([name, value]) =>
    jsonBreaks(value, (now as Record<string, unknown>)[name], `${path}.${name}`),
  )
}

function typeOf(value: unknown): string {
  if (isLosslessNumber(value)) return 'number'
  if (Array.isArray(value)) return 'array'
  return value === null ? 'null' : typeof value
}

function csvBreaks(recorded: string, actual: string): string[] {
  const [before, now] = [rowsOf(recorded), rowsOf(actual)]
  if (before.length !== now.length) return [`${before.length} rows are now ${now.length}`]
  return before.flatMap((row, rowIndex) =>
    row.flatMap((cell, index) => {
      const name = before[0]?.[index] ?? ''
      const cellNow = now[rowIndex]?.[index]
      const place = `row ${rowIndex + 1}, column ${name}`
      if (cell === cellNow || (rowIndex > 0 && VARYING.test(name))) return []
      // A cell with JSON may gain fields, too.
      const documents = /^[[{]/.test(cell) ? documentsOf(cell) : null
      return documents === null
        ? [`${place}: ${cell} is now ${cellNow}`]
        : jsonBreaks(documents, documentsOf(cellNow ?? ''), place)
    }),
  )
}

export function rowsOf(csv: string): string[][] {
  return parseCsv(csv, { bom: true, relax_column_count: true })
}
