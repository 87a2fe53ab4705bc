// For pages of the manual that are generated from the program's tables, and held current by a test.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { projectRoot } from './processes.js'

/**
 * Fails unless the page has the given blocks; `RECORD=1` writes them first.
 * @param paths from the project's root
 */
export function checkGeneratedPage(
  t: Test,
  paths: { readonly page: string; readonly test: string },
  blocks: readonly string[],
): void {
  const record = `RECORD=1 node --import tsx ${paths.test}`
  const expected = `${[`<!-- Generated. Do not edit; run: ${record} -->`, ...blocks].join('\n\n')}\n`
  const file = join(projectRoot(), paths.page)
  if (process.env.RECORD === '1') writeFileSync(file, expected)
  t.equal(readFileSync(file, 'utf8'), expected, `to update ${paths.page}: ${record}`)
}

export function markdownTable(
  header: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n')
}
