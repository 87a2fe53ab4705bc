// A file's rows as short lines of text, so that a test can compare every value.

import { type Choices, noChoices } from '../../src/import/choices.js'
import { english } from '../../src/import/clauses/clause.js'
import type { ParsedRow } from '../../src/import/rows.js'
import { parseImportFile } from './read.js'

export type Example = readonly [name: string, file: string, rows: readonly string[]]

/** What `nameFrom` does is tested with the plans of whole sites, and the marks of clouds with cloud listings. */
const unlistedFields = new Set([
  'type',
  'ip',
  'cidr',
  'first',
  'last',
  'hasOwnMask',
  'hasZoneMask',
  'nameFrom',
  'cloudVrf',
  'cloud',
  'keptByCloud',
])

export function summarizeRows(file: string | Buffer, choices: Partial<Choices> = {}): string[] {
  const bytes = typeof file === 'string' ? Buffer.from(file) : file
  return parseImportFile(bytes, { ...noChoices, ...choices }).rows.map(lineOf)
}

/** The item's type, its address, CIDR or range, its non-empty fields in alphabetical order, then the row's notes. */
function lineOf(row: ParsedRow): string {
  if (!('item' in row)) return `${row.result} ${row.value}: ${english(row.reason)}`
  const { item } = row
  const value =
    'ip' in item
      ? item.ip
      : 'cidr' in item
        ? item.cidr
        : 'first' in item
          ? `${item.first}-${item.last}`
          : ''
  const fields = Object.entries(item)
    .filter(([name]) => !unlistedFields.has(name))
    .map(([name, field]) => `${name}=${textOf(field)}`)
    .filter(field => !field.endsWith('='))
  const notes = row.notes.length === 0 ? [] : [`(${english(row.notes)})`]
  return [item.type, value, ...fields.sort(), ...notes].filter(Boolean).join(' ')
}

function textOf(field: unknown): string {
  if (field === null || field === false) return ''
  if (Array.isArray(field) || typeof field !== 'object') return String(field).replaceAll('\n', '|')
  return Object.entries(field)
    .map(([name, value]) => `${name}:${value}`)
    .join()
}
