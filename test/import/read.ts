// Test helper: parses an import file and returns all of its rows in an array.

import { type Choices, noChoices } from '../../src/import/choices.js'
import { english } from '../../src/import/clauses/clause.js'

import { type FileMetadata as FileInfo, readFile as readRows } from '../../src/import/read-file.js'
import type { ParsedRow } from '../../src/import/rows.js'

export type ParsedFile = Omit<FileInfo, 'notes'> & {
  /** In English. */
  readonly notes: readonly string[]
  readonly noteClauses: FileInfo['notes']
  readonly rows: readonly ParsedRow[]
}

export function parseImportFile(bytes: Buffer, choices: Choices = noChoices): ParsedFile {
  const rows: ParsedRow[] = []
  const file = readRows(bytes, choices, row => rows.push(row))
  return { ...file, notes: file.notes.map(english), noteClauses: file.notes, rows }
}
