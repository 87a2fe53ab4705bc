// Prints the figures as JSON. With the argument `planted`, it adds a statement and an index to the plain allocation and
// measures only that. With `large` and a name, it measures that work beside many rows, and counts no calls.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Store } from '../../src/store/index.js'
import type { Figures } from './figures.js'
import { Meter, oneLine } from './meter.js'

const INDEXES = `SELECT sql FROM sqlite_schema WHERE type = 'index' AND tbl_name = 'claims' ORDER BY name`

const [, , mode, chosen = 'plain'] = process.argv
const meter = new Meter()
await meter.start({ countsCalls: mode !== 'large' })
const { works, largeWorks } = await import('./works.js')
let indexes: string[] = []

function plant(store: Store): void {
  if (mode === 'planted') {
    meter.db.exec('CREATE INDEX planted ON claims (id) WHERE id < 0')
    const statement = meter.db.prepare('SELECT max(id) FROM claims')
    store.onApplied(requests => {
      for (const _ of requests) statement.get()
    })
  }
  // An index that SQLite makes for a UNIQUE constraint has no text.
  const texts = meter.db.prepare<[], string | null>(INDEXES).pluck().all()
  indexes = texts.map((sql, n) => oneLine(sql ?? `automatic index ${n}`))
}

const parent = mkdtempSync(join(tmpdir(), 'ipam-costs-'))
try {
  const costs: Figures['costs'] = {}
  for (const [name, work] of Object.entries(mode === 'large' ? largeWorks : works)) {
    if (mode !== undefined && name !== chosen) continue
    const directory = mkdtempSync(join(parent, name))
    Object.assign(costs, await work({ meter, directory, plant }))
  }
  console.log(JSON.stringify({ indexes, costs } satisfies Figures))
} finally {
  rmSync(parent, { recursive: true, force: true })
}
