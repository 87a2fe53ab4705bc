// Prints a Markdown table of how many rows of each file an import into an empty cluster would accept, leave out and
// refuse, and why.
// Usage: node dist/test/import/table.js [FILE...]. Without arguments, all sample files are used.

import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { english } from '../../src/import/clauses/clause.js'
import { makePlan, type PlannedRow, type PlanningState } from '../../src/import/index.js'
import { PackedRows, RowPacker } from '../../src/import/packed-rows.js'
import { FileRefused } from '../../src/import/refusal.js'
import { type ParsedFile, parseImportFile } from './read.js'
import { isAsExpected, samples, samplesFolder } from './samples.js'

/** The state of a new, empty cluster. */
const emptyState: PlanningState = {
  surroundings: () => ({ exact: null, containing: [], inside: [] }),
  recordsOf: () => [],
  hostsAround: () => [],
  needsGrants: false,
  mayManage: () => true,
  exportedObject: () => null,
  isUnderScope: () => false,
  isTtlCapped: () => false,
  wouldCapTtl: () => false,
  customFields: [],
  zones: () => [],
  zoneNetworks: () => [],
  names: () => ({ recordsNamed: () => [], recordsBelow: () => [], recordCount: () => 0 }),
  vrfIdOf: () => null,
  holdingNetwork: () => null,
  ranges: () => [],
  vlanOf: () => null,
  hasVrf: name => name === 'default',
  rdOfVrf: () => null,
  vrfNames: () => ['default'],
  knownTags: () => [],
  tags: () => [],
  reservation: () => null,
  firstReservation: () => null,
  hasNetworkInside: () => false,
  isUnheld: () => false,
  keptInRange: () => ({ staying: [], ending: [] }),
  natInsideOf: () => null,
  vrf: () => null,
  network: () => null,
  networkAt: () => null,
  holders: () => [],
  numbers: () => [],
}

type TableRow = readonly (string | number)[]

const paths = process.argv.slice(2)
const files =
  paths.length > 0
    ? paths.map(path => ({ name: basename(path), path }))
    : Object.keys(samples).map(name => ({ name, path: join(samplesFolder ?? '', name) }))
if (paths.length === 0 && samplesFolder === null) throw new Error('The samples are not at hand.')

const headers = ['file', 'read as', 'understood', 'left out', 'refused', 'as expected', 'causes']
print(headers)
print(headers.map(() => '---'))
for (const { name, path } of files) print(tableRowOf(name, readFileSync(path)))

function tableRowOf(name: string, bytes: Buffer): TableRow {
  try {
    const reading = parseImportFile(bytes)
    const rows = planOf(reading)
    const count = (...results: PlannedRow['result'][]) =>
      rows.filter(({ result }) => results.includes(result)).length
    const expected = samples[name]
    const asExpected = expected === undefined ? '' : isAsExpected(reading, expected) ? 'yes' : 'NO'
    const counts = [count('add', 'change', 'same'), count('left-out'), count('refused')]
    return [name, reading.kind, ...counts, asExpected, causesOf(rows)]
  } catch (error) {
    if (!(error instanceof FileRefused)) throw error
    return [name, 'nothing', '', '', '', '', error.message]
  }
}

function planOf({ rows }: ParsedFile): readonly PlannedRow[] {
  const packer = new RowPacker()
  for (const row of rows) packer.add(row)
  return [...makePlan(new PackedRows(packer.finish()), emptyState)].filter(row => row !== null)
}

/** Each cause once, with the first row that has it. */
function causesOf(rows: readonly PlannedRow[]): string {
  const causes = new Map<string, PlannedRow>()
  for (const row of rows)
    if (['left-out', 'refused'].includes(row.result) && !causes.has(english(row.reason)))
      causes.set(english(row.reason), row)
  return [...causes].map(([reason, { row, value }]) => `row ${row} ${value}: ${reason}`).join('; ')
}

function print(cells: TableRow): void {
  process.stdout.write(
    `| ${cells.map(cell => String(cell).replaceAll('|', '\\|')).join(' | ')} |\n`,
  )
}
