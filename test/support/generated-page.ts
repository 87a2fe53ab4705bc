// For pages of the manual that are generated from the program's tables, and held current by a test.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { projectRoot } from './processes.js'
import { isRecording, RECORD_COMMAND } from './recording.js'

/**
 * Fails unless the page has the given blocks; `npm run record` writes them first.
 * @param page from the project's root
 */
export function checkGeneratedPage(t: Test, page: string, blocks: readonly string[]): void {
  const expected = `${[`<!-- Generated. Do not edit; run: ${RECORD_COMMAND} -->`, ...blocks].join('\n\n')}\n`
  const file = join(projectRoot(), page)
  if (isRecording) writeFileSync(file, expected)
  t.equal(readFileSync(file, 'utf8'), expected, `to update ${page}: ${RECORD_COMMAND}`)
}

export function markdownTable(
  header: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n')
}
